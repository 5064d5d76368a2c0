import { randomUUID } from "node:crypto";
import { createEnvelope, rabbitMqBroker, redisStreamsBroker } from "@sagascope/core";
import { createTestDatabase, eventually } from "@sagascope/core/internal/testing";
import { describe, it, type TestContext } from "vitest";
import {
  startWorker,
  type WorkerProcess,
} from "../../apps/worker/src/services/worker/testing/start-worker.ts";
import {
  isServerMissing,
  TEST_RABBITMQ_URL,
  TEST_REDIS_URL,
} from "../../packages/core/src/testing/fixtures/network/test-servers.ts";
import { skipReason } from "../../packages/core/src/testing/fixtures/skip-reason.ts";
import { SETTINGS } from "../compatibility/released-database.ts";

const PROJECT = new URL("./backlog-project.ts", import.meta.url);
const WAIT_MS = 120_000;
const DEADLINE_MS = 20_000;
const SCANS = 10;
const ordersOf = (name: string, length: number): string[] =>
  Array.from({ length }, (_, at) => `${name}-${at}`);
const PUNCTUAL = ordersOf("punctual", 100);
const LOST = ordersOf("lost", 5);

/** Kill both workers, deliver the punctual orders meanwhile, and wait until every deadline has passed. */
async function afterOutage({ expect, onTestFinished }: TestContext, url: string) {
  const database = await createTestDatabase();
  const from = `parcels-${randomUUID().slice(0, 8)}`;
  const broker = (url.startsWith("amqp") ? rabbitMqBroker : redisStreamsBroker)({ url, shards: 2 });
  const settings = {
    ...SETTINGS,
    TEST_BACKLOG: JSON.stringify({ url, from, deadlineMs: DEADLINE_MS }),
  };
  const workers: WorkerProcess[] = [];
  const killAll = () => Promise.all(workers.map((worker) => worker.kill()));
  onTestFinished(async () => {
    await Promise.all([killAll(), broker.close()]);
    await database.drop();
  });
  const addWorker = (): WorkerProcess => {
    const worker = startWorker(database.url, "", PROJECT, settings);
    workers.push(worker);
    return worker;
  };
  const count = async (what: string): Promise<number> =>
    (await database.pool.query(`SELECT FROM sagascope.${what}`)).rowCount ?? 0;
  const until = (what: string, holds: (count: number) => boolean) =>
    eventually(what, async () => holds(await count(what)), WAIT_MS);
  const send = (type: string, subjects: readonly string[]) =>
    Promise.all(
      subjects.map((subject) =>
        broker.publish(from, createEnvelope({ type, subject, source: "/shop", data: {} })),
      ),
    );

  await Promise.all([addWorker().started, addWorker().started]);
  await send("placed", [...PUNCTUAL, ...LOST]);
  await until("timer", (timers) => timers === PUNCTUAL.length + LOST.length);
  await killAll();
  for (let scan = 0; scan < SCANS; scan += 1) await send("scanned", PUNCTUAL);
  await send("delivered", PUNCTUAL);
  expect(await count("timer WHERE due_at < now()"), "the deliveries were punctual").toBe(0);
  await until("timer WHERE due_at > now()", (timers) => timers === 0);
  return { addWorker, count, until };
}

const isMissing =
  (await isServerMissing(TEST_RABBITMQ_URL)) || (await isServerMissing(TEST_REDIS_URL));

describe.skipIf(isMissing)(
  `an outage with a broker's backlog${skipReason(isMissing, "RabbitMQ and Redis")}`,
  { timeout: 600_000, concurrent: true },
  () => {
    it.for([
      ["RabbitMQ", TEST_RABBITMQ_URL],
      ["Redis", TEST_REDIS_URL],
    ] as const)(
      "times out no punctual order on %s, although a worker is killed while it reads the backlog",
      async ([, url], context) => {
        const { addWorker, count, until } = await afterOutage(context, url);
        const doomed = addWorker();
        await until("event WHERE type = 'scanned'", (scans) => scans > 0);
        await doomed.kill();
        addWorker();
        addWorker();
        await until("instance WHERE status = 'active'", (active) => active === 0);
        context.expect(await count("instance WHERE states = '{delivered}'")).toBe(PUNCTUAL.length);
        context.expect(await count("instance WHERE states = '{late}'")).toBe(LOST.length);
        context.expect(await count("dead_letter")).toBe(0);
      },
    );
  },
);
