import type { Broker } from "../brokers/broker.ts";
import type { Arrival, BrokerDriver } from "../brokers/broker-driver.ts";
import type { BrokerOptions } from "../brokers/broker-options.ts";
import { checkWhole } from "../brokers/check-broker-options.ts";
import { createBroker } from "../brokers/create-broker.ts";
import { createPullSource } from "../brokers/pull-source.ts";
import type { Message } from "../envelope/messages/message.ts";
import { newId } from "../kernel/ids.ts";
import { RowUnreadableError } from "./errors.ts";
import { messageIdOf } from "./message-id.ts";
import type { ClaimedRow, OutboxStorage } from "./outbox-storage.ts";
import { errorText } from "./work/error-text.ts";

/** Options of {@link outboxBroker}. */
export interface OutboxBrokerOptions extends BrokerOptions {
  /** The outbox table's storage, such as that of `postgresOutbox`. */
  readonly storage: OutboxStorage;
  /** Write a message to the table in its own transaction, for example with `publishMessages`. */
  readonly publish: (
    message: Pick<Message, "topic" | "key" | "payload" | "headers">,
  ) => Promise<unknown>;
  /**
   * Lease duration in milliseconds, after which an unresponsive consumer's messages are redelivered; default 30,000.
   */
  readonly leaseMs?: number;
  /** Polling interval; default 100. */
  readonly pollMs?: number;
}

const LEASE_MS = 30_000;
const POLL_MS = 100;
/** The owner name on this broker's claims. It is only for display; claims are distinguished by their tokens. */
const OWNER = "broker";

/**
 * A broker backed by an outbox table, for applications that need no separate broker, and for tests. Strictly ordered claims
 * keep each subject with one consumer at a time.
 *
 * @throws {InvalidConfigError} if a setting is invalid
 */
export function outboxBroker(options: OutboxBrokerOptions): Broker {
  const { storage, publish, leaseMs = LEASE_MS, pollMs = POLL_MS } = options;
  checkWhole("leaseMs", leaseMs, 100, 3_600_000);
  checkWhole("pollMs", pollMs, 1, 60_000);
  const driver: BrokerDriver = {
    name: "outbox",
    capabilities: { delaysAlone: true, countsRedeliveries: true, survivesRestart: true },
    async publish({ topic, subject, body, contentType }) {
      const headers = { "content-type": contentType };
      await publish({ topic, key: subject, payload: body, headers });
    },
    open(topic, inflow) {
      const owner = `${OWNER}:${newId()}`;
      const claims = new Map<Arrival, ClaimedRow>();
      const defects = inflow.apart();
      /** A row without a readable payload cannot be passed to `onUndecodable`, so it stays in the table's dead letters. */
      const deadLetter = async (receipt: ClaimedRow, defect: string): Promise<void> => {
        const error = new RowUnreadableError(defect);
        const letter = {
          receipt,
          reason: "corrupt",
          error: errorText(error),
          counts: false,
          isResolved: false,
        } as const;
        defects.failed(error);
        await storage.deadLetter([letter]).then(defects.worked, defects.failed);
      };
      return createPullSource(inflow, {
        leaseMs,
        idleMs: pollMs,
        async pull(limit) {
          const request = { owner, limit, leaseMs, order: "strict", topics: [topic] } as const;
          const rows = await storage.claim(request);
          for (const row of rows) if (row.defect !== undefined) await deadLetter(row, row.defect);
          const readable = rows.filter(({ defect }) => defect === undefined);
          return readable.map((row) => toArrival(storage, claims, row));
        },
        async renew(arrivals) {
          const rows = arrivals.flatMap((arrival) => claims.get(arrival) ?? []);
          const kept = new Set((await storage.renew(rows, leaseMs)).map(({ id }) => id));
          const lost = arrivals.filter((arrival) => {
            const row = claims.get(arrival);
            return row !== undefined && !kept.has(row.id);
          });
          for (const arrival of lost) claims.delete(arrival);
          if (lost.length > 0) inflow.lost(lost);
        },
        close: async () => undefined,
      });
    },
    createTopics: async () => undefined,
    ping: async () => void (await storage.stats()),
    findWarnings: async () => (await storage.findWarnings?.()) ?? [],
    close: async () => undefined,
  };
  return createBroker(driver, options);
}

function toArrival(
  storage: OutboxStorage,
  claims: Map<Arrival, ClaimedRow>,
  row: ClaimedRow,
): Arrival {
  let redeliveries = row.deliveries - 1;
  const arrival: Arrival = {
    body: row.payload,
    headers: stringHeaders(row.headers),
    details: () => ({
      rawHeaders: Object.entries(row.headers ?? {}),
      properties: { id: messageIdOf(row), key: row.key },
    }),
    redeliveries,
    async ack() {
      claims.delete(arrival);
      await storage.complete([row]);
    },
    async requeue() {
      redeliveries += 1;
      return { kind: "kept", redeliveries };
    },
    async release(wasDispatched) {
      claims.delete(arrival);
      const failure = { receipt: row, delayMs: 0, error: "its consumer is gone", counts: true };
      if (wasDispatched) await storage.retry([failure]);
      else await storage.handBack([row], 0);
    },
  };
  claims.set(arrival, row);
  return arrival;
}

/** A third-party producer may have stored any JSON in the column, so keep only string values. */
function stringHeaders(headers: unknown): Readonly<Record<string, string>> {
  const entries = Object.entries((headers ?? {}) as object).filter(
    (entry): entry is [string, string] => typeof entry[1] === "string",
  );
  return Object.fromEntries(entries);
}
