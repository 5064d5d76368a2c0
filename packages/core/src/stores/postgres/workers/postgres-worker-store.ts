import type { Logger } from "../../../kernel/logger.ts";
import { RELEASE } from "../../../kernel/release.ts";
import type { WorkerRegistration, WorkerStore } from "../../../ports/engine-store.ts";
import type { ShardFence } from "../../../ports/step-commit.ts";
import { FIRST_KEY_TAG } from "../instances/key-tags.ts";
import { REFERENCE_LENGTH_MIN } from "../results/reference-switch.ts";
import type { Sql, SqlPool } from "../sql.ts";
import { WORKERS_CHANNEL } from "./channels.ts";
import { freeGoneWorkers } from "./free-gone-workers.ts";
import { reportInputs } from "./report-inputs.ts";

const REGISTER = `
  INSERT INTO sagascope.worker AS w
    (id, project, host, pid, version, machines, missing_versions, backend_pid, backend_start, share, release, is_single_run)
  VALUES ($1, $2, $3, $4, $5, $6::json, $8::json, $7,
    (SELECT backend_start FROM pg_stat_activity WHERE pid = $7), $9, '${RELEASE}', $10)
  ON CONFLICT (id) DO UPDATE
    SET backend_pid = excluded.backend_pid, backend_start = excluded.backend_start, machines = excluded.machines,
        missing_versions = excluded.missing_versions, heartbeat_at = clock_timestamp(), stopped_at = NULL, session_lost_at = NULL`;

const HEARTBEAT = `
  UPDATE sagascope.worker SET heartbeat_at = clock_timestamp(), stopped_at = NULL, session_lost_at = NULL, stalled_on = NULL,
    progressed_at = CASE WHEN $2 THEN clock_timestamp() ELSE progressed_at END
  WHERE id = $1 RETURNING ${REFERENCE_LENGTH_MIN} AS "lengthMin", ${FIRST_KEY_TAG} AS "firstKeyTag",
    (SELECT release FROM sagascope.oldest_release) AS "oldestRelease"`;

const RELEASE_SHARDS = `
  UPDATE sagascope.lane_shard SET owner = NULL, leased_until = NULL
  WHERE project = $1 AND owner = $2 AND shard = ANY ($3::smallint[])`;

/**
 * Renews this worker's shard leases. That includes an expired lease that no other worker has acquired, because its
 * token is unchanged.
 */
const RENEW_SHARDS = `
  UPDATE sagascope.lane_shard
  SET leased_until = clock_timestamp() + $3::double precision * interval '1 millisecond'
  WHERE project = $1 AND owner = $2
  RETURNING shard, token`;

const COUNT_ALIVE = `
  SELECT greatest(1, count(*))::int AS alive, (SELECT count(*) FROM sagascope.lane_shard WHERE project = $1)::int AS shards,
         floor(extract(epoch FROM clock_timestamp()) * 1000)::float8 AS "nowMs"
  FROM sagascope.worker
  WHERE project = $1 AND stopped_at IS NULL
    AND heartbeat_at > clock_timestamp() - $2::double precision * interval '1 millisecond'`;

const TAKE_SHARDS = `
  UPDATE sagascope.lane_shard l
  SET owner = $2, token = l.token + 1,
      leased_until = clock_timestamp() + $3::double precision * interval '1 millisecond'
  WHERE l.project = $1 AND l.shard = ANY (ARRAY(
    SELECT shard FROM sagascope.lane_shard
    WHERE project = $1 AND (owner IS NULL OR leased_until <= clock_timestamp())
    ORDER BY shard LIMIT $4 FOR UPDATE SKIP LOCKED))
  RETURNING shard, token`;

/** Marks a worker as stopped, and releases its shards and claims. $1: project; $2: worker; $3: what stalls it, or null. */
export const LEAVE = `
  WITH freed AS (
    UPDATE sagascope.lane_shard SET owner = NULL, leased_until = NULL WHERE project = $1 AND owner = $2
  ), unclaimed AS (
    DELETE FROM sagascope.delivery_claim WHERE worker_id = $2
  )
  UPDATE sagascope.worker SET stopped_at = clock_timestamp(), stalled_on = $3::text,
    heartbeat_at = CASE WHEN $3::text IS NULL THEN heartbeat_at ELSE clock_timestamp() END
  WHERE id = $2`;

/** Wakes the other workers, because shards may have become free or must be rebalanced for a new worker. */
const NOTIFY_WORKERS = `SELECT pg_notify('${WORKERS_CHANNEL}', $1)`;

/** The settings that decide how the database stores instances. */
export interface ReleaseSwitches {
  /** The length of results from which the database takes references. */
  readonly lengthMin: number;
  readonly firstKeyTag: string | null;
  readonly oldestRelease: string;
}

export interface WorkerStoreSettings {
  readonly project: string;
  readonly workerId: string;
  readonly leaseMs: number;
  /** How long another worker has to reconnect after its database session broke; 2 s by default. */
  readonly sessionGraceMs?: number;
  readonly logger?: Logger;
  /** Whether the worker has committed work since this was last called. */
  readonly hasProgressed?: () => boolean;
  /** Called at each heartbeat. */
  readonly onSwitches?: (switches: ReleaseSwitches | undefined) => void;
}

/** {@link WorkerStore} for one worker, on PostgreSQL. */
export function postgresWorkerStore(sql: SqlPool, settings: WorkerStoreSettings): WorkerStore {
  const { project, workerId, leaseMs } = settings;
  return {
    register: (worker) => register(sql, settings, worker),

    balance: ({ release }) =>
      sql.transaction("balance shards", async (tx) => {
        const [beat] = await tx.query<ReleaseSwitches>("record heartbeat", HEARTBEAT, [
          workerId,
          settings.hasProgressed?.() ?? false,
        ]);
        settings.onSwitches?.(beat);
        if (release.length > 0) {
          await tx.query("release shards", RELEASE_SHARDS, [project, workerId, release]);
          await tx.query("notify other workers", NOTIFY_WORKERS, [project]);
        }
        const held = await tx.query<ShardFence>("renew shards", RENEW_SHARDS, [
          project,
          workerId,
          leaseMs,
        ]);
        await freeGoneWorkers(tx, settings);
        const { share, nowMs } = await fairShare(tx, settings);
        const taken =
          held.length >= share
            ? []
            : await tx.query<ShardFence>("take shards", TAKE_SHARDS, [
                project,
                workerId,
                leaseMs,
                share - held.length,
              ]);
        const surplus = [...held]
          .sort(byShard)
          .slice(share)
          .map((fence) => fence.shard);
        return { shards: [...held, ...taken], surplus, nowMs };
      }),

    reportInputs: (reports) => reportInputs(sql, settings, reports),

    leave: async (stalledOn) => {
      await sql.query("deregister worker", LEAVE, [project, workerId, stalledOn ?? null]);
      await sql.query("notify of changes", "SELECT pg_notify('sagascope_change', '{\"w\":1}')");
      await sql.query("notify other workers", NOTIFY_WORKERS, [project]);
    },
  };
}

async function register(
  sql: Sql,
  { project, workerId }: WorkerStoreSettings,
  worker: WorkerRegistration,
): Promise<void> {
  await sql.query("register worker", REGISTER, [
    workerId,
    project,
    worker.host,
    worker.pid,
    worker.version,
    JSON.stringify(worker.machines),
    worker.backendPid ?? null,
    JSON.stringify(worker.missingVersions ?? {}),
    worker.share ?? null,
    worker.isSingleRun ?? false,
  ]);
  await sql.query("notify other workers", NOTIFY_WORKERS, [project]);
}

/**
 * Sort by shard number. With a stable order, each rebalance picks the same shards to release, so that their work can
 * drain.
 */
function byShard(one: ShardFence, other: ShardFence): number {
  return one.shard - other.shard;
}

async function fairShare(
  sql: Sql,
  { project, leaseMs }: WorkerStoreSettings,
): Promise<{ readonly share: number; readonly nowMs?: number }> {
  const [row] = await sql.query<{ alive: number; shards: number; nowMs: number }>(
    "count workers",
    COUNT_ALIVE,
    [project, leaseMs],
  );
  return { share: row === undefined ? 0 : Math.ceil(row.shards / row.alive), nowMs: row?.nowMs };
}
