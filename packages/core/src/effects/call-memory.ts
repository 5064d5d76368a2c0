import type { CallHoldings } from "../dispatcher/batches/instance-cache.ts";
import type { Timers } from "../kernel/clock.ts";
import { estimateBytes } from "../kernel/estimate-bytes.ts";
import { type EffectOutcome, laneKey } from "../planner/work/work.ts";
import type { EffectRecord } from "../ports/records.ts";
import { isFirstLease } from "./first-lease.ts";
import { type CallChain, createSagaGrowth, DECAY } from "./saga-growth.ts";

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
/** For this long after a large call has returned, its saga counts as running. A result that cannot be committed then stops no others. */
const BETWEEN_CALLS_MS = 1_000;

/**
 * Limits the memory of calls, each of which holds its instance's context. Running calls and uncommitted results may take
 * half of the budget, and what those results need beyond their reservations an eighth. Calls that wait for a slot may take a
 * quarter. Small calls need only a slot, because all slots together hold at most an eighth of the budget with them.
 *
 * A saga's call also reserves what the following steps are expected to add, and the reservation passes to its next call.
 */
export interface CallMemory {
  /** The memory for calls that wait for a slot. */
  readonly waitingBytesMax: number;
  /**
   * Count a running call and the results that it and its saga's next calls are expected to return.
   *
   * @returns a function to call when it has ended
   */
  begin(effect: EffectRecord, bytes: number): () => void;
  /** @param callBytes - the size of the call, if it is known */
  noteResult(effect: EffectRecord, outcome: EffectOutcome, callBytes?: number): void;
  /** The memory that a call of this size needs with its result; 0 if that is small. */
  needOf(effect: EffectRecord, bytes: number): number;
  /** How many more calls with this need may start. If no large call or saga is running, one may, whatever its size. */
  roomFor(need: number): number;
  /** Whether uncommitted results have used up their part, or the first results of a service may be about to. */
  awaitsResults(): boolean;
  /** Whether uncommitted results had used up their part when they were last counted. */
  hasExcess(): boolean;
  /** Run `start`, in which new calls take over the reservations of the results that have just been committed. */
  handOver(start: () => void): void;
  /** Whether a new call can take over such a reservation. */
  continuesSaga(effect: EffectRecord): boolean;
  holdings(): CallHoldings;
}

/** A tracked call, while it runs or until its result is committed. */
interface MemoryReservation {
  readonly effect: EffectRecord;
  /** What it counts in the calls' half of the budget. */
  readonly bytes: number;
  /** The part of `bytes` for which there was no room, or that was not expected. */
  readonly excessBytes: number;
  readonly isLarge: boolean;
  readonly chain: CallChain | undefined;
}

export function createCallMemory(deps: {
  readonly inFlightBytes: number;
  readonly concurrency: number;
  readonly timers: Timers;
  readonly nowMs: () => number;
  /** The calls whose results are not committed yet. */
  readonly uncommittedIds: () => readonly string[];
  /** Whether a call is a step of a saga. Only those form chains, because another machine's could be endless. */
  readonly isSagaStep: (effect: EffectRecord) => boolean;
  /** Called when `PRESUMED_MS` has passed without a service's first result, so that more of its calls may start. */
  readonly onRoom: () => void;
}): CallMemory {
  const { inFlightBytes, concurrency, uncommittedIds } = deps;
  const [runningBytesMax, resultBytesMax] = [inFlightBytes / 2, inFlightBytes / 8];
  const smallBytesMax = inFlightBytes / 8 / concurrency;
  const presumedMax = Math.max(PRESUMED_CALLS_MIN, runningBytesMax / PRESUMED_BYTES);
  const calls = new Map<string, MemoryReservation>();
  const results = new Map<string, MemoryReservation & { readonly endedAtMs: number }>();
  const growth = createSagaGrowth();
  /** The expected size of a result, by service. */
  const expected = new Map<string, number>();
  /** The running calls of each service for which nothing is expected yet. */
  const presumed = new Map<string, Set<EffectRecord>>();
  /** The number of running items of each `forEach` with a large context, which they share. */
  const items = new Map<string, number>();
  let resultBytes = 0;
  let excessBytes = 0;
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

  const comingBytesOf = (effect: EffectRecord): number =>
    Math.max(expected.get(serviceOf(effect)) ?? 0, growth.expectedOf(effect));

  const freeBytes = (): number => runningBytesMax - runningBytes - resultBytes;

  const isSagaBetweenCalls = (): boolean => {
    const sinceMs = deps.nowMs() - BETWEEN_CALLS_MS;
    for (const { isLarge, chain, endedAtMs } of results.values())
      if (isLarge && chain !== undefined && endedAtMs > sinceMs) return true;
    return false;
  };

  const countResult = (held: MemoryReservation | undefined, change: 1 | -1): void => {
    if (held === undefined) return;
    resultBytes += change * held.bytes;
    excessBytes += change * held.excessBytes;
  };

  const needOf: CallMemory["needOf"] = (effect, bytes) => {
    const { groupId = "", contextBytes = 0 } = effect.call.forEach ?? {};
    const need = bytes + comingBytesOf(effect) + (items.has(groupId) ? 0 : contextBytes);
    return need > smallBytesMax ? need : 0;
  };

  const dropCommitted = (): void => {
    if (results.size === 0) return;
    const uncommitted = new Set(uncommittedIds());
    for (const [id, held] of results) {
      if (uncommitted.has(id)) continue;
      results.delete(id);
      countResult(held, -1);
      if (held.chain !== undefined) growth.offer(held.effect, held.chain);
    }
  };

  return {
    waitingBytesMax: inFlightBytes / 4,
    begin(effect, callBytes) {
      const service = serviceOf(effect);
      const bytes = callBytes + comingBytesOf(effect);
      const large = Math.sign(needOf(effect, callBytes));
      if (presumedMax < concurrency && !expected.has(service)) presume(service, effect);
      const chain = growth.take(effect);
      const hasRoom = large > 0 || bytes <= freeBytes();
      if (large > 0 || chain !== undefined || bytes >= TRACKED_BYTES_MIN)
        calls.set(effect.id, {
          effect,
          bytes,
          excessBytes: hasRoom ? 0 : bytes,
          isLarge: large > 0,
          chain,
        });
      largeCount += large;
      runningBytes += bytes;
      countItem(effect, 1);
      return () => {
        presumed.get(service)?.delete(effect);
        if (calls.get(effect.id)?.effect === effect) calls.delete(effect.id);
        largeCount -= large;
        runningBytes -= bytes;
        countItem(effect, -1);
      };
    },
    noteResult(effect, outcome, callBytes = estimateBytes(effect.call)) {
      const { id } = effect;
      const output = outcome.kind === "answered" ? estimateBytes(outcome.output) : 0;
      if (outcome.kind === "answered") expect(serviceOf(effect), output);
      const call = calls.get(id);
      if (call === undefined && callBytes + output < TRACKED_BYTES_MIN) return;
      const bytes = Math.max(callBytes + output, call?.bytes ?? 0);
      const reservedBytes = call === undefined ? 0 : call.bytes - call.excessBytes;
      const chain = deps.isSagaStep(effect)
        ? growth.extend(call?.chain, effect, callBytes, output)
        : undefined;
      const isLarge = call?.isLarge ?? false;
      const held = {
        effect,
        bytes,
        excessBytes: bytes - reservedBytes,
        isLarge,
        chain,
        endedAtMs: deps.nowMs(),
      };
      countResult(results.get(id), -1);
      countResult(held, 1);
      results.set(id, held);
    },
    needOf,
    roomFor(need) {
      if (need === 0) return Number.POSITIVE_INFINITY;
      dropCommitted();
      if (freeBytes() > 0) return Math.ceil(freeBytes() / need);
      return largeCount === 0 && !isSagaBetweenCalls() ? 1 : 0;
    },
    awaitsResults() {
      if (excessBytes > resultBytesMax) dropCommitted();
      let presumedCount = 0;
      for (const ofService of presumed.values()) presumedCount += ofService.size;
      return excessBytes > resultBytesMax || presumedCount >= presumedMax;
    },
    hasExcess: () => excessBytes > resultBytesMax,
    handOver(start) {
      dropCommitted();
      start();
      growth.endOffered();
    },
    continuesSaga: (effect) => growth.chainOf(effect) !== undefined,
    holdings() {
      dropCommitted();
      const sharedBytes = new Map<string, number>();
      // A call that was claimed has its own copy of the context.
      for (const { effect, bytes } of [...calls.values(), ...results.values()])
        if (isFirstLease(effect)) sharedBytes.set(laneKey(effect), bytes);
      return { sharedBytes, spareBytes: Math.max(0, freeBytes()) };
    },
  };
}

function serviceOf({ machineId, src }: EffectRecord): string {
  return `${machineId}/${src}`;
}
