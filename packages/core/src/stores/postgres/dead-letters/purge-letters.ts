import { CANCEL_EVENT, START_EVENT } from "../../../envelope/event-names.ts";
import { OperationRefusedError } from "../../../operations/errors.ts";
import { checkedReason } from "../../../operations/jobs/job-request.ts";
import { UNFINISHED_STATE } from "../../../sagas/saga-state.ts";
import { appendAudit } from "../audit/append-audit.ts";
import { IS_UNUSED_PAYMENT } from "../instances/display-status-sql.ts";
import { AWAITED_CHILDREN } from "../instances/family-sql.ts";
import type { Sql, SqlPool } from "../sql.ts";

/** Dead letters deleted per transaction, with their occurrences. Small, so that no lock is held for long. */
const BATCH_SIZE = 2_000;

const OF_PROJECT = "($2::text IS NULL OR project = $2)";
const BY_ID = `id = $1 AND ${OF_PROJECT}`;
const IS_RESOLVED = "resolved_at IS NOT NULL";
/**
 * Age is measured from `resolved_at` for resolved dead letters and from `last_seen_at` for open ones. Each has its own
 * index, whose predicate and order the query matches.
 */
const OLD_RESOLVED = {
  at: "resolved_at",
  condition: `resolved_at < $1::timestamptz AND ${OF_PROJECT}`,
};
const OLD_OPEN = {
  at: "last_seen_at",
  condition: `resolved_at IS NULL AND last_seen_at < $1::timestamptz AND ${OF_PROJECT}`,
};

/**
 * Whether the ledger, status or diagnosis of an existing saga depends on dead letter `l`: it records an unknown
 * outcome, an unused payment or a failed compensation, or it is open and the saga has work left.
 */
const IS_EVIDENCE = `coalesce((
  SELECT l.reason = 'unknown_outcome' OR (${IS_UNUSED_PAYMENT}) OR (i.status <> 'cancelled' AND i.states[1] ~ '${UNFINISHED_STATE}'
           AND (l.resolved_at IS NULL OR (l.source = 'state' AND l.revision = i.revision)))
  FROM sagascope.instance i WHERE i.machine_id = l.machine_id AND i.subject = l.subject), false)`;
/**
 * Whether `l` holds a command to a child saga whose parent waits until `l` is replayed or resolved. The subquery is
 * uncorrelated, so it runs at most once per statement.
 */
const IS_AWAITED = `l.resolved_at IS NULL AND l.event_type IN ('${START_EVENT}', '${CANCEL_EVENT}')
  AND (l.consumer, l.subject) IN (${AWAITED_CHILDREN})`;
/** The in-memory store has the same rules. */
const IS_NEEDED = `(${IS_EVIDENCE} OR (${IS_AWAITED}) IS TRUE)`;

const BEFORE =
  "SELECT clock_timestamp() - $1::double precision * interval '1 millisecond' AS before";
const countText = (condition: string) =>
  `SELECT count(*)::int AS n FROM sagascope.dead_letter l WHERE ${condition}`;
const purgeText = (condition: string) =>
  `WITH gone AS (DELETE FROM sagascope.dead_letter l WHERE ${condition} AND NOT ${IS_NEEDED} RETURNING 1) SELECT count(*)::int AS n FROM gone`;
/** Deletes one batch. It locks the rows first, because a dead letter that is concurrently reopened must be kept. */
const batchText = ({ at, condition }: typeof OLD_OPEN) => `
  WITH old AS MATERIALIZED (
    SELECT id FROM sagascope.dead_letter l WHERE ${condition} AND NOT ${IS_NEEDED}
    ORDER BY ${at} LIMIT ${BATCH_SIZE} FOR UPDATE
  ), gone AS (
    DELETE FROM sagascope.dead_letter l USING old o WHERE l.id = o.id RETURNING 1
  )
  SELECT count(*)::int AS n FROM gone`;
const NOTIFY_CHANGE = `SELECT pg_notify('sagascope_change', '{"d":1,"a":1}')`;

/** The dead letters to purge: one by id, or all older than an age. */
export interface LetterPurge {
  readonly id?: string;
  readonly olderThanMs?: number;
  /** Include open dead letters; by default only resolved ones are purged. */
  readonly unresolved?: boolean;
  /** Limit the purge to one project. */
  readonly project?: string;
  /** Only count the matching dead letters, without deleting them. */
  readonly dryRun: boolean;
  readonly actor: string;
  readonly reason?: string;
}

/** The result of a purge. */
export interface PurgedLetters {
  readonly letters: number;
  /** How many matching dead letters were kept because a saga depends on them; absent if none. */
  readonly kept?: number;
}

/**
 * Permanently delete dead letters and their occurrences, or count them in a dry run. A purge by age runs in batches, each with its
 * own audit entry, so the audit log counts every deleted dead letter.
 *
 * @throws {OperationRefusedError} unless exactly one of `id` and a non-negative `olderThanMs` is given
 * @throws {ReplayRefusedError} without a reason, unless it is a dry run
 */
export async function purgeLetters(sql: SqlPool, purge: LetterPurge): Promise<PurgedLetters> {
  const { id, olderThanMs, unresolved = false, dryRun } = purge;
  if ((id === undefined) === (olderThanMs === undefined)) {
    throw new OperationRefusedError("purge: exactly one of id and age is needed");
  }
  // Test for a finite age explicitly: every comparison with NaN is false, and NaN must never end up meaning "purge
  // everything".
  if (olderThanMs !== undefined && !(Number.isFinite(olderThanMs) && olderThanMs >= 0)) {
    throw new OperationRefusedError(`purge: the age must be 0 or more, got ${olderThanMs}`);
  }
  const reason = checkedReason("purge", purge.reason, !dryRun);
  const project = purge.project ?? null;
  const [clock] =
    id === undefined ? await sql.query<{ before: Date }>("read clock", BEFORE, [olderThanMs]) : [];
  const values = [id ?? clock?.before, project];
  const byId = unresolved ? BY_ID : `${BY_ID} AND ${IS_RESOLVED}`;
  const byAge = unresolved ? [OLD_RESOLVED, OLD_OPEN] : [OLD_RESOLVED];
  const parts =
    id === undefined
      ? byAge.map((part) => ({ condition: part.condition, text: batchText(part) }))
      : [{ condition: byId, text: purgeText(byId) }];
  let letters = 0;
  let kept = 0;
  for (const { condition, text } of parts) {
    letters += dryRun
      ? await counted(sql, COUNTING, countText(`${condition} AND NOT ${IS_NEEDED}`), values)
      : await purgePart(sql, { ...purge, ...reason }, text, values);
    kept += await counted(sql, COUNTING, countText(`${condition} AND ${IS_NEEDED}`), values);
  }
  return kept === 0 ? { letters } : { letters, kept };
}

const COUNTING = "count dead letters to purge";

async function purgePart(
  sql: SqlPool,
  purge: LetterPurge,
  text: string,
  values: readonly unknown[],
): Promise<number> {
  for (let letters = 0; ; ) {
    const deleted = await purgeBatch(sql, purge, text, values);
    letters += deleted;
    if (deleted < BATCH_SIZE) return letters;
  }
}

/** Delete one batch and audit it, atomically. */
function purgeBatch(
  sql: SqlPool,
  { id, olderThanMs, unresolved = false, actor, reason }: LetterPurge,
  text: string,
  values: readonly unknown[],
): Promise<number> {
  return sql.transaction("purge dead letters", async (tx) => {
    const letters = await counted(tx, "purge dead letters", text, values);
    if (letters === 0) return 0;
    const what = id === undefined ? { olderThanMs } : { id };
    const target = id === undefined ? "dead letters" : `dead letter ${id}`;
    const detail = JSON.parse(JSON.stringify({ ...what, unresolved, deleted: letters }));
    const why = reason === undefined ? {} : { reason };
    await appendAudit(tx, [{ actor, action: "purge", target, ...why, outcome: "purged", detail }]);
    await tx.query("notify of changes", NOTIFY_CHANGE);
    return letters;
  });
}

async function counted(
  sql: Sql,
  operation: string,
  text: string,
  values: readonly unknown[],
): Promise<number> {
  const [row] = await sql.query<{ n: number }>(operation, text, values);
  return row?.n ?? 0;
}
