import type { StalledWork } from "../../../alerts/engine-facts.ts";
import { LARGE_QUEUE } from "../../../ports/call-limits.ts";
import { dueAfterPauseSql } from "../retries/wait-sql.ts";
import type { Sql } from "../sql.ts";
import { dueAfterHoldSql } from "../timers/timer-holds.ts";
import { waitsForDelivery } from "../timers/timer-order.ts";
import { heldBecause } from "./missing-versions.ts";

/**
 * How long work must be overdue to count as stalled: long enough for a lease to expire and for another worker to take
 * over.
 */
const STALLED_SECONDS = 60;
/** Rows of each kind that are examined per project, which bounds the cost of a health check. */
const EXAMINED_MAX = 10_000;

const CUTOFF = "statement_timestamp() - $1::int * interval '1 second'";

/**
 * Lists stalled work per project. Only the first delivery of a lane counts as due, because later deliveries and timers
 * wait for it, for example during its retry delay.
 */
const LIST = `
  WITH idle AS (
    SELECT l.project, array_agg(l.shard) AS shards
    FROM sagascope.lane_shard l
    LEFT JOIN sagascope.worker w ON w.id = l.owner AND l.leased_until > statement_timestamp()
    WHERE w.id IS NULL OR coalesce(w.progressed_at, w.started_at) < ${CUTOFF}
    GROUP BY l.project
  )
  SELECT i.project, count(DISTINCT due.subject)::int AS subjects,
         extract(epoch FROM statement_timestamp() - min(due.due_at))::int AS "oldestSeconds"
  FROM idle i CROSS JOIN LATERAL (
    (SELECT DISTINCT ON (d.sink, d.subject) d.sink AS consumer, d.subject, ${dueAfterHoldSql("d.sink", "d.due_at")} AS due_at
     FROM (
       SELECT id, sink, subject, due_at FROM sagascope.delivery d
       WHERE project = i.project AND shard = ANY (i.shards) AND (${dueAfterPauseSql("NULL")} >= ${CUTOFF}) IS NOT TRUE
       ORDER BY shard, id LIMIT $2) d
     ORDER BY d.sink, d.subject, d.id)
    UNION ALL
    (SELECT machine_id, subject, ${dueAfterHoldSql("t.machine_id", "t.due_at")} FROM (
       SELECT machine_id, subject, due_at FROM sagascope.timer
       WHERE project = i.project AND shard = ANY (i.shards) AND due_at < ${CUTOFF} LIMIT $2) t
     WHERE NOT ${waitsForDelivery("t")})
    UNION ALL
    (SELECT machine_id, subject, greatest(due_at, leased_until) FROM sagascope.effect e
     WHERE project = i.project AND shard = ANY (i.shards) AND status = 'pending' AND queue IN ('', '${LARGE_QUEUE}') AND due_at < ${CUTOFF} AND NOT EXISTS (
       SELECT 1 FROM sagascope.service_limit l JOIN sagascope.effect running ON running.id = ANY (l.effect_ids)
       WHERE l.machine_id = e.machine_id AND l.src = e.src AND running.leased_until > statement_timestamp())
     LIMIT $2)
    UNION ALL
    (SELECT machine_id, subject, greatest(due_at, leased_until) FROM sagascope.effect
     WHERE project = i.project AND status = 'pending' AND queue > '' AND queue <> '${LARGE_QUEUE}' AND due_at < ${CUTOFF} AND NOT EXISTS (
       SELECT FROM sagascope.lane_shard l WHERE l.project = i.project AND l.leased_until > statement_timestamp())
     LIMIT $2)
  ) due
  WHERE due.due_at < ${CUTOFF} AND (NOT $3::boolean OR (
    SELECT ${heldBecause("own")} FROM sagascope.instance own
    WHERE own.machine_id = due.consumer AND own.subject = due.subject) IS NULL)
  GROUP BY i.project ORDER BY i.project`;

/**
 * Deliveries, timers and service calls that have been due for a minute in a shard that has no owner, or whose owner has committed
 * nothing in that minute. A backlog that is being processed is not stalled, however old it is, and neither are calls that wait
 * for a limit while a worker runs. `exceptHeld` leaves out the work of held instances, for a caller that reports those separately.
 */
export function listStalledWork(
  sql: Sql,
  { exceptHeld = false }: { readonly exceptHeld?: boolean } = {},
): Promise<readonly StalledWork[]> {
  return sql.query<StalledWork>("list stalled work", LIST, [
    STALLED_SECONDS,
    EXAMINED_MAX,
    exceptHeld,
  ]);
}
