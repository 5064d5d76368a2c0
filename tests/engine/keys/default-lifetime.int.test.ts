import { once } from "node:events";
import { expect, it, onTestFinished } from "vitest";
import type { ServiceCall } from "../../../packages/core/src/charts/logic.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { requestCommand } from "../../../packages/core/src/stores/postgres/operations/request-command.ts";
import { fromPgPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import { diagnoseSubject } from "../../../packages/core/src/stores/postgres/subjects/diagnose-subject.ts";
import { createTestDatabase } from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  publish,
  startTestEngine,
} from "../../../packages/core/src/testing/fixtures/postgres/test-engine.ts";

it("on PostgreSQL, a machine's call that a shutdown interrupted days ago is sent again only with an answer", async () => {
  let charges = 0;
  async function charge({ signal }: ServiceCall): Promise<void> {
    charges += 1;
    if (charges > 1) return;
    await once(signal, "abort");
    throw signal.reason;
  }
  const chart = {
    id: "order",
    initial: "open",
    states: {
      open: { on: { PAY: "paying" } },
      paying: { invoke: { src: "charge", onDone: "paid", onError: "declined" } },
      paid: { type: "final" },
      declined: { type: "final" },
    },
  };
  const project = defineProject({
    name: "shop",
    machines: [{ chart, logic: { services: { charge } } }],
    routes: [{ topic: "commands", type: "PAY", machine: "order" }],
  });
  const database = await createTestDatabase();
  const { pool } = database;
  let engine = await startTestEngine(database, project);
  onTestFinished(() => engine.stop().then(() => database.drop()));
  await publish(pool, "commands", "PAY", "o-1");
  await eventually("the charge", async () => charges === 1);
  await engine.stop(0);
  await pool.query("UPDATE sagascope.effect SET first_started_at = now() - interval '3 days'");
  engine = await startTestEngine(database, project);

  const sql = fromPgPool(pool);
  const actions = await eventually("the advice", async () => {
    const { diagnosis } = await diagnoseSubject(sql, "o-1");
    const [cause] = diagnosis?.causes ?? [];
    return cause?.problem.kind === "stopped" && cause.actions;
  });
  expect(charges).toBe(1);
  expect(actions).toMatchObject([{ kind: "resume", isKeyExpired: true }, { kind: "skip" }]);
  const by = { project: "shop", actor: "ada", reason: "the bank has no record", dryRun: false };
  for (const { request } of actions.slice(0, 1)) await requestCommand(sql, { ...request, ...by });
  await eventually("the payment", async () => {
    return (
      (await pool.query("SELECT FROM sagascope.instance WHERE states = '{paid}'")).rowCount === 1
    );
  });
  expect(charges).toBe(2);
});
