import { expect, it, onTestFinished } from "vitest";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { createPostgresClient } from "../../../packages/core/src/stores/postgres/client/postgres-client.ts";
import { requestCommand } from "../../../packages/core/src/stores/postgres/operations/request-command.ts";
import { fromPgPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import { createTestDatabase } from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  startTestEngine,
} from "../../../packages/core/src/testing/fixtures/postgres/test-engine.ts";
import { lostAnswer, refusal } from "../sagas/forward-shop.ts";

it("a replayed compensation runs the code of its instance's version", async () => {
  const refunds: string[] = [];
  const orderOf = (version: string) =>
    defineSaga("order", { version })
      .step("charge", {
        invoke: ({ attempt }) => Promise.reject(attempt === 1 ? lostAnswer : refusal),
        retry: new RetryPolicy({ baseMs: 1 }),
        compensate: async () => refunds.push(version),
      })
      .machine();
  const database = await createTestDatabase();
  const client = createPostgresClient({ databaseUrl: database.url });
  let engine = await startTestEngine(
    database,
    defineProject({ name: "shop", machines: [orderOf("1")] }),
  );
  onTestFinished(async () => {
    await engine.stop(0);
    await client.close();
    await database.drop();
  });
  await client.start("order", "o-1");
  const letter = await eventually(
    "the unknown outcome",
    async () => (await database.pool.query("SELECT id FROM sagascope.dead_letter")).rows[0],
  );
  await engine.stop(0);
  const machines = [{ ...orderOf("2"), previous: [orderOf("1")] }];
  engine = await startTestEngine(database, defineProject({ name: "shop", machines }));

  await requestCommand(fromPgPool(database.pool), {
    project: "shop",
    kind: "replay",
    target: { letterId: letter.id },
    dryRun: false,
    actor: "test",
    reason: "refund",
  });

  await eventually("the refund", async () => refunds.length > 0);
  expect(refunds).toEqual(["1"]);
});
