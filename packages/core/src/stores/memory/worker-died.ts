import type { ErrorRecord } from "../../dead-letters/letter.ts";
import { WORKER_DIED } from "../../ports/worker-died.ts";
import type { MemoryDatabase } from "./memory-database.ts";

/** The error recorded for work that was running in isolation when its worker died. */
export function workerDied(
  db: MemoryDatabase,
  what: "delivery" | "call",
  attempt: number,
): ErrorRecord {
  return {
    name: WORKER_DIED,
    message: `the worker crashed while processing this ${what} in isolation`,
    at: db.clock.now().toISOString(),
    attempt,
  };
}
