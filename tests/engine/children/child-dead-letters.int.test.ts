import { expect, it, onTestFinished } from "vitest";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { createPostgresClient } from "../../../packages/core/src/stores/postgres/client/postgres-client.ts";
import { archiveLetters } from "../../../packages/core/src/stores/postgres/dead-letters/archive-letters.ts";
import { purgeLetters } from "../../../packages/core/src/stores/postgres/dead-letters/purge-letters.ts";
import { requestCommand } from "../../../packages/core/src/stores/postgres/operations/request-command.ts";
import { fromPgPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import { createTestDatabase } from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  startTestEngine,
} from "../../../packages/core/src/testing/fixtures/postgres/test-engine.ts";
import { createProviders, refusal } from "../sagas/forward-shop.ts";

it("a cancelled parent compensates once its child's dead-lettered start is resolved, which cannot be archived or purged before", async () => {
  const shop = createProviders();
  let starts = 0;
  // The parent tries the start before it sends it, so only the later evaluations fail.
  const when = (): boolean => {
    starts += 1;
    if (starts > 1) throw refusal;
    return true;
  };
  const shipment = defineSaga("shipment").waitFor("pickup", { event: "PICKED", when }).machine();
  const order = defineSaga("order")
    .step("charge", shop.undoable("charge"))
    .step("ship", { invoke: shipment, input: () => ({}) })
    .machine();
  const database = await createTestDatabase();
  const project = defineProject({
    name: "shop",
    machines: [order, { ...shipment, attemptsMax: 1 }],
  });
  const engine = await startTestEngine(database, project);
  const client = createPostgresClient({ databaseUrl: database.url });
  onTestFinished(async () => {
    await engine.stop(0);
    await client.close();
    await database.drop();
  });
  const letters = async (): Promise<readonly { id: string }[]> =>
    (await database.pool.query("SELECT id FROM sagascope.dead_letter")).rows;

  await client.start("order", "o-1");
  await eventually("the start's dead letter", async () => (await letters()).length === 1);
  const [start] = await letters();
  await client.cancel("order", "o-1");
  await eventually("the cancellation's dead letter", async () => (await letters()).length === 2);
  expect(shop.books()).toEqual(["charge"]);

  const sql = fromPgPool(database.pool);
  const id = start?.id ?? "";
  const by = { actor: "test", reason: "cleanup", dryRun: false };
  const all = { ...by, olderThanMs: 0, unresolved: true };
  expect(await archiveLetters(sql, { ...by, kind: "archive", ids: [id] })).toEqual([]);
  expect(await purgeLetters(sql, { ...by, id, unresolved: true })).toEqual({ letters: 0, kept: 1 });
  await client.start("shipment", "without-parent");
  await eventually("an unrelated dead letter", async () => (await letters()).length === 3);
  await database.pool.query(
    "UPDATE sagascope.dead_letter SET last_seen_at = last_seen_at - interval '1 day'",
  );
  for (const dryRun of [true, false])
    expect(await purgeLetters(sql, { ...all, dryRun })).toEqual({ letters: 1, kept: 2 });

  await requestCommand(sql, {
    project: "shop",
    kind: "resolve",
    target: { letterId: id },
    dryRun: false,
    actor: "test",
    reason: "not needed",
  });

  await eventually("the refund", async () => shop.books().length === 0);
  expect(await purgeLetters(sql, { ...by, id })).toEqual({ letters: 1 });
  expect(await purgeLetters(sql, all)).toMatchObject({ letters: 1 }); // the cancellation, which is still open
});
