import type { Sql } from "../sql.ts";

/** Ordinary work ends sooner. */
const SECONDS_MIN = 30;
/** Takes the place of a duration where none is known: for slots, and for sessions of other roles. */
const TRANSACTIONS_MIN = 1_000;

/**
 * A snapshot matters only in this database, but a transaction id in any: every snapshot taken here must wait for it.
 * Such snapshots are then as old as that transaction, so the owner of the id comes first.
 */
const FIND = `
  SELECT kind, name, "user", application, transactions, extract(epoch FROM statement_timestamp() - since)::float8 AS seconds,
         (SELECT sum(pg_stat_get_dead_tuples(queue)) FROM unnest(
            '{sagascope.delivery,sagascope.effect,sagascope.timer}'::regclass[]) AS queue)::float8 AS "deadRows"
  FROM (
    SELECT CASE WHEN datid IS NULL THEN 'standby' ELSE 'transaction' END AS kind, pid::text AS name, usename::text AS "user",
           nullif(application_name, '') AS application, xact_start AS since, age(backend_xid) AS own,
           greatest(age(backend_xid), CASE WHEN datid IS NULL OR datname = current_database() THEN age(backend_xmin) END) AS transactions
    FROM pg_stat_activity WHERE pid <> pg_backend_pid() AND pid NOT IN (SELECT pid FROM pg_stat_progress_vacuum)
    UNION ALL
    SELECT 'prepared-transaction', gid, owner::text, NULL, prepared, age(transaction), age(transaction) FROM pg_prepared_xacts
    UNION ALL
    SELECT 'replication-slot', slot_name::text, NULL, NULL, NULL, age(xmin), age(xmin) FROM pg_replication_slots
  ) holder
  WHERE transactions > 0
    AND coalesce(since <= statement_timestamp() - $1::float8 * interval '1 s', transactions >= ${TRANSACTIONS_MIN})
  ORDER BY transactions DESC, own DESC NULLS LAST, since LIMIT 1`;

/** What keeps vacuum from removing the rows that were deleted or updated since it began. */
export interface VacuumHolder {
  readonly kind: "transaction" | "prepared-transaction" | "replication-slot" | "standby";
  /** The process id of a transaction or of a standby's sender, a prepared transaction's id, or a slot's name. */
  readonly name: string;
  readonly user: string | null;
  readonly application: string | null;
  /** The number of writing transactions since it began. */
  readonly transactions: number;
  /** Null if the server does not know, or does not tell this role. */
  readonly seconds: number | null;
  /** The server's estimate of the dead rows among deliveries, calls and timers. */
  readonly deadRows: number;
}

/** Find the oldest holder, if it has lasted for `secondsMin`. */
export async function findVacuumHolder(
  sql: Sql,
  secondsMin = SECONDS_MIN,
): Promise<VacuumHolder | undefined> {
  const [holder] = await sql.query<VacuumHolder>("find what holds back vacuum", FIND, [secondsMin]);
  return holder;
}
