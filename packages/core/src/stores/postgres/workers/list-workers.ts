import { WORKER_ALIVE_MS } from "../../../alerts/raised-within.ts";
import type { Sql } from "../sql.ts";

/** Maximum number of workers listed; the newest are kept. */
const WORKERS_MAX = 200;

const LIST = `
  SELECT w.id, w.project, w.host, w.pid, w.version, w.started_at AS "startedAt", w.heartbeat_at AS "heartbeatAt",
         w.stopped_at AS "stoppedAt", coalesce(l.shards, 0)::int AS shards, a.total AS "shardsInAll",
         CASE WHEN w.heartbeat_at > clock_timestamp() - ${WORKER_ALIVE_MS} * interval '1 ms' THEN w.stalled_on END AS "stalledOn",
         clock_timestamp() AS now
  FROM sagascope.worker w
  LEFT JOIN (
    SELECT project, owner, count(*) AS shards FROM sagascope.lane_shard
    WHERE leased_until > clock_timestamp() GROUP BY project, owner) l ON l.project = w.project AND l.owner = w.id
  CROSS JOIN LATERAL (SELECT count(*)::int AS total FROM sagascope.lane_shard s WHERE s.project = w.project) a
  WHERE w.stopped_at IS NULL OR w.stopped_at > clock_timestamp() - interval '10 minutes'
  ORDER BY w.stopped_at IS NOT NULL, w.project, w.started_at DESC LIMIT $1`;

/** A worker that is running, or stopped in the last ten minutes. */
export interface WorkerView {
  readonly id: string;
  readonly project: string;
  readonly host: string;
  readonly pid: number;
  readonly version: string;
  readonly startedAt: Date;
  readonly heartbeatAt: Date;
  /** When the worker stopped, or was found dead. */
  readonly stoppedAt: Date | null;
  /** What the worker is waiting for, if it is still running but released its shards for lack of progress. */
  readonly stalledOn?: string | null;
  /** The number of shards on which the worker has an unexpired lease. */
  readonly shards: number;
  /** The total number of shards in the worker's project. */
  readonly shardsInAll: number;
  readonly now: Date;
}

/** Workers with their leases, running ones first. */
export function listWorkers(sql: Sql): Promise<readonly WorkerView[]> {
  return sql.query<WorkerView>("list workers", LIST, [WORKERS_MAX]);
}
