import { expect, it, onTestFinished } from "vitest";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { requestCommand } from "../../../packages/core/src/stores/postgres/operations/request-command.ts";
import { fromPgPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import { createTestDatabase } from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  publish,
  startTestEngine,
} from "../../../packages/core/src/testing/fixtures/postgres/test-engine.ts";

it("on PostgreSQL, a restart reuses an item's key, and the replay of the last item publishes .compensated", async () => {
  const held = new Set<string>();
  const errors = [new Error("garbled"), undefined, new TypeError("a bug")];
  const saga = sagaBuilder("payroll", {
    unrecognizedErrors: "assume-no-effect",
    startEvent: "START",
  }).forEach("pay", {
    items: () => [1, 2].map((payee) => ({ payee, changing: errors.length })),
    async invoke({ idempotencyKey }) {
      held.add(idempotencyKey);
      const error = errors.shift();
      if (error !== undefined) throw error;
    },
    compensate: async ({ stepIdempotencyKey = "" }) => held.delete(stepIdempotencyKey),
  });
  const database = await createTestDatabase();
  const engine = await startTestEngine(
    database,
    defineProject({ name: "shop", machines: [saga.machine()] }),
  );
  onTestFinished(() => engine.stop().then(() => database.drop()));
  const count = async (type: string) =>
    (await database.pool.query("SELECT FROM sagascope.event WHERE type = $1", [type])).rowCount;
  const published = (type: string, times: number) =>
    eventually(type, async () => (await count(type)) === times);
  const sql = fromPgPool(database.pool);
  const command = { project: "shop", actor: "test", reason: "fixed", dryRun: false };

  await publish(database.pool, "shop.commands", "xsm.payroll.START", "p-1");
  await published("xsm.payroll.transition.failed", 1);
  const before = (await count("payroll.pay.compensated")) ?? 0;
  const target = { machineId: "payroll", subject: "p-1" };
  await requestCommand(sql, { ...command, kind: "instance", target, action: { kind: "restart" } });
  await published("xsm.payroll.transition.failed", 2);
  expect([held.size, await count("payroll.pay.compensated")]).toEqual([1, before]);

  const { rows } = await database.pool.query("SELECT id FROM sagascope.dead_letter");
  await requestCommand(sql, { ...command, kind: "replay", target: { letterId: rows[0].id } });
  await published("payroll.pay.compensated", before + 1);
  expect(held.size).toBe(0);
});
