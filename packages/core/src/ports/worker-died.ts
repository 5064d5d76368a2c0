/** The name of the error recorded when a worker dies while running work in isolation. */
export const WORKER_DIED = "WorkerDied";
