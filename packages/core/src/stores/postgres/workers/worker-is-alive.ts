import { WORKER_ALIVE_MS } from "../../../alerts/raised-within.ts";

/**
 * A condition on a row `w` of `sagascope.worker`: it has not stopped, and its last heartbeat is recent.
 *
 * @param now - a SQL expression for the current time
 */
export function workerIsAlive(now: string): string {
  return `(w.stopped_at IS NULL AND w.heartbeat_at > ${now} - ${WORKER_ALIVE_MS} * interval '1 ms')`;
}
