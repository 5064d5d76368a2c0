import type { Sql } from "../sql.ts";
import { findVacuumHolder } from "./find-vacuum-holder.ts";

/** The floor that hides nothing. */
export const NO_FLOOR = "-infinity";

const REFRESH_MS = 3_000;
/** Interval between reads that ignore the floor, and so about the longest that a wrong floor can hide a row. */
const AUDIT_MS = 30_000;
const HELD_SECONDS_MIN = 5;
const DEAD_ROWS_MIN = 2_000;

/** The rows that polls read by project ($1) and due time. */
const POLLED = {
  timer: "project = $1",
  effect: "project = $1 AND status = 'pending' AND queue = ''",
} as const;

/** The second of slack lets the server's clock be corrected. A prepared transaction has locks, but no process. */
const WRITERS = `
  SELECT (statement_timestamp() - interval '1 s')::text AS at, statement_timestamp() < $2::timestamptz AS "isClockBack",
         coalesce(array_agg(virtualtransaction), '{}') AS writers, bool_or(pid IS NULL) IS TRUE AS "hasPrepared"
  FROM pg_locks
  WHERE relation = $1::text::regclass AND mode = 'RowExclusiveLock'
    AND database = (SELECT oid FROM pg_database WHERE datname = current_database())`;

interface Writers {
  readonly at: string;
  readonly writers: readonly string[];
  readonly hasPrepared: boolean;
  readonly isClockBack: boolean;
}

/**
 * The due time before which a project has no timer, or no unlimited call, and can get none. Polls start there while
 * vacuum is held back, because the index entries of finished work then stay, and every poll would visit them all.
 *
 * Every statement either keeps a pending row's due time or sets it from the clock, to that moment or later, and it
 * locks the table first. So once the transactions that held that lock at some moment have ended, every row that will
 * ever be due before that moment is visible. The floor is the earliest of those rows, or else that moment.
 *
 * A manual update or a change of the server's clock invalidates this reasoning, so the floor is audited.
 */
export interface DueFloor {
  /** The floor, as the text of a `timestamptz`. Starts a refresh in the background when one is due. */
  current(): string;
  refresh(): Promise<void>;
}

export function createDueFloor(
  sql: Sql,
  table: keyof typeof POLLED,
  project: string,
  { heldSecondsMin = HELD_SECONDS_MIN, auditMs = AUDIT_MS } = {},
): DueFloor {
  const earliest = `
    SELECT coalesce((
      SELECT due_at FROM sagascope.${table} WHERE ${POLLED[table]} AND due_at >= $2::timestamptz AND due_at < $3::timestamptz
      ORDER BY due_at LIMIT 1), $3::timestamptz)::text AS at`;
  let floor = NO_FLOOR;
  let awaited: Writers | undefined;
  let auditedAtMs = performance.now();
  let refreshAtMs = performance.now() + REFRESH_MS;

  const reset = (): void => {
    floor = NO_FLOOR;
    awaited = undefined;
  };

  /** Find the floor, given that no row can appear before `settledAt` any more. */
  const settle = async (settledAt: string): Promise<void> => {
    const isAudit = performance.now() - auditedAtMs >= auditMs;
    const values = [project, isAudit ? NO_FLOOR : floor, settledAt];
    const [row] = await sql.query<{ at: string }>("find earliest due time", earliest, values);
    floor = row?.at ?? NO_FLOOR;
    if (isAudit) auditedAtMs = performance.now();
  };

  const refresh = async (): Promise<void> => {
    const holder = await findVacuumHolder(sql, heldSecondsMin);
    if (holder === undefined || holder.deadRows < DEAD_ROWS_MIN) return reset();
    const [now] = await sql.query<Writers>("list writers", WRITERS, [`sagascope.${table}`, floor]);
    if (now === undefined || now.isClockBack) return reset();
    if (now.writers.length === 0) awaited = now;
    const isOpen = now.hasPrepared || awaited?.writers.some((id) => now.writers.includes(id));
    await settle(awaited === undefined || isOpen ? floor : awaited.at);
    if (!isOpen) awaited = now;
  };

  return {
    refresh,
    current() {
      if (performance.now() >= refreshAtMs) {
        refreshAtMs = Number.POSITIVE_INFINITY;
        // Polls work without a floor, and they report an outage themselves.
        void refresh()
          .catch(reset)
          .finally(() => {
            refreshAtMs = performance.now() + REFRESH_MS;
          });
      }
      return floor;
    },
  };
}
