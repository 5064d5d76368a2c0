import { InvalidConfigError, SagascopeError } from "@sagascope/core/errors";
import {
  fromPg,
  isReleaseBefore,
  listWorkerReleases,
  RELEASE,
} from "@sagascope/core/internal/migrations";
import type pg from "pg";

/** The first release that the database can tell from its predecessors. */
const REQUIRED_MIN = "0.6.0";

/** Such a worker has not been seen for a while, but may only be frozen. The new token keeps it from reading deliveries. */
const FREE_OLD_SHARDS = `
  UPDATE sagascope.lane_shard SET owner = NULL, leased_until = NULL, token = token + 1
  WHERE owner IS NULL OR owner IN (SELECT id FROM sagascope.worker WHERE release IS NULL)`;

/** Workers are alive whose release the database would refuse. */
export class OlderWorkersError extends SagascopeError {
  readonly code = "OLDER_WORKERS";
  readonly fault = "caller";
}

/** @throws {InvalidConfigError} unless the database can be made to require this release */
export function checkRequiredRelease(release: string): void {
  const isRelease = typeof release === "string" && /^\d{1,9}\.\d{1,9}\.\d{1,9}$/.test(release);
  if (isRelease && !isReleaseBefore(release, REQUIRED_MIN) && !isReleaseBefore(RELEASE, release))
    return;
  throw new InvalidConfigError(
    "require",
    `must be a release from ${REQUIRED_MIN} to ${RELEASE}, not '${String(release)}'`,
  );
}

/**
 * Raise `sagascope.oldest_release`, unless it is that high already. The caller's transaction must hold the migration lock.
 *
 * @throws {OlderWorkersError} after which the caller must roll back
 */
export async function requireRelease(client: pg.PoolClient, release: string): Promise<void> {
  const { rows } = await client.query("SELECT release FROM sagascope.oldest_release");
  if (!isReleaseBefore(rows[0].release, release)) return;
  await refuseOlderWorkers(client, release);
  await client.query(
    `CREATE OR REPLACE VIEW sagascope.oldest_release AS SELECT ${client.escapeLiteral(release)}::text AS release`,
  );
  // Every heartbeat reads the view, so only now can no older worker register unseen.
  await refuseOlderWorkers(client, release);
  await client.query(FREE_OLD_SHARDS);
}

async function refuseOlderWorkers(client: pg.PoolClient, release: string): Promise<void> {
  const older = (await listWorkerReleases(fromPg(client)))
    .filter((one) => isReleaseBefore(one.release, release))
    .map((one) => `${one.workers} of project '${one.project}' on ${one.release}`);
  if (older.length === 0) return;
  throw new OlderWorkersError(
    `the database cannot require Sagascope ${release} while older workers are alive (${older.join(", ")}): replace them, and try again`,
  );
}
