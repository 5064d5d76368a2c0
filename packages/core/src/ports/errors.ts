import { SagascopeError } from "../kernel/errors.ts";

/** Part of a commit conflicts with the stored state, because another writer got there first. Nothing was written. */
export class CommitConflictError extends SagascopeError {
  readonly code = "COMMIT_CONFLICT";
  readonly fault = "infrastructure";
  /** The kind of row. */
  readonly what: string;

  constructor(what: string, expected: number, found: number) {
    super(
      `commit: ${what} conflicts with the stored state, expected ${expected} row(s), found ${found}`,
    );
    this.what = what;
  }
}

/** What a command's commit conflicts with after its shard has moved to another worker. */
export const SHARD_LEASE = "shard lease";

/** A worker's leases could not be released. */
export class LeasesNotHandedBackError extends SagascopeError {
  readonly code = "LEASES_NOT_HANDED_BACK";
  readonly fault = "caller";
  readonly workerId: string;

  constructor(workerId: string, why: string, options?: ErrorOptions) {
    super(`leases of worker '${workerId}' were not released: ${why}`, options);
    this.workerId = workerId;
  }
}

/**
 * A step's snapshot cannot be restored. It is stored as a patch, and that patch or an earlier history row was edited in
 * the database.
 */
export class HistoryCorruptError extends SagascopeError {
  readonly code = "HISTORY_CORRUPT";
  readonly fault = "caller";

  constructor(
    { machineId, subject }: { readonly machineId: string; readonly subject: string },
    revision: number,
  ) {
    super(
      `the snapshot of revision ${revision} of ${machineId}/${subject} cannot be restored: its history was edited in the database`,
    );
  }
}

/** A snapshot or call refers to the output of a call that was deleted from the database. */
export class ResultMissingError extends SagascopeError {
  readonly code = "RESULT_MISSING";
  readonly fault = "caller";
}

/** The name of the error recorded when a worker dies while running work in isolation. */
export const WORKER_DIED = "WorkerDied";

/** The error recorded for a call whose worker lost track of it for a reason that cannot be the call's fault. */
export const CALL_INTERRUPTED = {
  name: "CallInterrupted",
  code: "WORKER_STOPPING",
  message: "the worker was interrupted before it could record the call's result",
  outcomeUnknown: true,
} as const;
