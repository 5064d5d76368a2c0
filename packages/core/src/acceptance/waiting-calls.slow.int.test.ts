import { onTestFinished } from "vitest";
import { createPostgresClient } from "../stores/postgres/client/postgres-client.ts";
import { requestCommand } from "../stores/postgres/operations/request-command.ts";
import { fromPgPool } from "../stores/postgres/sql.ts";
import { createTestDatabase } from "../testing/fixtures/test-database.ts";
import { eventually, startTestEngine } from "../testing/fixtures/test-engine.ts";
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
