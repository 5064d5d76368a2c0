import {
  type Client,
  createClient,
  defineProject,
  defineSaga,
  type Engine,
  NonRetryableError,
} from "@sagascope/core";
import { listInstances } from "@sagascope/core/internal";
import { eventually, startTestEngine } from "@sagascope/core/internal/testing";
import { fromPg } from "@sagascope/core/postgres";
import { afterAll, beforeAll, expect, it } from "vitest";
import { exportInstances } from "../../export/export-instances.ts";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import { callerAs } from "../../trpc/testing/caller-as.ts";

const succeed = async (): Promise<void> => {};
const refuse = (): Promise<void> => Promise.reject(new NonRetryableError("no delivery"));
/** More than a reader reads from ledgers, so that most of them are found only through the index. */
const COPIES = 1_200;

function shop(charge: object = {}) {
  const order = defineSaga<object>("order")
    .step("charge", { invoke: succeed, ...charge })
    .waitFor("packed", { event: "packed", when: ({ context }) => "waits" in context.input })
    .step("ship", { invoke: refuse })
    .machine();
  const basket = defineSaga<object>("basket")
    .step("buy", { invoke: order, input: () => ({}) })
    .machine();
  return defineProject({ name: "shop", machines: [order, basket] });
}

let database: WebTestDatabase;
let engine: Engine;
let client: Client;
const api = () => callerAs("responder", database);

const indexed = () =>
  eventually("the index", async () => (await database.prisma.leftEffectChange.count()) === 0);

async function deploy(charge: object): Promise<void> {
  await engine.stop();
  engine = await startTestEngine(database, shop(charge));
}

async function statusOf(machine: string, subject: string): Promise<string | undefined> {
  await client.result(machine, subject).catch(() => undefined);
  return (await client.get(machine, subject))?.shownStatus;
}

async function listWarnings() {
  const { problems } = await api().incidents.list({});
  return problems.filter(({ kind }) => kind === "uncompensated-step");
}

async function countStatuses(machine: string): Promise<Record<string, number>> {
  const { shownStatuses } = await api().instances.facets({ filter: { machine } });
  return Object.fromEntries(
    shownStatuses.filter(({ count }) => count > 0).map(({ value, count }) => [value, count]),
  );
}

beforeAll(async () => {
  database = await openTestDatabase();
  engine = await startTestEngine(database, shop());
  client = createClient({ databaseUrl: database.url });
  await client.start("order", "refused", {});
  await client.start("order", "running", { waits: true });
  await client.start("basket", "parent", {});
}, 120_000);
afterAll(async () => {
  await client.close();
  await engine.stop();
  await database.drop();
});

it("shows Effect remains in the client, lists, exports and the diagnosis, also for a parent", async () => {
  expect(await statusOf("order", "refused")).toBe("effect_remains");
  expect(await statusOf("basket", "parent")).toBe("effect_remains");
  await expect(client.result("basket", "parent")).rejects.toMatchObject({
    remainingSteps: ["charge"],
  });
  for (const wait of [succeed, indexed]) {
    await wait();
    expect(await countStatuses("order")).toEqual({ effect_remains: 2, active: 1 });
    expect(await countStatuses("basket")).toEqual({ effect_remains: 1 });
    const filter = { is: "effect_remains", limit: 10 } as const;
    expect(await listInstances(fromPg(database.pool), filter)).toMatchObject(
      Array(3).fill({ shownStatus: "effect_remains" }),
    );
    expect(await listInstances(fromPg(database.pool), { ...filter, is: "compensated" })).toEqual(
      [],
    );
  }
  const chunks = exportInstances(database.prisma, {
    filter: { machine: "basket" },
    order: "newest",
    format: "csv",
  });
  let csv = "";
  for await (const chunk of chunks) csv += chunk;
  expect(csv).toMatch(
    /correlation_id,shown_status,outcome,\S+\s+parent,.*,effect_remains,needs_person,.*\s+$/,
  );
  expect(JSON.stringify(await api().subjects.diagnosis({ subject: "refused" }))).toContain(
    '"overall":{"shownStatus":"effect_remains"}',
  );
});

it("warns once per step, without an alert or a dead letter, and keeps the failure's group", async () => {
  const [warning, ...others] = await listWarnings();
  expect(others).toEqual([]);
  expect(warning).toMatchObject({ name: "order", step: "charge", count: 2 });
  expect(warning?.action).toMatch(/by hand.*instances list --status effect_remains/);
  expect(warning?.action).toMatch(/compensate,.*readOnly.*compensate: false/);
  expect(warning?.harm).toBeUndefined();
  expect(await database.prisma.deadLetter.count()).toBe(0);
  await eventually(
    "the groups",
    async () => (await database.prisma.sagaFailure.count({ where: { fingerprint: null } })) === 0,
  );
  const { incidents, quiet } = await api().incidents.list({});
  expect(incidents).toEqual([]);
  expect(quiet.flatMap(({ parts }) => parts)).toMatchObject(
    Array(2).fill({ count: 1, filter: { is: "effect_remains" } }),
  );
});

it.each([{ compensate: false }, { readOnly: true }])(
  "a deploy of %o clears the sagas of the stored chart, and its rollback restores them",
  async (declared) => {
    await deploy(declared);
    expect(await statusOf("order", "refused")).toBe("compensated");
    expect(await statusOf("basket", "parent")).toBe("compensated");
    expect(await countStatuses("basket")).toEqual({ compensated: 1 });
    expect(await listWarnings()).toEqual([]);
    await deploy({});
    expect(await statusOf("basket", "parent")).toBe("effect_remains");
    expect(await listWarnings()).toHaveLength(1);
  },
);

it("a deploy of compensate keeps the status, and warns only of sagas that end afterwards", async () => {
  await deploy({ compensate: succeed });
  expect(await statusOf("order", "refused")).toBe("effect_remains");
  expect(await listWarnings()).toEqual([]);
  await client.cancel("order", "running");
  expect(await statusOf("order", "running")).toBe("effect_remains");
  expect(await listWarnings()).toMatchObject([
    { count: 1, action: expect.stringMatching(/by hand.*migrate the sagas/) },
  ]);
});

it("counts any number of sagas", async () => {
  const copies = `'copy-' || n FROM generate_series(1, ${COPIES}) n`;
  await database.pool.query(`
    INSERT INTO sagascope.instance (machine_id, project, chart_id, revision, status, phase, states, snapshot, correlation_id, finished_at, subject)
    SELECT machine_id, project, chart_id, revision, status, phase, states, sagascope.whole(snapshot), correlation_id, finished_at, ${copies},
      sagascope.instance WHERE subject = 'refused'`);
  await indexed();
  expect(await countStatuses("order")).toEqual({ effect_remains: COPIES + 3 });
  expect((await api().overview.get({})).ended).toContainEqual({
    status: "effect_remains",
    count: COPIES + 3,
  });
});

it("search ranks Effect remains above newer orders that need nobody, however many there are", async () => {
  await database.pool.query(`
    INSERT INTO sagascope.instance (machine_id, project, chart_id, revision, status, phase, states, snapshot, correlation_id, finished_at, subject)
    SELECT machine_id, project, chart_id, revision, 'done', 'completed', '{completed}', sagascope.whole(snapshot), correlation_id, now(), 'refused-' || n
    FROM generate_series(1, 30) n, sagascope.instance WHERE subject = 'refused'`);
  const { groups } = await api().search.all({ text: "refus" });
  expect(groups.find(({ kind }) => kind === "subject")?.hits.slice(0, 2)).toMatchObject([
    { id: "refused", shownStatus: "effect_remains" },
    { shownStatus: "completed" },
  ]);
});
