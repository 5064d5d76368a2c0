import type { Timers } from "../kernel/clock.ts";
import { estimateBytes } from "../kernel/estimate-bytes.ts";
import type { EffectOutcome } from "../planner/work/work.ts";
import type { EffectRecord } from "../ports/records.ts";

/** Smaller results and `forEach` contexts are not tracked. The number of calls already limits their memory. */
export const TRACKED_BYTES_MIN = 65_536;
/**
 * A service that has not returned a result yet may return large ones, all at once. For the {@link PRESUMED_MS} after its very
 * first call, only as many of its calls start as results of this size would fit. It is what a result of 1 MB and its JSON take
 * at two bytes per character.
 */
const PRESUMED_BYTES = 4_000_000;
const PRESUMED_MS = 500;
/** How many such calls may start together, however small the budget. */
const PRESUMED_CALLS_MIN = 32;
/** How much of the expected size of a service's results remains after a smaller result. */
const DECAY = 0.9;

/**
 * Limits the memory of calls, each of which holds its instance's context. Running calls and uncommitted results may take
 * half of the budget, and those results alone an eighth. Calls that wait for a slot may take a quarter. Small calls
 * need only a slot, because all slots together hold at most an eighth of the budget with them.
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
  /** The memory that a call of this size needs with its result; 0 if that is small. */
  needOf(effect: EffectRecord, bytes: number): number;
  /** How many more calls with this need may start. One large call may always run, whatever its size. */
  roomFor(need: number): number;
  /** Whether uncommitted results have used up their part, or the first results of a service may be about to. */
  awaitsResults(): boolean;
}

export function createCallMemory(deps: {
  readonly inFlightBytes: number;
  readonly concurrency: number;
  readonly timers: Timers;
  /** The calls whose results are not committed yet. */
  readonly uncommittedIds: () => readonly string[];
  /** Called when time alone has made room. */
  readonly onRoom: () => void;
}): CallMemory {
  const { inFlightBytes, concurrency, uncommittedIds } = deps;
  const [runningBytesMax, resultBytesMax] = [inFlightBytes / 2, inFlightBytes / 8];
  const smallBytesMax = inFlightBytes / 8 / concurrency;
  const presumedMax = Math.max(PRESUMED_CALLS_MIN, runningBytesMax / PRESUMED_BYTES);
  const results = new Map<string, number>();
  /** The expected size of a result, by service. */
  const expected = new Map<string, number>();
  /** The running calls of each service for which nothing is expected yet. */
  const presumed = new Map<string, Set<EffectRecord>>();
  /** The number of running items of each `forEach` with a large context, which they share. */
  const items = new Map<string, number>();
  let resultBytes = 0;
  let runningBytes = 0;
  let largeCount = 0;

  const countItem = ({ call: { forEach } }: EffectRecord, change: 1 | -1): void => {
    if (forEach?.contextBytes === undefined) return;
    const before = items.get(forEach.groupId) ?? 0;
    const after = before + change;
    if (before === 0 || after === 0) runningBytes += change * forEach.contextBytes;
    if (after === 0) items.delete(forEach.groupId);
    else items.set(forEach.groupId, after);
  };

  const expect = (service: string, bytes: number): void => {
    expected.set(service, Math.max(bytes, Math.floor(DECAY * (expected.get(service) ?? 0))));
    presumed.delete(service);
  };

  const presume = (service: string, effect: EffectRecord): void => {
    if (!presumed.has(service))
      deps.timers.after(PRESUMED_MS, () => {
        if (!presumed.has(service)) return;
        expect(service, 0);
        deps.onRoom();
      });
    presumed.set(service, (presumed.get(service) ?? new Set<EffectRecord>()).add(effect));
  };

  const needOf: CallMemory["needOf"] = (effect, bytes) => {
    const { groupId = "", contextBytes = 0 } = effect.call.forEach ?? {};
    const need =
      bytes + (expected.get(serviceOf(effect)) ?? 0) + (items.has(groupId) ? 0 : contextBytes);
    return need > smallBytesMax ? need : 0;
  };

  const dropCommitted = (): void => {
    const uncommitted = new Set(results.size > 0 ? uncommittedIds() : []);
    for (const [id, bytes] of results) {
      if (uncommitted.has(id)) continue;
      results.delete(id);
      resultBytes -= bytes;
    }
  };

  return {
    waitingBytesMax: inFlightBytes / 4,
    begin(effect, callBytes) {
      const service = serviceOf(effect);
      const result = expected.get(service);
      const bytes = callBytes + (result ?? 0);
      const large = Math.sign(needOf(effect, callBytes));
      if (result === undefined && presumedMax < concurrency) presume(service, effect);
      largeCount += large;
      runningBytes += bytes;
      countItem(effect, 1);
      return () => {
        presumed.get(service)?.delete(effect);
        largeCount -= large;
        runningBytes -= bytes;
        countItem(effect, -1);
      };
    },
    noteResult(effect, outcome, callBytes = estimateBytes(effect.call)) {
      const { id } = effect;
      const output = outcome.kind === "answered" ? estimateBytes(outcome.output) : 0;
      if (outcome.kind === "answered") expect(serviceOf(effect), output);
      const bytes = callBytes + output;
      if (bytes < TRACKED_BYTES_MIN) return;
      resultBytes += bytes - (results.get(id) ?? 0);
      results.set(id, bytes);
    },
    needOf,
    roomFor(need) {
      if (need === 0) return Number.POSITIVE_INFINITY;
      dropCommitted();
      const freeBytes = runningBytesMax - runningBytes - resultBytes;
      return Math.max(largeCount === 0 ? 1 : 0, Math.ceil(freeBytes / need));
    },
    awaitsResults() {
      if (resultBytes > resultBytesMax) dropCommitted();
      let presumedCount = 0;
      for (const calls of presumed.values()) presumedCount += calls.size;
      return resultBytes > resultBytesMax || presumedCount >= presumedMax;
    },
  };
}

function serviceOf({ machineId, src }: EffectRecord): string {
  return `${machineId}/${src}`;
}
