import { InvalidConfigError, SagascopeError } from "@sagascope/core/errors";
import {
  fromPg,
  isReleaseBefore,
  listWorkerReleases,
  PREVIOUS_RELEASE,
  RELEASE,
} from "@sagascope/core/internal/migrations";
import type pg from "pg";

/** The first release that the database can tell from its predecessors. */
const REQUIRED_MIN = "0.6.0";

/** It reads the catalog tables, because `to_regclass` may use a cache from before the wait for the migration lock. */
const FIND_RELATION = `
  SELECT FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace WHERE n.nspname = 'sagascope' AND c.relname = $1`;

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

/** Whether the database allows a release before this one. False if it has no `sagascope.oldest_release` to raise yet. */
export async function allowsReleaseBefore(
  client: pg.PoolClient,
  release: string,
): Promise<boolean> {
  if (!(await hasRelation(client, "oldest_release"))) return false;
  const { rows } = await client.query("SELECT release FROM sagascope.oldest_release");
  return isReleaseBefore(rows[0].release, release);
}

/**
 * Raise `sagascope.oldest_release`, unless it is that high already. The caller's transaction must hold the migration lock.
 *
 * @throws {OlderWorkersError} after which the caller must roll back
 */
export async function requireRelease(client: pg.PoolClient, release: string): Promise<void> {
  if (!(await allowsReleaseBefore(client, release))) return;
  await refuseOlderWorkers(client, release);
  await client.query(
    `CREATE OR REPLACE VIEW sagascope.oldest_release AS SELECT ${client.escapeLiteral(release)}::text AS release`,
  );
  // Every heartbeat reads the view, so only now can no older worker register unseen.
  await refuseOlderWorkers(client, release);
}

/** @throws {OlderWorkersError} if a worker of a release before this one is running */
export async function refuseOlderWorkers(client: pg.PoolClient, release: string): Promise<void> {
  if (!(await hasRelation(client, "worker"))) return;
  const older = (await listWorkerReleases(fromPg(client)))
    .filter((one) => isReleaseBefore(one.release, release))
    .map((one) => `${one.workers} of project '${one.project}' on ${one.release}`)
    .join(", ");
  if (older === "") return;
  throw new OlderWorkersError(
    isReleaseBefore(PREVIOUS_RELEASE, release)
      ? `the database cannot require Sagascope ${release} while older workers are alive (${older}): replace them, and try again`
      : `Sagascope ${RELEASE} cannot migrate the database while workers older than ${PREVIOUS_RELEASE} are running (${older}): stop them, or upgrade to ${PREVIOUS_RELEASE} first, and try again. A killed worker counts for 15 seconds`,
  );
}

async function hasRelation(client: pg.PoolClient, name: string): Promise<boolean> {
  return (await client.query(FIND_RELATION, [name])).rowCount === 1;
}
