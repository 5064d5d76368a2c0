import { every } from "../../../kernel/every.ts";
import { newId } from "../../../kernel/ids.ts";
import type { Logger } from "../../../kernel/logger.ts";
import type { ChartRecord } from "../../../ports/records.ts";
import type { Project } from "../../../projects/define-project.ts";
import { revisionHashOf } from "../../../projects/revision-hash.ts";
import type { SqlPool } from "../sql.ts";
import { DEFAULT_ROLLBACK_MS, registerRevision } from "./register-project.ts";
import { releaseRevision, renewRevision } from "./revisions.ts";

/** How many times the revision lease is renewed within `rollbackMs`. */
const RENEWALS = 12;

/** A worker's registration of its project. */
export interface Registration {
  /** This worker's own version of each machine. */
  readonly charts: readonly ChartRecord[];
  /** Call when the worker stops. Never rejects. */
  release(): Promise<void>;
}

export interface RegistrationOptions {
  readonly logger: Logger;
  /**
   * How long all workers of newer revisions must have been gone before this worker's revision becomes current; default
   * 30 s.
   */
  readonly rollbackMs?: number;
  /**
   * Whether the process is registering again after a database outage. The leases of newer workers then look abandoned
   * although they are not, so they do not trigger a rollback.
   */
  readonly isReconnect?: boolean;
}

/**
 * `registerProject` for a long-running process. Until the registration is released, no older revision of the project
 * can become current. Its own revision becomes current once the workers of all newer ones are gone, which is how a
 * rollback takes effect.
 *
 * @throws the same errors as `registerProject`
 */
export async function keepRegistered(
  pool: SqlPool,
  project: Project,
  { logger, isReconnect, rollbackMs = DEFAULT_ROLLBACK_MS }: RegistrationOptions,
): Promise<Registration> {
  const revision = { project: project.name, hash: revisionHashOf(project) };
  const lease = { holder: newId(), rollbackMs };
  const renewMs = rollbackMs / RENEWALS;
  let wasCurrent = true;
  const report = (isCurrent: boolean): void => {
    if (isCurrent === wasCurrent) return;
    wasCurrent = isCurrent;
    const message = isCurrent
      ? "this worker's revision of the project is now current: its routes, relays and feeds apply"
      : "a newer version of the project is running: its routes, relays and feeds apply";
    logger.info(message, { project: project.name });
  };
  const first = await registerRevision(
    pool,
    project,
    isReconnect ? { ...lease, isReconnect, rollbackMs: Number.MAX_VALUE } : lease,
  );
  report(first.isCurrent);

  // The number of consecutive renewals that saw no live worker of a newer revision. Renewals are counted instead of
  // elapsed time, because after a database outage every lease looks abandoned.
  let unopposed = 0;
  const renew = async (): Promise<void> => {
    const before = unopposed;
    unopposed = 0;
    const status = await renewRevision(pool, revision, lease.holder);
    if (status !== undefined) {
      report(status.isCurrent);
      if (status.isCurrent || (status.newerSeenMs ?? Infinity) < 2 * renewMs) return;
      unopposed = before + 1;
      if (unopposed < RENEWALS) return;
    }
    report((await registerRevision(pool, project, lease)).isCurrent);
  };
  const renewals = every(renewMs, renew, logger, "the project's registration could not be renewed");
  renewals.start();
  return {
    charts: first.charts,
    async release() {
      await renewals.stop();
      await releaseRevision(pool, lease.holder).catch((error: unknown) =>
        logger.warn("the project's registration could not be released; it will expire", { error }),
      );
    },
  };
}
