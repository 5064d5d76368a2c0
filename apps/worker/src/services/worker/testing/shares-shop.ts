import { randomUUID } from "node:crypto";
import { createEnvelope, kafkaBroker } from "@sagascope/core";
import { ConfiguredClient } from "@sagascope/core/internal";
import { loadTestKafka } from "@sagascope/core/internal/testing";
import type { OwnCluster } from "./own-cluster.ts";
import { type SharesBank, startSharesBank } from "./shares-bank.ts";
import { startWorker, type WorkerProcess } from "./start-worker.ts";

const PROJECT = new URL("./shares-project.ts", import.meta.url);
const PARTITIONS = 8;

interface ShopKafka {
  readonly url: string;
  createTopic(name: string, partitions: number): Promise<unknown>;
}

/** `shares-project.ts` with its Kafka topics, its bank and its customers. The caller provides the databases. */
export interface SharesShop {
  readonly bank: SharesBank;
  startWorker(databaseUrl: string, settings: Readonly<Record<string, string>>): WorkerProcess;
  /** Publish an order's start to the topic of all shares. A refused order compensates its reservation and its payment. */
  place(order: string, isRefused: boolean): Promise<void>;
  /** Kill the workers, and disconnect. */
  close(): Promise<void>;
}

/** @param clientFile - the main file of Kafka's client, for the workers to load */
export async function openSharesShop(kafka: ShopKafka, clientFile: string): Promise<SharesShop> {
  const topic = `shop-${randomUUID()}`;
  await Promise.all([topic, `${topic}.bank`].map((name) => kafka.createTopic(name, PARTITIONS)));
  const broker = kafkaBroker({ url: kafka.url, client: loadTestKafka(), timeoutMs: 30_000 });
  const bank = await startSharesBank(broker, topic);
  const workers: WorkerProcess[] = [];
  return {
    bank,
    startWorker(databaseUrl, settings) {
      const variables = {
        ...settings,
        TEST_KAFKA_URL: kafka.url,
        TEST_KAFKA_CLIENT: clientFile,
        TEST_TOPIC: topic,
      };
      const worker = startWorker(databaseUrl, bank.url, PROJECT, variables);
      workers.push(worker);
      return worker;
    },
    place(order, isRefused) {
      const start = { type: "xsm.order.sagascope.start", source: "shop", subject: order };
      return broker.publish(topic, createEnvelope({ ...start, data: { order, isRefused } }));
    },
    async close() {
      await Promise.all(workers.map((worker) => worker.kill()));
      await bank.close();
      await broker.close();
    },
  };
}

export function databaseUrlOn({ url }: OwnCluster, database: string): string {
  return new URL(`/${database}`, url).href;
}

/** Run one statement on a connection of its own, which no stopped server can have broken. */
export async function queryOnce<Row extends object>(
  connectionString: string,
  text: string,
): Promise<Row[]> {
  const client = await new ConfiguredClient({ connectionString }).connect();
  return (await client.query<Row>(text).finally(() => client.end())).rows;
}
