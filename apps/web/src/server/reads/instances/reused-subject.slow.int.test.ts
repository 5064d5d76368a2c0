import { readFileSync } from "node:fs";
import {
  type Client,
  createClient,
  defineProject,
  defineSaga,
  type Engine,
  NonRetryableError,
  sagaBuilder,
} from "@sagascope/core";
import {
  freezeInstances,
  listHistory,
  planErasure,
  purgeByHand,
  runErasure,
  startReplayJob,
} from "@sagascope/core/internal";
import { eventually, startTestEngine } from "@sagascope/core/internal/testing";
import { awaitCommand, fromPgPool, requestCommand } from "@sagascope/core/postgres";
import { afterAll, beforeAll, expect, it } from "vitest";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import { createCallerFactory } from "../../trpc/init.ts";
import { appRouter } from "../../trpc/router.ts";
import { actorAs, callerAs, contextAs } from "../../trpc/testing/caller-as.ts";

const BY = { project: "shop", actor: "mara", reason: "checked with the bank", dryRun: false };
const [EARLIER, CURRENT] = ["Ada Quorn", "Ben Zwick"];
/** A subject selects its orders' fault. */
const SUBJECTS = ["unrefunded", "lost", "withdrawn"];
const TIMES = {
  instance: ["started_at", "finished_at"],
  history: ["at"],
  event: ["recorded_at"],
  dead_letter: ["captured_at", "last_seen_at", "resolved_at"],
  operator_command: ["requested_at"],
};

type Input = { readonly customer: string };
const refunds: (string | undefined)[] = [];
let isBankClosed = true;
const stock = defineSaga<Input>("stock")
  .step("reserve", { invoke: async ({ context }) => context.input, compensate: async () => {} })
  .machine();
const order = sagaBuilder<Input>("order")
  .step("charge", {
    async invoke({ subject, context }) {
      if (subject === "lost") throw Object.assign(new Error("hang up"), { code: "ECONNRESET" });
      return { payer: context.input.customer };
    },
    async compensate({ subject, result }) {
      if (subject !== "unrefunded") return;
      if (isBankClosed) throw new NonRetryableError("the bank is closed");
      refunds.push(result?.payer);
    },
  })
  .step("hold", { invoke: stock, input: ({ context }) => context.input })
  .step("ship", { invoke: () => Promise.reject(new NonRetryableError("sold out")) })
  .machine();

let database: WebTestDatabase;
let engine: Engine;
let client: Client;
let earlierLetters: { id: string; subject: string; source: string }[];
let selection: { readonly id: string; readonly hash: string };
const sql = () => fromPgPool(database.pool);
const rows = async (text: string) => (await database.pool.query(text)).rows;
const api = () => callerAs("responder", database);
const keyOf = (subject: string) => ({ machineId: "order", subject });
const end = (subject: string) => client.result("order", subject).catch(() => undefined);
const openLetters = () => rows("SELECT * FROM sagascope.dead_letter WHERE resolved_at IS NULL");

async function operate(request: object): Promise<unknown> {
  const id = await requestCommand(sql(), { ...BY, ...request } as never);
  return (await awaitCommand(sql(), id, { timeoutMs: 60_000 }))?.result;
}
const act = (subject: string, kind: string, dryRun = false) =>
  operate({ kind: "instance", target: keyOf(subject), action: { kind }, dryRun });

async function placeOrders(customer: string): Promise<void> {
  isBankClosed = true;
  for (const subject of SUBJECTS) await client.start("order", subject, { customer });
  await Promise.all(SUBJECTS.map(end));
  isBankClosed = false;
}

beforeAll(async () => {
  database = await openTestDatabase();
  const machines = [{ ...order, searchable: ["input.customer"] }, stock];
  engine = await startTestEngine(database, defineProject({ name: "shop", machines }));
  client = createClient({ databaseUrl: database.url });
  await placeOrders(EARLIER);
  await client.cancel("order", "withdrawn");
  await client.send("order", "withdrawn", { type: "NOTE", customer: EARLIER });
  await eventually(
    "the deliveries",
    async () => (await rows("SELECT FROM sagascope.delivery")).length === 0,
  );
  earlierLetters = await openLetters();
  await act("unrefunded", "resume");
  await end("unrefunded");
  for (const { id: letterId, subject } of await openLetters())
    await operate({
      kind: "resolve",
      target: { letterId },
      ...(subject === "lost" && { answer: "kept" }),
    });
  const targets = await rows(
    "SELECT subject, revision FROM sagascope.instance WHERE subject = 'withdrawn'",
  );
  selection = await freezeInstances(sql(), {
    ...BY,
    machineId: "order",
    action: { kind: "restart" },
    targets,
    filter: {},
  });
  // Unlike the default partition, this one is scanned before the current week's.
  await rows(`CREATE TABLE sagascope.history_old PARTITION OF sagascope.history
    FOR VALUES FROM (now() - interval '41 days') TO (now() - interval '39 days')`);
  for (const [table, columns] of Object.entries(TIMES))
    await rows(
      `UPDATE sagascope.${table} SET ${columns.map((at) => `${at} = ${at} - interval '40 days'`)}`,
    );
  await purgeByHand(sql(), { ...BY, policy: { instances: 86_400_000 } });
  expect(await rows("SELECT FROM sagascope.instance")).toEqual([]);
  await placeOrders(CURRENT);
}, 180_000);
afterAll(async () => {
  await client.close();
  await engine.stop();
  await database.drop();
});

it.each(SUBJECTS)("an instance shows only its own past: %s", async (subject) => {
  const key = keyOf(subject);
  const actor = { ...actorAs("responder"), machines: ["order", "stock"] };
  const limited = createCallerFactory(appRouter)({ ...contextAs(undefined, database), actor });
  const { instances, subjects } = subject === "lost" ? limited : api();
  const instance = await instances.get(key);
  const history = await instances.history(key);
  const stored = await listHistory(sql(), "order", subject);
  const revisions = Array.from({ length: instance.revision }, (_, at) => at + 1);
  for (const steps of [history.steps, stored])
    expect(steps.map(({ revision }) => revision)).toEqual(revisions);
  const { entries } = await subjects.timeline({ subject });
  expect(entries.filter(({ kind, at }) => kind === "step" && at < instance.startedAt)).toEqual([]);
  expect(await subjects.attempts({ subject })).toEqual([]);
  const last = { ...key, revision: instance.revision };
  expect((await instances.contextDifference({ first: last, second: key })).changes).toEqual([]);

  const shown = JSON.stringify([
    instance,
    history,
    stored,
    await instances.step(last),
    await instances.saga(key),
    await subjects.diagnosis({ subject }),
  ]);
  const events = await rows(
    "SELECT id FROM sagascope.event WHERE recorded_at < now() - interval '1 day'",
  );
  expect(shown).toContain(CURRENT);
  for (const text of [EARLIER, ...[...earlierLetters, ...events].map(({ id }) => id)])
    expect(shown).not.toContain(text);
});

it("the same failure gets a dead letter of its own, without the earlier envelope or answer", async () => {
  const open = await openLetters();
  const fresh = { occurrences: 1, earlier_answers: null };
  expect(open).toMatchObject([fresh, fresh]);
  expect(JSON.stringify(open)).not.toContain(EARLIER);
});

it("an earlier life's dead letter does not act on the new instance", async () => {
  expect(earlierLetters.map(({ source }) => source).sort()).toEqual([
    "effect",
    "envelope",
    "state",
  ]);
  const refused = {
    outcome: "refused",
    refusals: [expect.stringContaining("does not belong to it")],
  };
  for (const { id: letterId, source } of earlierLetters) {
    const target = { letterId };
    expect(await operate({ kind: "replay", target, force: source !== "envelope" })).toMatchObject(
      refused,
    );
    expect(await operate({ kind: "resolve", target, answer: "undone" })).toMatchObject(refused);
    expect((await api().deadLetters.get({ id: letterId })).instance).toBeUndefined();
  }
});

it("a job that selected the earlier instance skips the new one", async () => {
  await startReplayJob(sql(), { ...BY, selectionId: selection.id, hash: selection.hash });
  await eventually(
    "the job",
    async () => (await rows("SELECT FROM sagascope.replay_job WHERE state = 'done'")).length > 0,
  );
  expect(await rows("SELECT state FROM sagascope.replay_item")).toEqual([{ state: "skipped" }]);
});

it("only its own cancellation prevents a saga's restart", async () => {
  const verdict = async () => ({
    refusals: Object(await act("withdrawn", "restart", true)).refusals.length,
    isAdvised: JSON.stringify(await api().subjects.diagnosis({ subject: "withdrawn" })).includes(
      '"kind":"restart"',
    ),
  });
  expect(await verdict()).toEqual({ refusals: 0, isAdvised: true });
  await client.cancel("order", "withdrawn");
  expect(await verdict()).toEqual({ refusals: 1, isAdvised: false });
});

it("a resume refunds the current customer", async () => {
  await act("unrefunded", "resume");
  await end("unrefunded");
  expect(refunds).toEqual([EARLIER, CURRENT]);
});

it("the manual's query lists the repair", async () => {
  const page = readFileSync(new URL("../../../../../../UPGRADING.md", import.meta.url), "utf8");
  const [, query = ""] = /### Subjects that are used again.*?```sql(.*?)```/s.exec(page) ?? [];
  expect(await rows(query)).toMatchObject([{ subject: "unrefunded", what: "operator.resume" }]);
});

it("an erasure by the current customer's field lists the instances whose history is also the earlier one's", async () => {
  const { plan } = await planErasure(sql(), { ...BY, field: "input.customer", value: CURRENT });
  expect(plan?.kept).toContainEqual({
    machineId: "order",
    subject: "withdrawn",
    reason: "severalValues",
  });
  expect(plan?.subjects).not.toContain("withdrawn");
  await rows("DELETE FROM sagascope.erasure");
});

it("an erasure by the earlier customer's field deletes that life, with its children, and no other", async () => {
  const dump = async () => {
    const tables = [...Object.keys(TIMES), "history_result", "effect", "audit_value", "inbox"];
    const all = await rows(
      `${tables.map((name) => `SELECT x::text AS row FROM sagascope.${name} x`).join(" UNION ALL ")} ORDER BY 1`,
    );
    return [EARLIER, CURRENT].map((name) => all.filter(({ row }) => row.includes(name)));
  };
  const [earlier, current] = await dump();
  expect(earlier).not.toEqual([]);
  const { id, hash, plan } = await planErasure(sql(), {
    ...BY,
    field: "input.customer",
    value: EARLIER,
  });
  expect(plan).toMatchObject({
    reused: expect.arrayContaining(SUBJECTS),
    instances: [],
    remaining: { mentions: [] },
  });
  await runErasure(sql(), { ...BY, id, hash });
  expect(await dump()).toEqual([[], current]);
  expect(await rows("SELECT FROM sagascope.erased_message")).toEqual([]);
});

it("an instance keeps its transitions when the database's clock goes back", async () => {
  const count = async () => (await listHistory(sql(), "order", "withdrawn")).length;
  const before = await count();
  await rows("UPDATE sagascope.history SET at = at - interval '1 hour' WHERE revision > 1");
  expect([before > 1, await count()]).toEqual([true, before]);
});
