import type { SqlPool } from "../sql.ts";
import { withInterruption } from "../worker-died.ts";
import { LEAVE } from "./postgres-worker-store.ts";

const LOCK_WORKER = "SELECT FROM sagascope.worker WHERE id = $1 FOR UPDATE";

const RELEASE_CALLS = `
  UPDATE sagascope.effect e
  SET leased_by = NULL, leased_until = NULL, alone = false, attempts = greatest(0, attempts - 1),
      errors = ${withInterruption("e")}
  WHERE project = $1 AND leased_by = $2 AND status = 'pending'`;

/**
 * Release the shards, claims and calls that this process held under an earlier worker id. The process did not crash, so
 * no message's counters are increased. Any of the calls may have been sent, so each records an unknown outcome.
 */
export function retireWorker(pool: SqlPool, project: string, workerId: string): Promise<void> {
  return pool.transaction("retire worker", async (sql) => {
    await sql.query("lock worker", LOCK_WORKER, [workerId]);
    await sql.query("deregister worker", LEAVE, [project, workerId, null]);
    await sql.query("release service calls", RELEASE_CALLS, [project, workerId]);
  });
}
