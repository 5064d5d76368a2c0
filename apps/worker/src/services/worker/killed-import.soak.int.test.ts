import { createHash, randomBytes } from "node:crypto";
import {
  findReplayJob,
  freezeSelection,
  generateSealKey,
  startReplayJob,
} from "@sagascope/core/internal";
import { createTestDatabase, eventually } from "@sagascope/core/internal/testing";
import { fromPgPool } from "@sagascope/core/postgres";
import { expect, it, onTestFinished } from "vitest";
import { startRabbitService } from "../../../../../packages/core/src/testing/fixtures/failing-services/rabbitmq-service.ts";
import { TEST_RABBITMQ_URL } from "../../../../../packages/core/src/testing/fixtures/network/test-servers.ts";
import { startWorker } from "./testing/start-worker.ts";

const PROJECT = new URL(
  "../../../../../examples/dead-letter-queue/sagascope.config.ts",
  import.meta.url,
);
const MESSAGES = 10_000;
/** Padding per message body, so that all bodies together exceed the worker's heap. */
const PADDING_BYTES = 8_000;
const HEAP_MB = 128;
/** The import's prefetch, and the bulk replay's concurrency. */
const IN_FLIGHT_MAX = 50;
const REPLAY_KILLS = [0.2, 0.5];
const WAIT_MS = 600_000;

const digest = (body: Buffer) => createHash("sha256").update(body).digest("hex");

it("no message is lost and memory stays bounded when workers are killed while importing and replaying 10,000 dead letters", {
  timeout: 1_200_000,
}, async () => {
  const database = await createTestDatabase();
  onTestFinished(() => database.drop());
  const { channel, origin, dlq, close } = await startRabbitService();
  onTestFinished(close);
  const settings = {
    AMQP_URL: TEST_RABBITMQ_URL,
    BILLING_QUEUE: origin,
    SAGASCOPE_SEAL_KEYS: `k1:${generateSealKey()}`,
    NODE_OPTIONS: `--max-old-space-size=${HEAP_MB}`,
  };
  const workUntil = async (what: string, isReached: () => Promise<boolean>) => {
    const worker = startWorker(database.url, "", PROJECT, settings);
    onTestFinished(() => worker.kill());
    await worker.started;
    const look = () => {
      expect(worker.isRunning(), worker.output()).toBe(true);
      return isReached();
    };
    await eventually(what, look, WAIT_MS);
    await worker.kill();
  };
  const count = async (where = "true"): Promise<number> =>
    (
      await database.pool.query(
        `SELECT count(*)::int AS n FROM sagascope.dead_letter WHERE ${where}`,
      )
    ).rows[0].n;
  const ready = async (queue: string) => (await channel.checkQueue(queue)).messageCount;

  let isFixed = false;
  const handled: string[] = [];
  await channel.consume(origin, (message) => {
    if (message === null) return;
    if (!isFixed) return channel.reject(message, false);
    handled.push(digest(message.content));
    channel.ack(message);
  });
  const sent = new Set<string>();
  for (let orderId = 0; orderId < MESSAGES; orderId += 1) {
    const body = Buffer.from(
      JSON.stringify({ orderId, padding: randomBytes(PADDING_BYTES).toString("hex") }),
    );
    sent.add(digest(body));
    channel.sendToQueue(origin, body, { messageId: String(orderId) });
    if (orderId % 500 === 0) await channel.waitForConfirms();
  }
  await eventually("all to be rejected", async () => (await ready(dlq)) === MESSAGES, WAIT_MS);

  for (const share of [0.1, 0.3, 1]) {
    await workUntil("the import", async () => {
      const [waiting, imported] = [await ready(dlq), await count()];
      expect(MESSAGES - waiting - imported).toBeLessThanOrEqual(IN_FLIGHT_MAX);
      return imported >= MESSAGES * share;
    });
  }
  isFixed = true;
  const sql = fromPgPool(database.pool);
  const { id: selectionId, hash } = await freezeSelection(sql, {
    project: "ops",
    filter: {},
    actor: "test",
  });
  const real = { dryRun: false, reason: "fixed", actor: "test", parallel: IN_FLIGHT_MAX };
  const job = await startReplayJob(sql, { selectionId, hash, ...real, canaryWaitMs: 1_000 });
  for (const share of REPLAY_KILLS)
    await workUntil("the replay", async () => handled.length >= MESSAGES * share);
  await workUntil("the job to end", async () => (await findReplayJob(sql, job))?.state === "done");
  await eventually("every message", async () => new Set(handled).size >= MESSAGES);

  expect(new Set(handled)).toEqual(sent);
  expect(handled.length - MESSAGES).toBeLessThanOrEqual(REPLAY_KILLS.length * IN_FLIGHT_MAX);
  expect([await count(), await count("resolution = 'replayed' AND occurrences = 1")]).toEqual([
    MESSAGES,
    MESSAGES,
  ]);
  expect(await ready(dlq)).toBe(0);
});
