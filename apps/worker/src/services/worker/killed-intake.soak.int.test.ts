import { natsBroker, rabbitMqBroker } from "@sagascope/core";
import {
  createTestDatabase,
  eventually,
  sized,
  skipReason,
  startFaultProxy,
} from "@sagascope/core/internal/testing";
import { it } from "vitest";
import { removeBrokerTopic } from "../../../../../bench/brokering/remove-broker-topic.ts";
import {
  envelopeOf,
  newTopic,
} from "../../../../../packages/core/src/testing/contracts/brokers/contract-bench.ts";
import {
  isServerMissing,
  TEST_NATS_URL,
  TEST_RABBITMQ_URL,
} from "../../../../../packages/core/src/testing/fixtures/network/test-servers.ts";
import { startWorker, type WorkerProcess } from "./testing/start-worker.ts";

const PROJECT = new URL("./testing/intake-project.ts", import.meta.url);
const SHARDS = 2;
const SUBJECTS = Array.from({ length: 8 }, (_, s) => `order-${s}`);
/** Messages per subject and fault: several batches for each shard. */
const EACH = 30;
const BROKERS = [
  {
    name: "NATS",
    url: TEST_NATS_URL,
    open: natsBroker,
    settings: { leaseMs: 1_500, timeoutMs: 2_000, connection: { ignoreClusterUpdates: true } },
  },
  { name: "RabbitMQ", url: TEST_RABBITMQ_URL, open: rabbitMqBroker, settings: { prefetch: 32 } },
];
const FIRST_COPIES = `
  SELECT subject, (envelope -> 'data' ->> 'n')::int AS n FROM sagascope.event
  WHERE topic = 'in' GROUP BY 1, 2 ORDER BY min(seq)`;
const BLOCKED_WRITES = `
  FROM pg_locks JOIN pg_database ON oid = database AND datname = current_database()
  WHERE relation = 'sagascope.event'::regclass AND mode = 'RowExclusiveLock' AND NOT granted`;

for (const { name, url, open, settings } of BROKERS) {
  const isMissing = await isServerMissing(url);

  it.skipIf(isMissing).concurrent(
    `competing workers store all batches from ${name} in order per subject, through kills and cut connections${skipReason(isMissing, name)} [ORD-03]`,
    { timeout: sized(180_000, 900_000) },
    async ({ expect, onTestFinished }) => {
      const database = await createTestDatabase();
      const { pool } = database;
      const proxied = new URL(url);
      const proxy = await startFaultProxy({ host: proxied.hostname, port: Number(proxied.port) });
      proxied.host = `127.0.0.1:${proxy.port}`;
      const topic = newTopic();
      const publisher = open({ ...settings, url, shards: SHARDS, timeoutMs: 30_000 });
      const lock = await pool.connect();
      const workers: WorkerProcess[] = [];
      const killWorkers = () => Promise.all(workers.splice(0).map((worker) => worker.kill()));
      onTestFinished(async () => {
        lock.release(true);
        await Promise.all([killWorkers(), publisher.close(), proxy.close()]);
        await Promise.all([database.drop(), removeBrokerTopic(url, topic, SHARDS)]);
      });
      const variables = {
        TEST_TOPIC: topic,
        TEST_BROKER: JSON.stringify({ ...settings, url: proxied.href, shards: SHARDS }),
      };
      const addWorkers = (): void => {
        while (workers.length < 2) workers.push(startWorker(database.url, "", PROJECT, variables));
      };
      const startWorkers = async (): Promise<void> => {
        addWorkers();
        await Promise.all(workers.map(({ started }) => started));
      };
      const stored = async () =>
        (await pool.query<{ subject: string; n: number }>(FIRST_COPIES)).rows;

      let sent = 0;
      /** Inject a fault while a worker holds messages that it has not stored, and cut the connections during recovery. */
      const survive = async (fault: () => unknown): Promise<void> => {
        const before = sent * SUBJECTS.length;
        await lock.query("BEGIN; LOCK sagascope.event IN SHARE MODE");
        for (const end = sent + EACH; sent < end; sent += 1)
          await Promise.all(
            SUBJECTS.map((subject) => publisher.publish(topic, envelopeOf(subject, sent))),
          );
        await eventually(
          "a blocked write",
          async () => (await pool.query(`SELECT ${BLOCKED_WRITES}`)).rowCount !== 0,
        );
        await fault();
        await pool.query(`SELECT pg_terminate_backend(pid) ${BLOCKED_WRITES}`);
        await lock.query("COMMIT");
        addWorkers();
        await Promise.race(workers.map(({ started }) => started));
        await eventually(
          "progress",
          async () => (await stored()).length > before + 2 * SUBJECTS.length,
        );
        proxy.cut();
        await startWorkers();
        await eventually(
          "every message",
          async () => (await stored()).length === sent * SUBJECTS.length,
        );
      };

      await publisher.createTopics([topic]);
      await startWorkers();
      for (let round = 0; round < sized(1, 8); round += 1) {
        await survive(proxy.cut);
        await survive(killWorkers);
      }

      const events = await stored();
      for (const subject of SUBJECTS) {
        const numbers = events.filter((event) => event.subject === subject).map(({ n }) => n);
        expect(numbers).toEqual(Array.from({ length: sent }, (_, n) => n));
      }
    },
  );
}
