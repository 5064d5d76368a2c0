import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { defineProject } from "../../../projects/define-project.ts";
import { defineSaga } from "../../../sagas/define-saga.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../testing/fixtures/postgres/test-database.ts";
import { listDueWork } from "../alerts/list-due-work.ts";
import { registerProject } from "../projects/register-project.ts";
import { fromPgPool, type SqlPool } from "../sql.ts";
import { actOnSchedule, type ScheduleAction } from "./act-on-schedule.ts";
import { listSchedules } from "./list-schedules.ts";
import { runDueSchedules } from "./run-due-schedules.ts";

let database: TestDatabase;
let sql: SqlPool;

beforeAll(async () => {
  database = await createTestDatabase();
  sql = fromPgPool(database.pool);
});
beforeEach(() =>
  database.pool.query("DELETE FROM sagascope.schedule; DELETE FROM sagascope.delivery"),
);
afterAll(() => database.drop());

const machines = [
  defineSaga("billing")
    .step("bill", { invoke: async () => null })
    .machine(),
];
const declare = (options?: object) => {
  const schedule = { name: "run", cron: "0 0 1 1 *", machine: "billing", missed: "all" as const };
  const schedules = options ? [{ ...schedule, ...options }] : [];
  return registerProject(sql, defineProject({ name: "shop", machines, schedules }));
};
/** Simulate that no worker ran during the last three occurrences. */
const missThree = () =>
  database.pool.query(
    "UPDATE sagascope.schedule SET next_at = next_at - interval '3 years', floor_at = floor_at - interval '3 years'",
  );
const starts = async () =>
  (await database.pool.query("SELECT subject FROM sagascope.delivery WHERE sink = 'billing'")).rows;
const act = (action: ScheduleAction["action"], reason = "month end") =>
  actOnSchedule(sql, { project: "shop", name: "run", action, actor: "ops", reason });

describe("recurring schedules on PostgreSQL", () => {
  it("fire each occurrence once among workers that register and poll at the same time", async () => {
    await declare({});
    await missThree();
    await Promise.all(
      Array.from({ length: 6 }, (_, at) => (at % 3 ? runDueSchedules(sql, "shop") : declare({}))),
    );
    const subjects = (await starts()).map(({ subject }) => subject);
    expect([subjects.length, new Set(subjects).size]).toEqual([3, 3]);
    expect((await runDueSchedules(sql, "shop")).nextDueInMs).toBeGreaterThan(0);
  });

  it.each([0, 1, 2, 3])(
    "neither lose nor repeat an occurrence if statement %d of the scheduling transaction fails",
    async (at) => {
      await declare({});
      await missThree();
      let count = 0;
      const failing: SqlPool = {
        ...sql,
        transaction: (operation, run) =>
          sql.transaction(operation, (tx) =>
            run({
              ...tx,
              query: (...args) =>
                count++ === at ? tx.query("fail", "SELECT 1/0") : tx.query(...args),
            }),
          ),
      };
      await expect(runDueSchedules(failing, "shop")).rejects.toThrow();
      await runDueSchedules(sql, "shop");
      expect(await starts()).toHaveLength(3);
    },
  );

  it("treat a run whose start event is still queued as active, so neither a scheduled nor a manual run overlaps it", async () => {
    await declare({ overlap: "wait" });
    await missThree();
    await runDueSchedules(sql, "shop");
    expect((await runDueSchedules(sql, "shop")).plans).toEqual([]);
    await expect(act("run")).rejects.toThrow("is still active");
    expect(await starts()).toHaveLength(1);
  });

  it("are listed with their recent runs and the phase of each run's instance", async () => {
    await declare({});
    await missThree();
    const { plans } = await runDueSchedules(sql, "shop");
    const subject = plans[0]?.state.lastSubject;
    await database.pool.query(
      `INSERT INTO sagascope.instance (project, machine_id, subject, chart_id, revision, status, phase, states, snapshot, correlation_id)
       SELECT project, machine_id, $1, chart_id, 1, 'done', 'compensated', '{failed}', '{}', 'c' FROM sagascope.machine`,
      [subject],
    );
    const [listed] = await listSchedules(sql);
    expect(listed?.runs).toMatchObject([
      { subject, phase: "compensated", openLetters: 0 },
      { phase: null },
      { phase: null },
    ]);
  });

  it("skip occurrences while paused, and stay paused if a deploy removes and then restores them", async () => {
    await declare({ input: { secret: "s3cret" } });
    await expect(act("pause", " ")).rejects.toThrow("reason");
    await act("pause");
    await declare();
    expect(await listSchedules(sql)).toEqual([]);
    await declare({ input: { secret: "s3cret" } });
    await expect(act("pause")).rejects.toThrow("already paused");
    await missThree();
    await act("resume");
    await runDueSchedules(sql, "shop");
    const { subject } = await act("run");

    expect(await starts()).toEqual([{ subject }]);
    const listed = await listSchedules(sql);
    expect(listed[0]?.runs).toMatchObject([{ kind: "manual" }, { reason: "paused" }]);
    expect(JSON.stringify(listed)).not.toContain("s3cret");
    const { rows } = await database.pool.query(
      "SELECT concat_ws(' ', actor, action, target, reason) AS entry FROM sagascope.audit_entry ORDER BY seq",
    );
    expect(rows.map(({ entry }) => entry)).toEqual(
      ["pause", "resume", "run"].map((one) => `ops schedule ${one} schedule:shop/run month end`),
    );
  });
});

it.each(["skip", "wait"])(
  "a schedule with overlap '%s' is due from the first occurrence that its last run blocked",
  async (overlap) => {
    const yearsDue = async () =>
      (await listDueWork(sql))
        .filter(({ kind }) => kind === "schedule")
        .map(({ oldestSeconds }) => oldestSeconds / (365 * 86_400));
    await declare({ overlap, missed: "latest", input: { note: "a\0b" } });
    await act("run");
    expect(await yearsDue()).toEqual([]);
    await missThree();
    await runDueSchedules(sql, "shop");
    expect((await yearsDue())[0]).toBeGreaterThanOrEqual(2);

    await database.pool.query("DELETE FROM sagascope.delivery"); // the run ends
    await runDueSchedules(sql, "shop");
    expect(await yearsDue()).toEqual([]);
    await declare({ overlap });
    const { rows } = await database.pool.query("SELECT skipped FROM sagascope.schedule");
    expect(rows).toEqual([{ skipped: { missed: 2, ...(overlap === "skip" && { overlap: 1 }) } }]);
  },
);
