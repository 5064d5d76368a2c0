// Usage: DATABASE_URL=postgresql://… KAFKA_BROKERS=host:9092 npx tsx main.ts

import pg from "pg";
import { jsonLogger } from "sagascope/core";
import { stopOnSignals } from "sagascope/outbox";
import { outboxTableSql } from "sagascope/postgres";
import { outboxTable } from "./outbox-table.ts";
import type { KafkaProducer } from "./publish-to-kafka.ts";
import { relayToKafka } from "./relay-to-kafka.ts";

/**
 * The part of the Kafka client that is used here. The client is a native module, so it is not installed with this
 * example.
 */
interface KafkaClient {
  readonly KafkaJS: {
    readonly Kafka: new (
      settings: object,
    ) => {
      producer(
        settings: object,
      ): KafkaProducer & { connect(): Promise<void>; disconnect(): Promise<void> };
    };
  };
}

const { DATABASE_URL = "", KAFKA_BROKERS = "127.0.0.1:9092" } = process.env;
const CLIENT: string = "@confluentinc/kafka-javascript"; // in a variable, so that this file compiles without the package
const { default: client } = (await import(CLIENT)) as { default: KafkaClient };

const pool = new pg.Pool({ connectionString: DATABASE_URL });
// Without these listeners, losing an idle or checked-out connection would crash the process. With them, the next query
// reports the error.
pool.on("error", () => undefined);
pool.on("connect", (connection) => connection.on("error", () => undefined));
const { rows } = await pool.query("SELECT to_regclass('message') IS NULL AS missing");
if (rows[0].missing) await pool.query(outboxTableSql(outboxTable)); // in your application, do this in a migration

const kafka = new client.KafkaJS.Kafka({ kafkaJS: { brokers: KAFKA_BROKERS.split(",") } });
const producer = kafka.producer({ kafkaJS: { acks: -1, idempotent: true } });
await producer.connect();

const logger = jsonLogger((line) => process.stderr.write(`${line}\n`), { level: "info" });
const relay = relayToKafka(pool, DATABASE_URL, producer, logger);
stopOnSignals(process, {
  async stop(deadlineMs) {
    await relay.stop(deadlineMs);
    await producer.disconnect();
    await pool.end();
  },
});
relay.start();
process.stderr.write("relaying\n");
