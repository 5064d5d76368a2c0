import { describe, expect, it, onTestFinished } from "vitest";
import { planErasure } from "../../../packages/core/src/stores/postgres/erasure/plan-erasure.ts";
import { runErasure } from "../../../packages/core/src/stores/postgres/erasure/run-erasure.ts";
import { readIncidents } from "../../../packages/core/src/stores/postgres/incidents/read-incidents.ts";
import { countStatuses } from "../../../packages/core/src/stores/postgres/instances/count-statuses.ts";
import { listInstances } from "../../../packages/core/src/stores/postgres/instances/list-instances.ts";
import { freezeSelection } from "../../../packages/core/src/stores/postgres/replay-jobs/freeze-selection.ts";
import { startReplayJob } from "../../../packages/core/src/stores/postgres/replay-jobs/start-job.ts";
import { fromPgPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import { openPostgresBackend, type PostgresBackend } from "../simulation/postgres-backend.ts";
import { missedEventsContract, payLate } from "./missed-events.contract.ts";
import { BY, createProvider, orderOf, startOrder } from "./payment-shop.ts";

async function open(): Promise<PostgresBackend> {
  const backend = await openPostgresBackend();
  onTestFinished(backend.close);
  return backend;
}

describe("an event that a wait has missed, on PostgreSQL", () => missedEventsContract(open));

it("late payments are one incident, and a bulk replay refunds each once", async () => {
  const backend = await open();
  const sql = fromPgPool(backend.pool);
  const { provider, ...shop } = await payLate(backend);
  await shop.pay("p-2");
  await shop.pay("p-2", "sent again");
  const { incidents } = await readIncidents(sql, undefined, backend.clock.now(), (_name, run) =>
    run(),
  );
  expect(incidents).toMatchObject([{ parts: [{ hasSucceeded: true, work: { name: "payment" } }] }]);

  const filter = { reason: "unknown_outcome" };
  const { id, hash } = await freezeSelection(sql, { ...BY, purpose: "replay", filter });
  await startReplayJob(sql, { ...BY, selectionId: id, hash, dryRun: false });
  for (let minute = 0; minute < 5; minute += 1) await shop.pass(60_000);
  expect([provider.refunded(), await shop.letters()]).toEqual([
    ["p-1", "p-2"],
    ["unknown_outcome"],
  ]);
});

it("a failed order with a second payment is listed, counted and diagnosed as owing a refund", async () => {
  const backend = await open();
  const sql = fromPgPool(backend.pool);
  const provider = createProvider();
  provider.faults.set("ship", "refused");
  const shop = await startOrder(backend, orderOf(provider));
  await shop.pay("p-1");
  await shop.pay("p-2");
  expect(await listInstances(sql, { is: "needs_decision", limit: 5 })).toHaveLength(1);
  expect(await countStatuses(sql)).toMatchObject([{ status: "needs_decision", count: 1 }]);
  expect((await backend.diagnose("o-1")).diagnosis?.lead).toContain("was not compensated");
});

it("an erasure deletes a late payment's dead letter and refund", async () => {
  const backend = await open();
  const sql = fromPgPool(backend.pool);
  const shop = await payLate(backend);
  const plan = () => planErasure(sql, { subjects: ["o-1"], actor: "dpo" }, undefined);
  await shop.onLetter("replay");
  await runErasure(sql, { ...(await plan()), actor: "dpo", reason: "requested" }, undefined);
  for (const table of ["dead_letter", "effect", "event", "instance"])
    expect((await backend.pool.query(`SELECT FROM sagascope.${table}`)).rowCount, table).toBe(0);
});
