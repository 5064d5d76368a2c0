import {
  createClient,
  defineProject,
  defineSaga,
  RetryPolicy,
  sagaBuilder,
  silentLogger,
} from "@sagascope/core";
import { createTestDatabase, type TestDatabase } from "@sagascope/core/internal/testing";
import { fromPg } from "@sagascope/core/postgres";
import { afterAll, beforeAll, beforeEach, expect, it, vi } from "vitest";
import { createBank } from "../../../../../tests/engine/children/family-shop.ts";
import {
  createOperator,
  migrate,
  type Operator,
  type RepairAction,
  startWorker,
  type Worker,
} from "../../index.ts";
import { awaitRepair } from "./await-repair.ts";

const ADA = { actor: "ada", reason: "checked with the bank" };
const BOB = { actor: "bob", reason: "the customer called" };
const once = new RetryPolicy({ maxAttempts: 1 });

let bank = createBank();
let isLookupDown = true;
const order = sagaBuilder("order", { defaults: { retry: once, compensateRetry: once } })
  .step("charge", {
    invoke: (call) => bank.step("charge").invoke(call),
    compensate: (call) => bank.step("charge").compensate(call),
    async lookup() {
      if (isLookupDown) throw new Error("the bank is down");
      const isCharged = bank.books().includes("charge");
      return isCharged ? { found: "applied", result: { id: "charge" } } : { found: "nothing" };
    },
  })
  .step("ship", { invoke: (call) => bank.perform("ship", call) })
  .machine();
const parcel = defineSaga("parcel")
  .step("ship", {
    keyLifetimeMs: 1,
    retry: once,
    invoke: (call) => bank.perform("ship", call),
  })
  .machine();

let database: TestDatabase;
let worker: Worker;
let client: ReturnType<typeof createClient>;
let operator: Operator;

function startOwnWorker(): Promise<Worker> {
  const project = defineProject({ name: "shop", machines: [order, parcel] });
  return startWorker(project, {
    databaseUrl: database.url,
    migrate: false,
    logger: silentLogger,
    env: {},
  });
}

beforeAll(async () => {
  database = await createTestDatabase({ migrated: false });
  const databaseUrl = database.url;
  await migrate({ databaseUrl });
  worker = await startOwnWorker();
  client = createClient({ databaseUrl });
  operator = createOperator({ databaseUrl });
});
afterAll(async () => {
  await Promise.all([client.close(), operator.close(), worker.stop()]);
  await database.drop();
});
beforeEach(() => {
  isLookupDown = true;
});

async function startBlocked(
  subject: string,
  faults: Parameters<typeof createBank>[0],
  machine = "order",
): Promise<void> {
  bank = createBank(faults);
  await client.start(machine, subject, {});
  await vi.waitFor(async () => expect((await operator.diagnose(subject))?.status).toBe("blocked"), {
    timeout: 30_000,
  });
  isLookupDown = false;
}

async function getAction(subject: string, kind: RepairAction["kind"]): Promise<RepairAction> {
  const actions = (await operator.diagnose(subject))?.causes[0]?.actions ?? [];
  expect(actions.map((one) => one.kind)).toContain(kind);
  return JSON.parse(JSON.stringify(actions.find((one) => one.kind === kind)));
}

it("finds a lost charge with a lookup and undoes it, and refuses a second operator's stale answer", async () => {
  await startBlocked("lost", { charge: "lost" });
  const stale = await getAction("lost", "resolve");
  expect(await operator.dryRun(stale, { answer: "no-effect" })).toMatchObject({
    status: "allowed",
  });

  const lookup = await getAction("lost", "lookup");
  expect(await operator.dryRun(lookup)).toMatchObject({ status: "allowed" });
  expect(await operator.apply(lookup, ADA)).toMatchObject({
    status: "succeeded",
    report: { outcome: "found_applied" },
  });
  const undo = await getAction("lost", "replay");
  expect(await operator.dryRun(undo)).toMatchObject({ status: "allowed" });
  expect(bank.books()).toEqual(["charge"]);
  expect(await operator.apply(undo, ADA)).toMatchObject({ status: "succeeded" });
  expect(bank.books()).toEqual([]);

  const second = await operator.apply(stale, { ...BOB, answer: "no-effect" });
  expect(second).toMatchObject({ status: "refused", detail: expect.stringContaining("by ada") });
  expect(second.report?.checks).toContainEqual(
    expect.objectContaining({ code: "target", ok: false }),
  );
  expect(await operator.diagnose("lost")).toMatchObject({ status: "finished", inEffect: [] });
  const { rows } = await database.pool.query(
    "SELECT actor, action, reason FROM sagascope.audit_entry WHERE outcome = 'requested' ORDER BY seq",
  );
  expect(rows).toEqual([
    { ...ADA, action: "lookup" },
    { ...ADA, action: "replay" },
    { ...BOB, action: "resolve" },
  ]);
});

it("reports a lookup that settles nothing and a refund that fails as failed, not as refused", async () => {
  await startBlocked("dropped", { charge: "dropped", "undo charge": "refused" });
  expect(await operator.apply(await getAction("dropped", "lookup"), ADA)).toMatchObject({
    status: "failed",
    report: { outcome: "found_nothing" },
  });
  expect(await operator.apply(await getAction("dropped", "replay"), ADA)).toMatchObject({
    status: "failed",
    error: expect.stringContaining("declined"),
  });
});

it("waits for the compensation that a resume starts, and needs an offered answer for a skip", async () => {
  await startBlocked("refund", { ship: "refused", "undo charge": "refused" });
  const resume = await getAction("refund", "resume");
  expect(await operator.apply(resume, ADA)).toMatchObject({ status: "failed", error: "declined" });

  const skip = await getAction("refund", "skip");
  await expect(operator.apply(skip, ADA)).rejects.toThrow("answer must be one of 'kept', 'undone'");
  await expect(operator.dryRun(resume, { answer: "kept" })).rejects.toThrow("takes no answer");
  await expect(operator.dryRun(resume, { result: 1 })).rejects.toThrow("takes no result");
  await expect(operator.apply(resume, { ...ADA, reason: " " })).rejects.toThrow("reason");
  await expect(operator.apply(resume, { ...ADA, actor: "" })).rejects.toThrow("actor");
  await expect(operator.dryRun(undefined as never)).rejects.toThrow("actions of a diagnosis");
  expect(await operator.apply(skip, { ...ADA, answer: "kept" })).toMatchObject({
    status: "succeeded",
  });
  expect((await operator.diagnose("refund"))?.inEffect).toMatchObject([{ answer: "kept" }]);
});

it("sends an expired key again only with an answer, and continues with a supplied result", async () => {
  await startBlocked("expired", { ship: "lost" }, "parcel");
  const resume = await getAction("expired", "resume");
  await expect(operator.apply(resume, ADA)).rejects.toThrow("answer must be one of 'no-effect'");
  expect(await operator.dryRun(resume, { answer: "no-effect" })).toMatchObject({
    status: "allowed",
  });

  const skip = await getAction("expired", "skip");
  await expect(operator.apply(skip, ADA)).rejects.toThrow("result is required");
  expect(await operator.apply(skip, { ...ADA, result: { id: "by hand" } })).toMatchObject({
    status: "succeeded",
  });
  expect(await client.result(parcel, "expired")).toMatchObject({ ship: { id: "by hand" } });
});

it.each(["kept", "undone"] as const)(
  "refuses the answer '%s' if a replay was submitted at the same moment",
  async (answer) => {
    const subject = `raced-${answer}`;
    await startBlocked(subject, { charge: "lost" });
    const [replay, resolve] = [
      await getAction(subject, "replay"),
      await getAction(subject, "resolve"),
    ];
    await worker.stop(); // so that the next one claims both commands together
    const ids: string[] = [];
    for (const [action, options] of [
      [replay, ADA],
      [resolve, { ...BOB, answer }],
    ] as const) {
      await operator.apply(action, { ...options, timeoutMs: 0 });
      const { rows } = await database.pool.query(
        "SELECT max(id) AS id FROM sagascope.operator_command",
      );
      ids.push(rows[0].id);
    }
    worker = await startOwnWorker();

    const statuses = [];
    for (const id of ids)
      statuses.push((await awaitRepair(fromPg(database.pool), id, 30_000)).status);
    expect([statuses, bank.books()]).toEqual([["succeeded", "refused"], []]);
  },
);

it("leaves a repair pending without a worker, and stops once the database needs a newer release", async () => {
  await startBlocked("late", { charge: "lost" });
  await worker.stop();
  const lookup = await getAction("late", "lookup");
  expect(await operator.apply(lookup, { ...ADA, timeoutMs: 0 })).toEqual({
    status: "pending",
    detail: "no worker of project 'shop' has answered yet",
  });
  expect(await operator.diagnose("unknown")).toBeUndefined();

  await database.pool.query(
    "CREATE OR REPLACE VIEW sagascope.oldest_release AS SELECT '10.0.0'::text AS release",
  );
  await expect(operator.apply(lookup, ADA)).rejects.toMatchObject({ code: "RELEASE_TOO_OLD" });
});
