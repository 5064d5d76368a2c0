import { readBytesOf } from "../../kernel/in-flight-bytes.ts";
import type { LaneStore } from "../../ports/engine-store.ts";
import type { DeliveryRecord } from "../../ports/records.ts";
import { lacksEnvelope } from "./lane.ts";
import type { Lanes } from "./lanes.ts";

const LOADED_MAX = 200;
/** The group of the deliveries to machines. No relay has this name. */
const MACHINES = "";
/** Small events can keep the calls behind indefinitely, so each pause of this length ends with one small load. */
const PAUSE_MAX_MS = 1_000;
/** That load's part of the free memory. It always includes one event. */
const PART_WHILE_BEHIND = 1 / 16;

/**
 * Bounds the memory of buffered events. A large event is buffered without its envelope, which is loaded when it is the
 * event's turn and there is room. It therefore keeps its place in its lane, and delays no small event of another lane.
 */
export interface LargeEvents {
  /** The size above which a read leaves an envelope out; undefined if every envelope is read at once. */
  readonly envelopeBytesMax: number | undefined;
  /** Load the envelopes that fit. @returns undefined if none is needed or fits, or if a load is in flight */
  load(): Promise<void> | undefined;
  /** How many due events wait for service calls to end. */
  pausedCount(): number;
}

export function createLargeEvents(deps: {
  readonly store: Pick<LaneStore, "readEnvelopes">;
  readonly lanes: Pick<Lanes, "largeHeads" | "setEnvelope">;
  readonly inFlightBytes: number | undefined;
  readonly heldMax: number;
  readonly nowMs: () => number;
  /** Whether calls are waiting for memory. Events for machines are then slowed, because they make more calls. */
  readonly areCallsBehind: () => boolean;
}): LargeEvents {
  const { store, lanes, inFlightBytes, nowMs } = deps;
  const bytesMax = readBytesOf(inFlightBytes) / 2; // a start is written to both its instance and its call
  let loading: Promise<void> | undefined;
  let pausedUntilMs: number | undefined;

  const allowForMachines = (freeBytes: number): number => {
    const isBehind = deps.areCallsBehind();
    pausedUntilMs ??= nowMs() + PAUSE_MAX_MS;
    if (isBehind && nowMs() < pausedUntilMs) return 0;
    pausedUntilMs = undefined;
    return isBehind ? Math.ceil(freeBytes * PART_WHILE_BEHIND) : freeBytes;
  };

  const read = async (ids: readonly string[], freeBytes: number): Promise<void> => {
    const envelopes = await store.readEnvelopes(ids, freeBytes);
    for (const [at, envelope] of envelopes.entries()) lanes.setEnvelope(ids[at] ?? "", envelope);
  };

  /** The machines and each relay have an equal part of the memory, so that a slow relay delays only its own events. */
  const readNext = (heads: readonly DeliveryRecord[]): Promise<void> | undefined => {
    const groups = new Set(heads.map(groupOf));
    for (const group of groups) {
      const own = heads.filter((head) => groupOf(head) === group);
      const usedBytes = own.reduce((sum, { envelope }) => sum + envelope.length, 0);
      const freeBytes = Math.ceil(bytesMax / groups.size) - usedBytes;
      const ids = own.filter(lacksEnvelope).map(({ id }) => id);
      if (freeBytes <= 0 || ids.length === 0) continue;
      const allowedBytes = group === MACHINES ? allowForMachines(freeBytes) : freeBytes;
      if (allowedBytes > 0) return read(ids.slice(0, LOADED_MAX), allowedBytes);
    }
    return undefined;
  };

  return {
    // A buffer that is full of smaller envelopes takes at most a quarter of the budget, at two bytes per character.
    envelopeBytesMax:
      inFlightBytes !== undefined ? Math.ceil(inFlightBytes / 8 / deps.heldMax) : undefined,
    load() {
      const heads = loading ? [] : lanes.largeHeads(nowMs());
      if (heads.length === 0) return undefined;
      loading = readNext(heads)?.finally(() => {
        loading = undefined;
      });
      return loading;
    },
    pausedCount: () =>
      deps.areCallsBehind() ? lanes.largeHeads(nowMs()).filter(lacksEnvelope).length : 0,
  };
}

function groupOf({ kind, sink }: DeliveryRecord): string {
  return kind === "relay" ? sink : MACHINES;
}
