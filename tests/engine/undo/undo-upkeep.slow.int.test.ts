// The parts of an undo that only the PostgreSQL stores have: transactions, retention, erasure, the deploy check and the counters.

import { afterAll, beforeAll, expect, it } from "vitest";
import { DAY_MS } from "../../../packages/core/src/kernel/time-units.ts";
import { checkDeploy } from "../../../packages/core/src/operations/deploy/check-deploy.ts";
import { preparePreview } from "../../../packages/core/src/operations/preview/prepare-preview.ts";
import { previewHistory } from "../../../packages/core/src/operations/preview/preview-history.ts";
import { RETAINED } from "../../../packages/core/src/ports/retention.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { readTotals } from "../../../packages/core/src/stores/postgres/counts/read-counts.ts";
import { planErasure } from "../../../packages/core/src/stores/postgres/erasure/plan-erasure.ts";
import { runErasure } from "../../../packages/core/src/stores/postgres/erasure/run-erasure.ts";
import { postgresPreviewSource } from "../../../packages/core/src/stores/postgres/preview/postgres-preview-source.ts";
import { listVersionsToCompensate } from "../../../packages/core/src/stores/postgres/projects/list-versions-in-use.ts";
import { purge } from "../../../packages/core/src/stores/postgres/retention/purge.ts";
import { fromPgPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import { tablesMentioning } from "../../../packages/core/src/testing/fixtures/postgres/tables-mentioning.ts";
import { openOnPostgres } from "../events/postgres-installation.ts";
import type { PostgresBackend } from "../simulation/postgres-backend.ts";
import { type Agency, createSuppliers, openAgency } from "./agency.ts";

let installation: Awaited<ReturnType<typeof openOnPostgres>>;
let agency: Agency;
beforeAll(async () => {
  installation = await openOnPostgres();
  agency = await openAgency(installation);
});
afterAll(() => installation.close());
const pool = () => (installation.backend as PostgresBackend).pool;

it("an undo in a transaction applies only if that commits, and its saga is counted once and as no failure", async () => {
  const { calls, undoable } = createSuppliers();
  const saga = defineSaga("counted").step("charge", undoable("charge")).machine();
  const trip = await agency.book(saga);
  const transaction = await pool().connect();
  for (const [end, status] of [
    ["ROLLBACK", "completed"],
    ["COMMIT", "cancelled"],
  ]) {
    await transaction.query("BEGIN");
    expect(await trip.undo({ transaction })).toBe("pending");
    await transaction.query(String(end));
    await agency.pass();
    expect(await trip.status()).toBe(status);
  }
  transaction.release();
  expect(calls).toEqual(["charge", "undo charge"]);
  expect(await readTotals(fromPgPool(pool()))).toMatchObject([
    { started: 1, completed: 1, undone: 1, cancelled: 0, compensated: 0, failed: 0 },
  ]);
  expect((await pool().query("SELECT FROM sagascope.saga_failure")).rows).toEqual([]);
  const project = defineProject({ name: "shop", machines: [saga] });
  const preview = await preparePreview(project, postgresPreviewSource(fromPgPool(pool()), "shop"));
  const { report } = await previewHistory(preview, { periodMs: 3_650 * DAY_MS });
  expect(report).toMatchObject({ groups: [], steps: { notEvaluated: 0 } });
});

it("within a declared window, retention keeps a saga and its children, and a deploy needs their code", async () => {
  const { calls, undoable } = createSuppliers();
  const sql = fromPgPool(pool());
  const room = defineSaga("room").step("room", undoable("room")).machine();
  const stay = (name: string, undoWithinMs?: number) =>
    defineSaga(name, { undoWithinMs })
      .step("stay", { invoke: room, input: () => ({}) } as never)
      .machine();
  const machines = [stay("brief"), stay("lapsed", 90 * DAY_MS), stay("kept", 90 * DAY_MS), room];
  for (const first of [0, 1]) await agency.book(...machines.slice(first));
  const trip = await agency.book(...machines.slice(2));
  const policy = { instances: DAY_MS, history: DAY_MS, events: DAY_MS };
  const remaining = async () => {
    await purge(sql, policy);
    const { rows } = await pool().query("SELECT machine_id FROM sagascope.instance ORDER BY 1");
    return rows.map((row) => row.machine_id);
  };
  const unprotected = async () =>
    checkDeploy(
      defineProject({ name: "shop", machines: [stay("other"), room] }),
      await listVersionsToCompensate(sql, "shop"),
    ).map(({ machineId, instances, problem }) => [machineId, instances, problem !== undefined]);

  await agency.pass(89 * DAY_MS);
  expect(await remaining()).toEqual(["kept", "lapsed", "room", "room"]);
  expect(await unprotected()).toEqual([
    ["kept", 1, true],
    ["lapsed", 1, true],
    ["room", 2, false],
  ]);
  expect(await trip.undo()).toBe("taken");
  expect([calls.at(-1), await trip.status()]).toEqual(["undo room", "cancelled"]);
  await agency.pass(2 * DAY_MS);
  expect(await unprotected()).toEqual([]);
  expect(await remaining()).toEqual([]);
});

it("a record by hand outlasts every purge while its saga exists, and an erasure removes its reason", async () => {
  const { calls, undoable } = createSuppliers();
  const sql = fromPgPool(pool());
  const saga = defineSaga("refunded", { undoWithinMs: 90 * DAY_MS })
    .step("hotel", undoable("hotel"))
    .step("charge", undoable("charge"))
    .machine();
  const trip = await agency.book(saga);
  const reason = "paid back to Grace Hopper at the desk";
  await installation.backend.request({
    ...{ project: "shop", actor: "operator", reason, dryRun: false, kind: "instance" },
    target: { machineId: trip.id, subject: trip.id },
    action: { kind: "record", entry: "charge", answer: "undone" },
  });
  await agency.pass();
  expect(await tablesMentioning(pool(), reason)).toContain("operator_command");

  await agency.pass(60 * DAY_MS);
  await installation.backend.purgeLetters();
  await purge(sql, Object.fromEntries(RETAINED.map((what) => [what, DAY_MS])));
  expect(await tablesMentioning(pool(), reason)).not.toContain("operator_command");
  expect((await trip.get())?.ledger?.[1]).toMatchObject({ answer: "undone", recorded: { reason } });
  expect(await trip.undo()).toBe("taken");
  expect(calls).toEqual(["hotel", "charge", "undo hotel"]);

  const { id, hash } = await planErasure(sql, { subjects: [trip.id], actor: "operator" });
  await runErasure(sql, { id, hash, actor: "operator", reason: "the customer asked" });
  expect(await tablesMentioning(pool(), reason)).toEqual([]);
});
