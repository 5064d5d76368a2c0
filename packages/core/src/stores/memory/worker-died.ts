import type { ErrorRecord } from "../../dead-letters/letter.ts";
import { CALL_INTERRUPTED, WORKER_DIED } from "../../ports/errors.ts";
import type { MemoryDatabase } from "./memory-database.ts";
import type { EffectRow } from "./rows.ts";

/** The error recorded for work that was running in isolation when its worker died. */
export function workerDied(
  db: MemoryDatabase,
  what: "delivery" | "call",
  attempt: number,
): ErrorRecord {
  return {
    name: WORKER_DIED,
    message: `the worker crashed or blocked its event loop past the lease while processing this ${what} in isolation`,
    at: db.clock.now().toISOString(),
    attempt,
  };
}

/** The errors of a call that is released without counting a crash, although it may have been sent. */
export function withInterruption(db: MemoryDatabase, row: EffectRow): readonly ErrorRecord[] {
  if (row.deaths > 0) return row.errors;
  const at = db.clock.now().toISOString();
  return [...row.errors, { ...CALL_INTERRUPTED, at, attempt: row.attempts, source: row.src }];
}
