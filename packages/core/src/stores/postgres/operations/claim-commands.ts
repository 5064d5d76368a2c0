import type { JsonObject } from "../../../kernel/json.ts";
import type { CommandRecord } from "../../../ports/records.ts";
import type { ShardFence } from "../../../ports/step-commit.ts";
import type { Sql } from "../sql.ts";

/**
 * The lease duration of a command, long enough for any dry run. A crashed worker holds a command for at most this long.
 */
export const COMMAND_LEASE_MS = 15_000;

/** A JSON expression for a command's `ShardFence`. For another worker's shard, its token matches no lease. */
export const fenceOf = (project: string, shard: string, workerId: string): string => `(
  SELECT json_build_object('shard', l.shard, 'token', CASE WHEN l.owner <> ${workerId} THEN '-1' ELSE l.token::text END)
  FROM sagascope.lane_shard l WHERE l.project = ${project} AND l.shard = ${shard})`;

/**
 * If a worker dies, its command is claimed again when the lease expires; commands are safe to start twice. The ids are
 * an array because the planner may run an `IN` subquery once per row, and each run would claim `$5` more.
 */
const CLAIM_COMMANDS = `
  WITH claimed AS (
    UPDATE sagascope.operator_command
    SET status = 'running', claimed_by = $1,
        claimed_until = clock_timestamp() + $2::double precision * interval '1 millisecond'
    WHERE id = ANY (ARRAY(
      SELECT id FROM sagascope.operator_command
      WHERE project = $3 AND (status = 'waiting' OR (status = 'running' AND claimed_until < clock_timestamp()))
        AND (shard IS NULL OR shard = ANY ($4::smallint[]))
      ORDER BY requested_at LIMIT $5 FOR UPDATE SKIP LOCKED))
    RETURNING id, kind, target, parameters, dry_run, force, reason, actor, shard, requested_at
  )
  SELECT id, kind, target, parameters, dry_run, force, reason, actor, ${fenceOf("$3", "claimed.shard", "$1")} AS fence
  FROM claimed ORDER BY requested_at, id`;

interface Row {
  readonly id: string;
  readonly kind: string;
  readonly target: CommandRecord["target"];
  readonly parameters: JsonObject;
  readonly dry_run: boolean;
  readonly force: boolean;
  readonly reason: string | null;
  readonly actor: string;
  readonly fence: ShardFence | null;
}

/** Claim unclaimed operator commands for subjects in these shards, oldest first. */
export async function claimCommands(
  sql: Sql,
  owner: { readonly project: string; readonly workerId: string; readonly leaseMs: number },
  shards: readonly number[],
  limit: number,
): Promise<readonly CommandRecord[]> {
  const rows = await sql.query<Row>("claim commands", CLAIM_COMMANDS, [
    owner.workerId,
    owner.leaseMs,
    owner.project,
    shards,
    limit,
  ]);
  return rows.map((row) => ({
    id: row.id,
    kind: row.kind,
    target: row.target,
    parameters: row.parameters,
    dryRun: row.dry_run,
    force: row.force,
    ...(row.reason === null ? {} : { reason: row.reason }),
    actor: row.actor,
    ...(row.fence && { fence: row.fence }),
  }));
}
