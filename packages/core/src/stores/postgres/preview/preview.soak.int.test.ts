import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import type { JsonValue } from "../../../kernel/json.ts";
import type { SealKeyRing } from "../../../kernel/seal/seal-key-ring.ts";
import { preparePreview } from "../../../operations/preview/prepare-preview.ts";
import { previewHistory } from "../../../operations/preview/preview-history.ts";
import { previewLetters } from "../../../operations/preview/preview-letters.ts";
import { defineProject, type Project } from "../../../projects/define-project.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  publish,
  startTestEngine,
  TEST_SEAL_KEYS,
} from "../../../testing/fixtures/postgres/test-engine.ts";
import { type Deploy, previewProject } from "../../../testing/fixtures/sagas/preview-project.ts";
import { planErasure } from "../erasure/plan-erasure.ts";
import { runErasure } from "../erasure/run-erasure.ts";
import { requestCommand } from "../operations/request-command.ts";
import { registerProject } from "../projects/register-project.ts";
import { fromPgPool } from "../sql.ts";
import { postgresPreviewSource } from "./postgres-preview-source.ts";
import { readOnly } from "./read-only.ts";
import { savePreview } from "./saved-previews.ts";

const DAY_MS = 86_400_000;
/**
 * The number of `note` events to send. They produce more steps than the first history pages hold, with snapshots that
 * are stored as patches.
 */
const NOTES = 30;

let database: TestDatabase;

const query = async (text: string) => (await database.pool.query(text)).rows;
const send = (type: string, subject: string, data: JsonValue = {}) =>
  publish(database.pool, "in", type, subject, data);
const prepare = (project: Project) =>
  preparePreview(project, postgresPreviewSource(fromPgPool(database.pool), "preview"));
const historyOf = async (project: Project) =>
  (await previewHistory(await prepare(project), { periodMs: DAY_MS })).report;
const history = (deploy: Deploy = {}) => historyOf(previewProject(deploy));
const titles = async (deploy: Deploy) =>
  (await history(deploy)).groups.map(({ instances, title }) => `${instances} ${title}`);
const letters = async (deploy: Deploy, keys?: SealKeyRing) =>
  previewLetters(await prepare(previewProject(deploy)), keys);

const settled = () =>
  eventually("the engine to finish", async () => {
    const work = await query(`
      SELECT FROM sagascope.delivery
      UNION ALL SELECT FROM sagascope.effect WHERE status = 'pending'
      UNION ALL SELECT FROM sagascope.timer WHERE due_at < now() + interval '10 seconds'
      UNION ALL SELECT FROM sagascope.operator_command WHERE finished_at IS NULL`);
    return work.length === 0;
  });

beforeAll(async () => {
  database = await createTestDatabase();
  await registerProject(fromPgPool(database.pool), previewProject());
  for (const total of [10, 13, 85, 88, 95])
    await send("order", `order-${total}`, { total, token: "event-secret" });
  await send("order", "order-noted", { total: 99 });
  for (let note = 0; note < NOTES; note += 1)
    await send("note", "order-noted", { text: `${note}`.repeat(300) });
  await send("order", "order-operated", { total: 100 });
  await send("order", "broken-plain");
  await send("order", "broken-secret", { password: "hunter2-hunter2" });
  await send("order", "broken-negative", { total: -1 });
  await send("order", "broken-twice");
  await send("order", "broken-twice");
  for (const fault of ["none", "bug", "full", "down", "declined", "busy", "cancelled"]) {
    await send("trip", `trip-${fault}`, { fault });
    // `confirm` arrives while the first step runs, so the saga defers it.
    if (["none", "bug", "full"].includes(fault)) await send("confirm", `trip-${fault}`);
  }
  for (const amount of [5, 6, 7]) await send("tree", `tree-${amount}`, { amount });
  const engine = await startTestEngine(database, previewProject());
  try {
    await settled();
    await send("cancel", "trip-cancelled");
    await requestCommand(fromPgPool(database.pool), {
      project: "preview",
      kind: "instance",
      dryRun: false,
      reason: "test",
      actor: "test",
      target: { machineId: "order", subject: "order-operated" },
      action: { kind: "send", event: "APPROVE" },
    });
    await settled();
  } finally {
    await engine.stop();
  }
});
afterAll(() => database.drop());

describe("a deploy preview against recorded history", () => {
  it("reproduces every recorded step when the code is unchanged, without calling any service", async () => {
    const [recorded] = await query(`
      SELECT count(*)::int AS steps, count(patch_depth)::int AS patches,
             count(*) FILTER (WHERE snapshot::text LIKE '%"deferred"%')::int AS deferring,
             count(*) FILTER (WHERE phase = 'cancelled')::int AS cancelled
      FROM sagascope.history`);
    expect(Object.values(recorded)).not.toContain(0);
    const onCall = vi.fn();
    const report = await history({ onCall });
    expect(report.groups).toEqual([]);
    // One step of tree-7 cannot be evaluated, because its guard tests the class of an error, which is not recorded.
    expect(report.notEvaluated).toEqual({ operator_action: 1, error_not_recorded: 1 });
    expect(report.steps).toMatchObject({ total: recorded.steps, reproduced: recorded.steps - 2 });
    expect(Object.keys(report.notCompared)).toEqual(["delay_not_recorded"]);
    expect(
      report.timersNotCompared.map(({ machineId, label }) => `${machineId} ${label}`).sort(),
    ).toEqual([
      "order after.coolDown",
      "order after.reminder",
      "trip after.bookRetryDelay",
      "trip after.pauseSleep",
    ]);
    expect(onCall).not.toHaveBeenCalled();
  });

  it("reports exactly the instances that a changed guard would send to a different state", async () => {
    expect(await history({ limit: 80 })).toMatchObject({
      affected: 2,
      groups: [
        {
          machineId: "order",
          event: "PLACE",
          kind: "states",
          instances: 2,
          running: 0,
          title: "went to 'charging' and would now go to 'review'",
          examples: [{ subject: "order-85", revision: 1 }, { subject: "order-88" }],
        },
      ],
    });
  });

  it("detects a change in a service call's input", async () => {
    expect((await history({ factor: 100 })).groups).toMatchObject([
      {
        kind: "calls",
        instances: 3,
        changes: [{ path: "calls.charge.input.amount", before: 5, after: 500 }],
      },
    ]);
  });

  it("detects a change in the items that a forEach step iterates over", async () => {
    expect((await history({ seat: "B" })).groups).toMatchObject([
      {
        kind: "calls",
        instances: 2,
        changes: [{ path: "items.seats.2", before: "A", after: "B" }],
      },
    ]);
  });

  it("detects changes to declared, pending and fired timers", async () => {
    expect(await titles({ reviewTimeoutMs: 1_000 })).toEqual([
      "3 would set the timer 'after.1000' instead of 'after.3600000'",
    ]);
    expect(await titles({ reminderMs: 5_000 })).toEqual([
      "4 would wait longer for the timer 'after.coolDown'",
      `2 would set different timers: 'delaysMs["after.reminder"]'`,
    ]);
  });

  it("detects changed events, retry policies, pause policies and routes", async () => {
    expect(await titles({ paidEvent: "order.settled" })).toEqual([
      "4 would publish 'order.settled' instead of 'order.paid'",
    ]);
    expect((await history({ attempts: 3 })).groups).toMatchObject([
      { kind: "states", examples: [{ subject: "trip-down" }] },
    ]);
    expect(await titles({ pauses: true })).toEqual(["1 would stop with a dead letter (paused)"]);
    const project = previewProject();
    const routes = project.routes.filter(({ type }) => type !== "note");
    expect((await historyOf(defineProject({ ...project, routes }))).groups).toMatchObject([
      { instances: 1, title: "would not receive 'note' from topic 'in'" },
    ]);
  });

  it("reports a saga's new step, and not the attempt counter that its retry policy adds", async () => {
    const { groups } = await history({ insures: true });
    expect(groups).toMatchObject([
      { title: "went to 'completed' and would now go to 'steps.insure'" },
    ]);
    expect(JSON.stringify(groups)).not.toContain("attempt_insure");
  });

  it("still detects a difference in a later step after an earlier step differs by a new context field or a renamed state", async () => {
    expect((await history({ addsField: true, paidEvent: "order.settled" })).groups).toMatchObject([
      { instances: 7, isFirst: true, title: "would store different values: 'context.tags'" },
      { instances: 4, isFirst: false, kind: "events" },
    ]);
    const renamed = await history({ chargingState: "paying" });
    expect(renamed.groups).toMatchObject([
      { instances: 4, title: "went to 'charging' and would now go to 'paying'" },
    ]);
    expect(renamed.notEvaluated.state_removed).toBe(4);
  });

  it("reports a changed secret without showing it, and also applies the redaction rules stored in the database", async () => {
    const report = await history({ password: "new-secret" });
    expect(report.groups).toMatchObject([
      { changes: [{ path: "context.password", before: "***", after: "***" }] },
    ]);
    expect(JSON.stringify(report)).not.toContain("-secret");
    const leaking = await history({ leaks: true });
    expect(leaking.groups[0]?.changes).toEqual([
      { path: "context.notes[0]", kind: "added", after: "***" },
    ]);
    await query(
      `INSERT INTO sagascope.redaction_rule (project, machine_id, settings) VALUES ('other', '', '{"extraKeys":["amount"]}')`,
    );
    const { groups } = await history({ factor: 100 });
    await query("DELETE FROM sagascope.redaction_rule WHERE project = 'other'");
    expect(groups[0]?.changes).toEqual([
      { path: "calls.charge.input.amount", kind: "changed", before: "***", after: "***" },
    ]);
  });

  it("uses read-only transactions", async () => {
    const write = readOnly(fromPgPool(database.pool), "test", (tx) =>
      tx.query("test", "DELETE FROM sagascope.history"),
    );
    await expect(write).rejects.toThrow(/read-only/);
  });
});

describe("a deploy preview against open dead letters", () => {
  it("predicts which would succeed on replay, simulating each subject's dead letters in order", async () => {
    const report = await letters({ isFixed: true }, TEST_SEAL_KEYS);
    // The second event of broken-twice finds its order placed already, so its replay is refused.
    expect(report).toMatchObject({
      open: 6,
      wouldSucceed: 3,
      wouldFail: 2,
      withoutEffect: 0,
      needForce: 0,
    });
    expect(report.unpredictableBy).toEqual({ service_call: 1 });
    expect(report.causes).toMatchObject([
      {
        title: "TypeError: no total",
        open: 4,
        wouldSucceed: 3,
        failures: [{ error: expect.stringContaining("does not take 'PLACE'"), letters: 1 }],
      },
      { wouldFail: 1, failures: [{ error: "RangeError: negative total", letters: 1 }] },
      { unpredictable: 1 },
    ]);
    expect(await letters({}, TEST_SEAL_KEYS)).toMatchObject({ wouldSucceed: 0, wouldFail: 5 });
  });

  it("reports a masked dead letter as unpredictable if it cannot decrypt the original payload", async () => {
    expect(await letters({ isFixed: true })).toMatchObject({
      wouldSucceed: 2,
      unpredictableBy: { sealed: 1 },
    });
  });

  it("counts the dead letters that need a forced replay because the chart has changed", async () => {
    const report = await letters({ isFixed: true, chargingState: "paying" }, TEST_SEAL_KEYS);
    expect(report).toMatchObject({ wouldSucceed: 3, needForce: 3 });
  });
});

describe("a deploy preview after retention, replays or erasure", () => {
  it("counts steps with missing records as not evaluated, instead of reporting them as differences", async () => {
    await query(`
      DELETE FROM sagascope.event WHERE subject = 'order-10';
      DELETE FROM sagascope.history WHERE subject = 'order-85' AND revision = 1;
      DELETE FROM sagascope.instance WHERE subject = 'order-88';
      UPDATE sagascope.history SET snapshot = replace(snapshot::text, '2929', '0000')::json WHERE subject = 'order-noted'`);
    const report = await history();
    expect(report.groups).toEqual([]);
    expect(report.notEvaluated).toMatchObject({
      cause_missing: 1,
      history_expired: 1,
      instance_expired: 3,
    });
    expect(report.notEvaluated.history_corrupt).toBeGreaterThan(0);
    expect(report.notCompared.events_expired).toBe(2);
  });

  it("does not mix the steps of a new instance with those of an expired instance that had the same subject", async () => {
    await query("DELETE FROM sagascope.effect WHERE subject = 'order-88'");
    await send("order", "order-88", { total: 20 });
    const engine = await startTestEngine(database, previewProject());
    await settled().finally(() => engine.stop());
    expect(await history()).toMatchObject({ groups: [], notEvaluated: { instance_expired: 3 } });
  });

  it("reproduces the steps of replayed dead letters, edited or not", async () => {
    const { steps } = await history();
    const engine = await startTestEngine(database, previewProject({ isFixed: true }));
    const edits = {
      "broken-plain": undefined,
      "broken-negative": [{ op: "replace", path: "/data/total", value: 99 }],
    } as const;
    for (const [subject, edit] of Object.entries(edits)) {
      const [{ id }] = await query(
        `SELECT id FROM sagascope.dead_letter WHERE subject = '${subject}'`,
      );
      const who = { project: "preview", dryRun: false, reason: "test", actor: "test" };
      await requestCommand(fromPgPool(database.pool), {
        ...who,
        kind: "replay",
        target: { letterId: id },
        edit,
      });
    }
    await settled().finally(() => engine.stop());
    expect(await history({ isFixed: true })).toMatchObject({
      groups: [],
      steps: { reproduced: steps.reproduced + 2 },
    });
  });

  it("counts an open dead letter whose event was already processed as having no effect", async () => {
    await query(
      "UPDATE sagascope.dead_letter SET resolved_at = NULL, resolution = NULL WHERE subject = 'broken-plain'",
    );
    expect(await letters({ isFixed: true }, TEST_SEAL_KEYS)).toMatchObject({
      wouldSucceed: 3,
      withoutEffect: 1,
    });
  });

  it("omits an erased subject, even when results computed before the erasure are saved afterwards", async () => {
    const sql = fromPgPool(database.pool);
    const deploy = previewProject({ factor: 100 });
    const { found } = await previewHistory(await prepare(deploy), {
      periodMs: DAY_MS,
      keepsMembers: true,
    });
    const { id, hash } = await planErasure(sql, { subjects: ["tree-5"], actor: "test" });
    await runErasure(sql, { id, hash, reason: "asked", actor: "test" });
    for (const group of found.filter(({ group }) => group.machineId === "tree"))
      await savePreview(sql, { project: "preview", actor: "test" }, group);
    expect(await query("SELECT subject FROM sagascope.letter_selection_item ORDER BY 1")).toEqual([
      { subject: "tree-6" },
      { subject: "tree-7" },
    ]);
    expect(JSON.stringify(await historyOf(deploy))).not.toContain("tree-5");
  });

  it("evaluates a step whose previous step is older than the previewed period", async () => {
    const { steps } = await history();
    await query(`
      UPDATE sagascope.instance SET started_at = started_at - interval '2 days' WHERE subject = 'trip-none';
      UPDATE sagascope.history SET at = at - interval '2 days' WHERE subject = 'trip-none' AND revision = 1`);
    expect((await history()).steps).toEqual({
      ...steps,
      total: steps.total - 1,
      reproduced: steps.reproduced - 1,
    });
  });
});
