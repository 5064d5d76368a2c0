import { estimateBytes } from "../kernel/estimate-bytes.ts";
import type { EffectOutcome } from "../planner/work/work.ts";
import type { EffectRecord } from "../ports/records.ts";

/** Smaller results and `forEach` contexts are not tracked. The number of calls already limits their memory. */
export const TRACKED_BYTES_MIN = 65_536;
/**
 * A service that has not returned a result yet may return large ones, all at once. Its calls therefore reserve this much
 * for up to {@link PRESUMED_MS}, which spreads the first of them out on a small heap. It is what a result of 1 MB and its JSON
 * take at two bytes per character.
 */
const PRESUMED_BYTES = 4_000_000;
const PRESUMED_MS = 5_000;
/** How many such calls may start together, however small the budget. */
const PRESUMED_CALLS_MIN = 32;
/** How much of the expected size of a service's results remains after a smaller result. */
const DECAY = 0.9;

/**
 * Limits the memory of calls, each of which holds its instance's context. Running calls and uncommitted results may take
 * half of the budget, and those results alone an eighth. Calls that wait for a slot may take a quarter.
 */
export interface CallMemory {
  /** The memory for calls that wait for a slot. */
  readonly waitingBytesMax: number;
  /**
   * Count a running call and the result that it is expected to return.
   *
   * @returns a function to call when it has ended
   */
  begin(effect: EffectRecord, bytes: number): () => void;
  /** @param callBytes - the size of the call, if it is known */
  noteResult(effect: EffectRecord, outcome: EffectOutcome, callBytes?: number): void;
  /** Whether running calls or uncommitted results have used up their part, so that no further call should start. */
  isFull(): boolean;
}

/** @param uncommittedIds - the calls whose results are not committed yet */
export function createCallMemory(
  inFlightBytes: number,
  uncommittedIds: () => readonly string[],
  nowMs: () => number,
): CallMemory {
  const [runningBytesMax, resultBytesMax] = [inFlightBytes / 2, inFlightBytes / 8];
  const presumedBytes = Math.min(PRESUMED_BYTES, runningBytesMax / PRESUMED_CALLS_MIN);
  const results = new Map<string, number>();
  /** The expected size of a result, by the name of its service. */
  const expected = new Map<string, number>();
  /** The start times of running calls whose services had returned no result by then. */
  const presumed = new Map<EffectRecord, number>();
  /** The number of running items of each `forEach` with a large context, which they share. */
  const items = new Map<string, number>();
  let resultBytes = 0;
  let runningBytes = 0;

  const countItem = ({ call: { forEach } }: EffectRecord, change: 1 | -1): void => {
    if (forEach?.contextBytes === undefined) return;
    const before = items.get(forEach.groupId) ?? 0;
    const after = before + change;
    if (before === 0 || after === 0) runningBytes += change * forEach.contextBytes;
    if (after === 0) items.delete(forEach.groupId);
    else items.set(forEach.groupId, after);
  };

  const isOver = (): boolean =>
    resultBytes > resultBytesMax ||
    runningBytes + resultBytes + presumed.size * presumedBytes >= runningBytesMax;

  const dropOutdated = (): void => {
    const uncommitted = new Set(results.size > 0 ? uncommittedIds() : []);
    for (const [id, bytes] of results) {
      if (uncommitted.has(id)) continue;
      results.delete(id);
      resultBytes -= bytes;
    }
    const sinceMs = nowMs() - PRESUMED_MS;
    for (const [effect, atMs] of presumed) if (atMs <= sinceMs) presumed.delete(effect);
  };

  return {
    waitingBytesMax: inFlightBytes / 4,
    begin(effect, callBytes) {
      const result = expected.get(effect.src);
      const bytes = callBytes + (result ?? 0);
      if (result === undefined) presumed.set(effect, nowMs());
      runningBytes += bytes;
      countItem(effect, 1);
      return () => {
        presumed.delete(effect);
        runningBytes -= bytes;
        countItem(effect, -1);
      };
    },
    noteResult({ id, src, call }, outcome, callBytes = estimateBytes(call)) {
      const output = outcome.kind === "answered" ? estimateBytes(outcome.output) : 0;
      if (outcome.kind === "answered")
        expected.set(src, Math.max(output, Math.floor(DECAY * (expected.get(src) ?? 0))));
      const bytes = callBytes + output;
      if (bytes < TRACKED_BYTES_MIN) return;
      resultBytes += bytes - (results.get(id) ?? 0);
      results.set(id, bytes);
    },
    isFull() {
      if (isOver()) dropOutdated();
      return isOver();
    },
  };
}
