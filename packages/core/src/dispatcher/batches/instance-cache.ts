import { estimateBytes } from "../../kernel/estimate-bytes.ts";
import { laneKey } from "../../planner/work/work.ts";
import type { InstanceKey } from "../../ports/engine-store.ts";
import type { InstanceRecord } from "../../ports/records.ts";
import { isNextStep, type StepCommit } from "../../ports/step-commit.ts";
import { DEFAULT_LIMITS } from "../dispatcher-limits.ts";

const INSTANCES_MAX = 2_000;
/** A smaller instance stays in the cache's budget during its call. Must equal `TRACKED_BYTES_MIN`. */
const CALLING_BYTES_MIN = 65_536;
/** A call that holds this part of an instance's size shares its data. The rest is the state around the context. */
const SHARED_PART_MIN = 3 / 4;

/** What service calls hold of the memory for work in flight. */
export interface CallHoldings {
  /** By lane, the memory of a call that has the context of the instance's commit, and not a copy of it. */
  readonly sharedBytes: ReadonlyMap<string, number>;
  /** What is free for the instances of calls that wait in the store. */
  readonly spareBytes: number;
}

/** A cached instance, or `none` if it did not exist. */
export type KnownInstance = InstanceRecord | "none";

/**
 * An LRU cache of the instances that this worker last read or wrote, so that a lane's next step needs no read. Entries
 * may be stale: a step's commit checks the revision, and any outcome without a step is replanned on fresh data.
 *
 * A large instance that has made a call counts as work in flight instead. Evicting it would free nothing, because the call
 * holds the same context.
 */
export interface InstanceCache {
  find(key: InstanceKey): KnownInstance | undefined;
  /** Cache the result of a read, unless an entry exists, which may be newer. */
  learn(key: InstanceKey, instance: KnownInstance): void;
  /** Cache the instances written by these commits. Finished instances are evicted. */
  keep(commits: readonly StepCommit[]): void;
  /**
   * Move the instances that no longer count as work in flight into the cache's own budget.
   *
   * @param isBusy - whether a lane's step is in flight, so that its calls may not have started yet
   */
  trim(findHoldings: () => CallHoldings | undefined, isBusy: (key: InstanceKey) => boolean): void;
  drop(key: InstanceKey): void;
  clear(): void;
}

interface Entry {
  readonly instance: KnownInstance;
  readonly bytes: number;
}

/** @param bytesMax - the memory for the instances that are not work in flight. One above it is not kept. */
export function createInstanceCache(bytesMax = DEFAULT_LIMITS.cacheBytesMax): InstanceCache {
  /** Ordered by use: the first entry is the least recently used. */
  const entries = new Map<string, Entry>();
  /** The instances that count as work in flight, in the order of their calls. */
  const calling = new Map<string, Entry & { readonly instance: InstanceRecord }>();
  let totalBytes = 0;

  const remove = (name: string): void => {
    totalBytes -= entries.get(name)?.bytes ?? 0;
    entries.delete(name);
    calling.delete(name);
  };

  const put = (name: string, instance: KnownInstance, bytes: number): void => {
    remove(name);
    if (bytes > bytesMax) return;
    entries.set(name, { instance, bytes });
    totalBytes += bytes;
    while (entries.size > INSTANCES_MAX || totalBytes > bytesMax) {
      const [oldest] = entries.keys();
      remove(oldest as string);
    }
  };

  return {
    find(key) {
      const name = laneKey(key);
      const found = entries.get(name);
      if (found === undefined) return calling.get(name)?.instance;
      entries.delete(name);
      entries.set(name, found);
      return found.instance;
    },
    learn(key, instance) {
      const name = laneKey(key);
      if (entries.has(name) || calling.has(name)) return;
      put(name, instance, estimateBytes(instance === "none" ? null : instance.snapshot));
    },
    keep(commits) {
      for (const [at, commit] of commits.entries()) {
        const { machineId, subject, instance } = commit;
        if (instance === undefined || isNextStep(commit, commits[at + 1])) continue;
        const name = laneKey({ machineId, subject });
        if (instance.status !== "active") {
          remove(name);
          continue;
        }
        const after = instanceAfter({ machineId, subject }, instance);
        const bytes = estimateBytes(after.snapshot);
        if (bytes >= CALLING_BYTES_MIN && (commit.effects.length > 0 || calling.has(name))) {
          remove(name);
          calling.set(name, { instance: after, bytes });
        } else put(name, after, bytes);
      }
    },
    trim(findHoldings, isBusy) {
      if (calling.size === 0) return;
      const holdings = findHoldings();
      let spareBytes = holdings?.spareBytes ?? 0;
      for (const [name, { instance, bytes }] of calling) {
        const isShared = (holdings?.sharedBytes.get(name) ?? 0) >= SHARED_PART_MIN * bytes;
        if (isShared || isBusy(instance)) continue;
        if (bytes <= spareBytes && calling.size <= INSTANCES_MAX) spareBytes -= bytes;
        else put(name, instance, bytes);
      }
    },
    drop: (key) => remove(laneKey(key)),
    clear() {
      entries.clear();
      calling.clear();
      totalBytes = 0;
    },
  };
}

/** The instance record after a commit. */
export function instanceAfter(
  { machineId, subject }: InstanceKey,
  written: NonNullable<StepCommit["instance"]>,
): InstanceRecord {
  const { chartId, revision, status, phase, states, snapshot, correlationId } = written;
  return { machineId, subject, chartId, revision, status, phase, states, snapshot, correlationId };
}
