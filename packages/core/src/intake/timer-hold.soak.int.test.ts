import { afterAll, beforeAll, describe, it, type TestContext } from "vitest";
import { listEngineProblems } from "../alerts/engine-problems.ts";
import { LATE_MS } from "../alerts/raised-within.ts";
import { createEnvelope } from "../envelope/create-envelope.ts";
import { CANCEL_EVENT } from "../envelope/event-names.ts";
import { newId } from "../kernel/ids.ts";
import { sleep, waitAtMost } from "../kernel/wait.ts";
import { defineProject } from "../projects/define-project.ts";
import { directTopicOf } from "../projects/names.ts";
import { sagaBuilder } from "../sagas/saga-builder.ts";
import { readEngineFacts } from "../stores/postgres/incidents/read-engine-facts.ts";
import { fromPgPool } from "../stores/postgres/sql.ts";
import { diagnoseSubject } from "../stores/postgres/subjects/diagnose-subject.ts";
import { countDueTimers } from "../stores/postgres/timers/count-due-timers.ts";
import { HOLD_KEY_PREFIX } from "../stores/postgres/timers/timer-holds.ts";
import { type TestBrokerServer, testBrokers } from "../testing/fixtures/brokers/test-brokers.ts";
import { createTestDatabase } from "../testing/fixtures/postgres/test-database.ts";
import { eventually, publish, startTestEngine } from "../testing/fixtures/postgres/test-engine.ts";
import { skipReason } from "../testing/fixtures/skip-reason.ts";

const HOUR_MS = 3_600_000;
const WAIT_MS = 60_000;
const PUNCTUAL = Array.from({ length: 20 }, (_, n) => `punctual-${n}`);
const ALL = [...PUNCTUAL, "silent"];

const invoice = {
  id: "invoice",
  initial: "new",
  states: {
    new: { on: { issued: "open" } },
    open: { on: { paid: "paid", noted: {} }, after: { [HOUR_MS]: "expired" } },
    paid: { type: "final" },
    expired: { type: "final" },
  },
};
const unrelated = { ...invoice, id: "unrelated" };
const order = sagaBuilder("order", { startEvent: "placed" })
  .request("charge", { service: "bank", command: "charge", success: "charged", timeoutMs: HOUR_MS })
  .machine();

/** Invoices and sagas that wait for the broker's events, and whose deadlines pass while no worker runs. */
async function afterOutage({ onTestFinished }: TestContext, server: TestBrokerServer) {
  const database = await createTestDatabase();
  const { pool } = database;
  const from = `in-${newId().slice(-8)}`;
  const stops: (() => Promise<void>)[] = [];
  const stopWorkers = () => Promise.all(stops.splice(0).map((stop) => stop()));
  onTestFinished(() => stopWorkers().then(() => database.drop()));

  const startWorker = async (holdTimersMs?: number): Promise<void> => {
    const broker = server.connect();
    const project = defineProject({
      name: "shop",
      topics: [{ name: "in", onUnknown: "ignore" }, "other", "events"],
      machines: [{ chart: invoice }, { chart: unrelated }, order],
      routes: [
        ...["issued", "paid", "noted"].map((type) => ({ topic: "in", type, machine: "invoice" })),
        ...["placed", "charged"].map((type) => ({ topic: "in", type, machine: "order" })),
        { topic: "other", type: "issued", machine: "unrelated" },
      ],
      relays: [{ name: "out", topic: "events", publish: async () => undefined }],
      intakes: [{ broker, from, topic: "in", holdTimersMs }],
    });
    const engine = await startTestEngine(database, project);
    stops.push(() => engine.stop().then(() => broker.close()));
  };
  const startWorkers = (holdMs?: number) => Promise.all([startWorker(holdMs), startWorker(holdMs)]);
  const rows = async (query: string) => (await pool.query(query)).rows;
  const awaitCount = (what: string, count: number) =>
    eventually(
      `${count} of ${what}`,
      async () => (await rows(`SELECT FROM sagascope.${what}`)).length === count,
      WAIT_MS,
    );

  const producer = server.connect();
  onTestFinished(() => producer.close());
  await producer.createTopics([from]);
  await startWorkers();
  for (const subject of ALL)
    for (const type of ["issued", "placed"]) await publish(pool, "in", type, subject);
  await publish(pool, "other", "issued", "unrelated");
  await awaitCount("timer", 2 * ALL.length + 1);
  await stopWorkers();

  const commands = await rows("SELECT envelope FROM sagascope.event WHERE type = 'charge'");
  for (const { envelope } of commands) {
    const { subject, requestid } = envelope;
    if (subject === "silent") continue;
    for (const type of ["noted", "paid", "charged"]) {
      const event = createEnvelope({ type, subject, source: "/bank", data: {} });
      await producer.publish(from, { ...event, extensions: { requestid } });
    }
  }
  await pool.query("UPDATE sagascope.timer SET due_at = clock_timestamp()");

  return {
    pool,
    startWorkers,
    awaitCount,
    /** Keep publishing events that no machine takes, until `done` settles. */
    async withTraffic(done: Promise<unknown>): Promise<void> {
      const ended = done.then(() => true);
      for (let n = 0; !(await waitAtMost(20, ended)); n += 1)
        await producer.publish(
          from,
          createEnvelope({ type: "noise", subject: `n-${n}`, source: "/bank" }),
        );
    },
    async timedOut(): Promise<string[]> {
      const found = await rows(`
        SELECT DISTINCT machine_id || ' ' || subject AS name FROM sagascope.history WHERE cause_kind = 'timer' ORDER BY 1`);
      return found.map(({ name }) => name);
    },
  };
}

/** The deadlines, and the sagas' time budgets, ended half an hour ago. */
const LONGER_OUTAGE = `
  UPDATE sagascope.timer SET due_at = due_at - interval '30 minutes';
  UPDATE sagascope.instance i SET started_at = now() - interval '30 minutes' - coalesce(v.time_budget_ms, 0) * interval '1 ms'
  FROM sagascope.machine_version v WHERE v.id = i.chart_id;
  UPDATE sagascope.setting SET value = (value::jsonb - 'excused') || jsonb_build_object('readers', '{}'::jsonb, 'caughtUpMs', (value ->> 'caughtUpMs')::bigint - ${HOUR_MS})
  WHERE starts_with(key, '${HOLD_KEY_PREFIX}')`;
const LAST_PROGRESS_AN_HOUR_AGO = `
  UPDATE sagascope.setting SET value = value::jsonb || '{"waitedMs": ${HOUR_MS}}' WHERE starts_with(key, '${HOLD_KEY_PREFIX}')`;
const ONLY_SILENT = ["invoice silent", "order silent", "unrelated unrelated"];

const brokers = (await testBrokers()).filter(({ name }) => name !== "memory");

describe.each(brokers)("held timers on $name", ({ name, isMissing, open }) => {
  describe.skipIf(isMissing)(`with two workers${skipReason(isMissing, name)}`, () => {
    let server: TestBrokerServer;
    beforeAll(async () => {
      server = await open();
    }, 120_000);
    afterAll(() => server.close());

    it.for([undefined, HOUR_MS])(
      "applies the events and replies of the backlog before their deadlines, and fires the other timers while more arrive (holdTimersMs: %s)",
      async (holdMs, context) => {
        const { pool, startWorkers, awaitCount, withTraffic, timedOut } = await afterOutage(
          context,
          server,
        );
        await pool.query(LONGER_OUTAGE);
        await startWorkers(holdMs);
        await withTraffic(awaitCount("instance WHERE status = 'active'", 0));
        context.expect(await timedOut()).toEqual(ONLY_SILENT);
        await awaitCount("instance WHERE machine_id = 'order' AND phase = 'completed'", 20);
      },
    );

    it("by default expires no paid invoice while the broker is down, pages, and lets a cancellation pass", async (context) => {
      const { pool, startWorkers, awaitCount, timedOut } = await afterOutage(context, server);
      await pool.query(LONGER_OUTAGE);
      server.refuse?.(true);
      server.cut();
      context.onTestFinished(() => server.refuse?.(false));
      await startWorkers();
      await publish(pool, "in", "noted", "silent");
      await publish(pool, directTopicOf("order"), CANCEL_EVENT, "silent");
      await awaitCount(`history WHERE event = '${CANCEL_EVENT}'`, 1);
      await pool.query(LAST_PROGRESS_AN_HOUR_AGO);

      const sql = fromPgPool(pool);
      await eventually(
        "the incident",
        async () =>
          listEngineProblems(await readEngineFacts(sql)).some(
            ({ harm, detail }) => harm === "stalled" && detail.includes("makes no progress"),
          ),
        WAIT_MS,
      );
      const { diagnosis } = await diagnoseSubject(sql, "silent", { machineId: "invoice" });
      context.expect(diagnosis?.causes.map(({ problem }) => problem)).toContainEqual({
        kind: "timer-held",
        queued: ["noted"],
      });
      context.expect(await timedOut()).toEqual(["unrelated unrelated"]);

      server.refuse?.(false);
      await awaitCount("instance WHERE status = 'active'", 0);
      context.expect(await timedOut()).toEqual(ONLY_SILENT);
    });

    it("delays timers only for the bound while the broker is down, and reports nothing as late", async (context) => {
      const holdMs = 25_000; // on a busy machine too, it must outlast the checks below
      const { pool, startWorkers, awaitCount, timedOut } = await afterOutage(context, server);
      await pool.query(LONGER_OUTAGE);
      server.refuse?.(true);
      server.cut();
      context.onTestFinished(() => server.refuse?.(false));
      await startWorkers(holdMs);
      const startedMs = performance.now();
      await publish(pool, "in", "noted", "silent"); // waits behind its instance's timer
      await sleep(LATE_MS + 1_000);

      await pool.query(`
        UPDATE sagascope.worker SET started_at = now() - interval '1 hour', progressed_at = NULL;
        UPDATE sagascope.delivery SET due_at = due_at - interval '10 minutes'`);
      const sql = fromPgPool(pool);
      const facts = await readEngineFacts(sql);
      const { late } = await countDueTimers(sql);
      context.expect(await timedOut()).toEqual(["unrelated unrelated"]);
      context
        .expect([facts.dueWork, facts.stalled, facts.overdueByMachine, late])
        .toEqual([[], [], [], 0]);
      context.expect(listEngineProblems(facts).filter(({ harm }) => harm)).toEqual([]);

      await awaitCount("instance WHERE status = 'active'", 0);
      context.expect(performance.now() - startedMs).toBeLessThan(2 * holdMs);
      context.expect(await timedOut()).toHaveLength(2 * ALL.length + 1);
      await eventually("the incident", async () =>
        listEngineProblems(await readEngineFacts(sql)).some(
          ({ harm, detail }) => harm && detail.includes("timers stopped waiting"),
        ),
      );
    });
  });
});
