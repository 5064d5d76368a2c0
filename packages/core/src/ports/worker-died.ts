/** The name of the error recorded when a worker dies while running work in isolation. */
export const WORKER_DIED = "WorkerDied";

/** The error recorded for a call whose worker lost track of it for a reason that cannot be the call's fault. */
export const CALL_INTERRUPTED = {
  name: "CallInterrupted",
  code: "WORKER_STOPPING",
  message: "the worker was interrupted before it could record the call's result",
  outcomeUnknown: true,
} as const;
