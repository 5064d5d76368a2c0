import { expect, it, onTestFinished } from "vitest";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { createPostgresClient } from "../../../packages/core/src/stores/postgres/client/postgres-client.ts";
import { requestCommand } from "../../../packages/core/src/stores/postgres/operations/request-command.ts";
import { fromPgPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import { diagnoseSubject } from "../../../packages/core/src/stores/postgres/subjects/diagnose-subject.ts";
import { createTestDatabase } from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  startTestEngine,
} from "../../../packages/core/src/testing/fixtures/postgres/test-engine.ts";
import { waitingCallsContract } from "./waiting-calls.contract.ts";

const LEASE_MS = 300_000;

waitingCallsContract(async (project) => {
  const database = await createTestDatabase();
  const sql = fromPgPool(database.pool);
  const client = createPostgresClient({ databaseUrl: database.url });
  const engine = await startTestEngine(database, project, {
    leaseMs: LEASE_MS,
    timings: { effectLeaseMs: LEASE_MS },
  });
  onTestFinished(async () => {
    await engine.stop(0);
    await client.close();
    await database.drop();
  });
  const select = async (from: string) => (await database.pool.query(`SELECT ${from}`)).rows;
  const until = async (condition: () => Promise<boolean> | boolean) => {
    await eventually("the condition", async () => condition());
  };
  return {
    client,
    until,
    delayUntil: until,
    async operate(subject, action) {
      const request = {
        project: project.name,
        action,
        dryRun: false,
        reason: "test",
        actor: "ada",
      };
      await requestCommand(sql, {
        ...request,
        kind: "instance",
        target: { machineId: "bill", subject },
      });
    },
    listCalls: () => select("ref, status FROM sagascope.effect"),
    listLetterReasons: async () =>
      (await select("reason FROM sagascope.dead_letter")).map(({ reason }) => reason),
    countPermits: async () => (await select("id FROM sagascope.call_permit")).length,
  };
});

it("the diagnosis distinguishes a call that waits for a slot from one that is in flight", async () => {
  const database = await createTestDatabase();
  const order = defineSaga("order")
    .step("charge", { invoke: () => new Promise<null>(() => {}) })
    .machine();
  const project = defineProject({ name: "shop", machines: [order] });
  const engine = await startTestEngine(database, project, { effectConcurrency: 1 });
  const client = createPostgresClient({ databaseUrl: database.url });
  onTestFinished(async () => {
    await engine.stop(0);
    await client.close();
    await database.drop();
  });
  for (const [subject, clause] of [
    ["first", "is in flight"],
    ["second", "is waiting for a worker with a free slot"],
  ] as const) {
    await client.start(order, subject, {});
    const summary = async () =>
      (await diagnoseSubject(fromPgPool(database.pool), subject)).diagnosis?.summary;
    await expect.poll(summary, { timeout: 30_000 }).toContain(`the call to charge ${clause}`);
  }
});
