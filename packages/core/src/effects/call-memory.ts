import { estimateBytes } from "../kernel/estimate-bytes.ts";
import type { EffectOutcome } from "../planner/work/work.ts";
import type { EffectRecord } from "../ports/records.ts";

/** Smaller results are not tracked. The number of calls already limits their memory. */
const TRACKED_BYTES_MIN = 65_536;

/**
 * Limits the memory of calls that are not running: those that wait for a slot, and those whose results wait for their
 * commit. Each holds its instance's context.
 */
export interface CallMemory {
  /** Record the size of calls that the worker has just received. */
  noteCalls(effects: readonly EffectRecord[]): void;
  noteResult(effect: EffectRecord, outcome: EffectOutcome): void;
  /** How many calls of the latest size fit into the budget; at least one. */
  callsMax(): number;
  /** Whether uncommitted results have used up the budget, so that no further call should start. */
  isFull(): boolean;
}

/** @param uncommittedIds - the calls whose results are not committed yet */
export function createCallMemory(
  bytesMax: number,
  uncommittedIds: () => readonly string[],
): CallMemory {
  const results = new Map<string, number>();
  let resultBytes = 0;
  let callBytes = 1;

  const dropCommitted = (): void => {
    const uncommitted = new Set(uncommittedIds());
    for (const [id, bytes] of results) {
      if (uncommitted.has(id)) continue;
      results.delete(id);
      resultBytes -= bytes;
    }
  };

  return {
    noteCalls(effects) {
      // One sample per group keeps this cheap, and a backlog of large calls soon shows in it.
      const sample = effects.at(-1);
      if (sample !== undefined) callBytes = estimateBytes(sample.call);
    },
    noteResult({ id, call }, outcome) {
      const bytes = estimateBytes(call) + estimateBytes("output" in outcome && outcome.output);
      if (bytes < TRACKED_BYTES_MIN) return;
      resultBytes += bytes - (results.get(id) ?? 0);
      results.set(id, bytes);
    },
    callsMax: () => Math.max(1, Math.floor(bytesMax / callBytes)),
    isFull() {
      if (resultBytes > bytesMax) dropCommitted();
      return resultBytes > bytesMax;
    },
  };
}
