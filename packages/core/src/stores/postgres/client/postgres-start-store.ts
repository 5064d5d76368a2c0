import { ErasedStartError } from "../../../client/errors.ts";
import type { StartStore } from "../../../client/start-store.ts";
import type { Envelope } from "../../../envelope/envelope.ts";
import { StoreUnavailableError } from "../../../kernel/errors.ts";
import { sleep } from "../../../kernel/wait.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";
import { directTopicOf } from "../../../projects/names.ts";
import type { Published } from "../outbox/publish-and-wake.ts";
import { insertEvents, lookUpAndInsert } from "../outbox/publish-events.ts";
import { isKnownSql } from "../outbox/start-verdict.ts";
import type { Sql } from "../sql.ts";
import { findEarlierStart } from "./known-subjects.ts";

/** How long a start outside a transaction waits for a transaction that has started its subject. */
const LOCK_WAIT_MS = 30_000;
const RETRY_MIN_MS = 5;
const RETRY_MAX_MS = 250;

const KEY = ["ARRAY[$1::text]", "ARRAY[$2::text]"] as const;
const IS_KNOWN = `SELECT ${isKnownSql(...KEY)}::text AS known`;

/**
 * Locks a subject, and reports whether this transaction has started it before. Reading tables would make unrelated serializable
 * transactions conflict, so it reads only for a subject whose hash an earlier call has added to `sagascope.started`.
 */
const LOCK_AND_FIND_OWN_START = `
  SELECT CASE WHEN strpos(started, mark) > 0 THEN ${isKnownSql(...KEY)}
              ELSE set_config('sagascope.started', started || mark, true) IS NULL END::text AS known
  FROM sagascope.lock_starts(${KEY.join(", ")}), coalesce(current_setting('sagascope.started', true), '') started,
       concat(' ', to_hex(hashtextextended($1::text || '/' || $2::text, 0))) mark`;

/** What the start store shares with the rest of the client's store. */
interface ClientDatabase {
  /** The caller's transaction, if there is one, or else the pool. */
  connectionFor(machineId: string, transaction?: object): Promise<Sql>;
  /** @throws {UnknownMachineError} unless `on` sees the machine */
  findMachine(machineId: string, on: Sql): Promise<void>;
}

/** {@link StartStore} over PostgreSQL. */
export function postgresStartStore(sql: Sql, database: ClientDatabase): StartStore {
  const eventsOf = ({ machineId }: InstanceKey, envelope: Envelope) => [
    { topic: directTopicOf(machineId), envelope },
  ];

  const startOnPool = async (key: InstanceKey, envelope: Envelope): Promise<Published> => {
    const endsAtMs = performance.now() + LOCK_WAIT_MS;
    for (let retries = 0; ; retries += 1) {
      const attempt = { ...key, isRetry: retries > 0 };
      const published = await lookUpAndInsert(sql, eventsOf(key, envelope), "received", attempt);
      if (published.verdict !== "undecided") return published;
      if (performance.now() > endsAtMs)
        throw new StoreUnavailableError("start an instance", {
          problem: "a transaction that has started this subject is still open",
        });
      await sleep(Math.min(RETRY_MIN_MS * 2 ** retries, RETRY_MAX_MS));
    }
  };

  const startInTransaction = async (
    transaction: Sql,
    key: InstanceKey,
    envelope: Envelope,
  ): Promise<Published> => {
    const events = eventsOf(key, envelope);
    const attempt = { ...key, isRetry: false };
    const published = await lookUpAndInsert(transaction, events, "received", attempt);
    if (published.verdict !== "undecided") return published;
    // The transaction's snapshot may be outdated, so the pool makes the checks before and after the lock.
    const ask = async (on: Sql, text: string): Promise<boolean> => {
      const values = [key.machineId, key.subject];
      const [row] = await on.query<{ known: string }>("find known subject", text, values);
      return row?.known === "true";
    };
    const isKnown =
      (await ask(sql, IS_KNOWN)) ||
      (await ask(transaction, LOCK_AND_FIND_OWN_START)) ||
      (await ask(sql, IS_KNOWN));
    return isKnown
      ? { ...published, verdict: "known" }
      : insertEvents(transaction, events, "received");
  };

  return {
    async publishStart(key, envelope, transaction) {
      const on = await database.connectionFor(key.machineId, transaction);
      const { verdict, deliveries } = await (on.notifier === undefined
        ? startInTransaction(on, key, envelope)
        : startOnPool(key, envelope));
      if (verdict === "known") return true;
      if (deliveries > 0) return false;
      // No delivery means that the machine is unknown, or that this is a redelivery of an erased start.
      await database.findMachine(key.machineId, on);
      throw new ErasedStartError(key.machineId);
    },

    findEarlierStart: (key, transaction) => findEarlierStart(sql, key, transaction),
  };
}
