import { expect, it, onTestFinished } from "vitest";
import { createEnvelope } from "../../envelope/create-envelope.ts";
import { createFeedRunner } from "../../feeds/feed-runner.ts";
import { silentLogger } from "../../kernel/logger.ts";
import { NonRetryableError } from "../../kernel/retry-errors.ts";
import { defineProject } from "../../projects/define-project.ts";
import type { FeedRecord } from "../../projects/feed.ts";
import { defineSaga } from "../../sagas/define-saga.ts";
import { createPostgresClient } from "../../stores/postgres/client/postgres-client.ts";
import { publishEvents } from "../../stores/postgres/outbox/publish-events.ts";
import { registerProject } from "../../stores/postgres/projects/register-project.ts";
import { groupFailures } from "../../stores/postgres/saga-failures/group-failures.ts";
import { listFailureGroups } from "../../stores/postgres/saga-failures/list-failure-groups.ts";
import { indexFields } from "../../stores/postgres/search/index-fields.ts";
import { fromPgPool, type Sql, type SqlPool } from "../../stores/postgres/sql.ts";
import { createTestDatabase } from "../../testing/fixtures/postgres/test-database.ts";
import { eventually, startTestEngine } from "../../testing/fixtures/postgres/test-engine.ts";
import { feedProject } from "../../testing/fixtures/stores/feed-contract-stores.ts";
import { promptFeedStores } from "../../testing/fixtures/stores/prompt-feed-stores.ts";

it("a feed ends its batches at the byte budget, skips nothing, and returns to full batches", async () => {
  const database = await createTestDatabase();
  onTestFinished(() => database.drop());
  const sql = fromPgPool(database.pool);
  const batches: string[][] = [];
  const sink = async (batch: readonly FeedRecord[]) =>
    void batches.push(batch.map(({ envelope }) => JSON.parse(envelope).id));
  const project = feedProject({ name: "all", startAt: "earliest", batchSize: 4, sink });
  await registerProject(sql, project);
  const envelopes = [0, 10, 10, 10, 50, 0, 0, 0, 0, 0, 0].map((kilobytes, n) =>
    createEnvelope({
      id: String(n),
      type: "t",
      source: "/s",
      subject: "a",
      data: { text: "€".padEnd(kilobytes * 1_000) },
    }),
  );
  await publishEvents(sql, { topic: "events", envelopes, direction: "received" });
  const stores = promptFeedStores(sql, {
    project: project.name,
    workerId: "w",
    workerLeaseMs: 60_000,
  });
  const runner = createFeedRunner({
    project,
    stores,
    keys: undefined,
    logger: silentLogger,
    bytesMax: 25_000,
  });

  await eventually("all events", async () => {
    await runner.runOnce();
    return batches.flat().length >= envelopes.length;
  });

  expect(batches.map(String)).toEqual(["0,1,2", "3", "4", "5,6", "7,8,9,10"]);
});

it("upkeep reads large snapshots one at a time, and still indexes and groups all of them", async () => {
  const parcel = defineSaga("parcel")
    .step("print", { invoke: () => Promise.reject(new NonRetryableError("out of paper")) })
    .machine();
  const order = defineSaga("order")
    .step("ship", { invoke: parcel, input: () => ({}) })
    .machine();
  const machines = [parcel, { ...order, searchable: ["input.buyer"] }];
  const database = await createTestDatabase();
  const engine = await startTestEngine(database, defineProject({ name: "shop", machines }));
  const client = createPostgresClient({ databaseUrl: database.url });
  onTestFinished(async () => {
    await engine.stop(0);
    await client.close();
    await database.drop();
  });
  const rows = async (text: string) => (await database.pool.query(text)).rows;
  const buyers = ["ann", "bob", "eva"];
  for (const buyer of buyers)
    await client.start("order", buyer, { buyer, text: "€".padEnd(50_000) });
  await eventually(
    "all sagas to fail",
    async () =>
      (await rows("SELECT FROM sagascope.instance WHERE states = '{failed}'")).length === 6,
  );
  await engine.stop(5_000);
  // Undo the engine's own upkeep. The small children fail last, so that one batch of them leads to all large parents.
  await rows(`
    UPDATE sagascope.instance SET revision = revision + 1;
    UPDATE sagascope.saga_failure SET fingerprint = NULL, failed_at = now() - (machine_id = 'order')::int * interval '1 s';
    DELETE FROM sagascope.instance_field;
    UPDATE sagascope.searchable_field SET declared_at = '-infinity', backfill_from = ''`);
  let largeRowsMax = 0;
  const watched = <Session extends Sql>(session: Session): Session => ({
    ...session,
    async query(operation, text, values) {
      const found = await session.query(operation, text, values);
      largeRowsMax = Math.max(
        largeRowsMax,
        found.filter((row) => JSON.stringify(row).length > 50_000).length,
      );
      return found;
    },
  });
  const pool = fromPgPool(database.pool);
  const sql: SqlPool = {
    ...watched(pool),
    transaction: (name, run) => pool.transaction(name, (tx) => run(watched(tx))),
  };

  while (await indexFields(sql, "shop", 40_000));
  while (await groupFailures(sql, 40_000));

  expect(largeRowsMax).toBe(1);
  expect(await rows("SELECT DISTINCT value FROM sagascope.instance_field ORDER BY 1")).toEqual(
    buyers.map((value) => ({ value })),
  );
  expect(await listFailureGroups(pool)).toMatchObject({
    ungrouped: 0,
    groups: [{ count: 3, machineId: "order", step: "print" }],
  });
});
