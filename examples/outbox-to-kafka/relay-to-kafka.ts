import type pg from "pg";
import type { Logger } from "sagascope/core";
import { createOutboxRelay, type OutboxRelay } from "sagascope/outbox";
import { fromPgPool, outboxWakeUps, postgresOutbox } from "sagascope/postgres";
import { outboxTable } from "./outbox-table.ts";
import { type KafkaProducer, publishToKafka } from "./publish-to-kafka.ts";

/** Relay the table's messages to Kafka as soon as they are committed. Any number of processes may run this relay. */
export function relayToKafka(
  pool: pg.Pool,
  connectionString: string,
  producer: KafkaProducer,
  logger?: Logger,
): OutboxRelay {
  return createOutboxRelay({
    storage: postgresOutbox(fromPgPool(pool), outboxTable),
    publish: publishToKafka(producer),
    wakeUps: outboxWakeUps(outboxTable, { connectionString }),
    ...(logger === undefined ? {} : { logger }),
  });
}
