import { estimateBytes } from "../../kernel/estimate-bytes.ts";
import { laneKey } from "../../planner/work/work.ts";
import type { InstanceKey } from "../../ports/engine-store.ts";
import type { InstanceRecord } from "../../ports/records.ts";
import { isNextStep, type StepCommit } from "../../ports/step-commit.ts";
import { DEFAULT_LIMITS } from "../dispatcher-limits.ts";

const INSTANCES_MAX = 2_000;

/** A cached instance, or `none` if it did not exist. */
export type KnownInstance = InstanceRecord | "none";

/**
 * An LRU cache of the instances that this worker last read or wrote, so that a lane's next step needs no read. Entries
 * may be stale: a step's commit checks the revision, and any outcome without a step is replanned on fresh data.
 */
export interface InstanceCache {
  find(key: InstanceKey): KnownInstance | undefined;
  /** Cache the result of a read, unless an entry exists, which may be newer. */
  learn(key: InstanceKey, instance: KnownInstance): void;
  /** Cache the instances written by these commits. Finished instances are evicted. */
  keep(commits: readonly StepCommit[]): void;
  drop(key: InstanceKey): void;
  clear(): void;
}

interface Entry {
  readonly instance: KnownInstance;
  readonly bytes: number;
}

/** @param bytesMax - the memory that the instances may take together. An instance above it is never cached. */
export function createInstanceCache(bytesMax = DEFAULT_LIMITS.cacheBytesMax): InstanceCache {
  /** Ordered by use: the first entry is the least recently used. */
  const entries = new Map<string, Entry>();
  let totalBytes = 0;

  const remove = (name: string): void => {
    totalBytes -= entries.get(name)?.bytes ?? 0;
    entries.delete(name);
  };

  const put = (name: string, instance: KnownInstance): void => {
    remove(name);
    const bytes = estimateBytes(instance === "none" ? null : instance.snapshot);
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
      if (found === undefined) return undefined;
      entries.delete(name);
      entries.set(name, found);
      return found.instance;
    },
    learn(key, instance) {
      const name = laneKey(key);
      if (!entries.has(name)) put(name, instance);
    },
    keep(commits) {
      for (const [at, commit] of commits.entries()) {
        const { machineId, subject, instance } = commit;
        if (instance === undefined || isNextStep(commit, commits[at + 1])) continue;
        const name = laneKey({ machineId, subject });
        if (instance.status === "active")
          put(name, instanceAfter({ machineId, subject }, instance));
        else remove(name);
      }
    },
    drop: (key) => remove(laneKey(key)),
    clear() {
      entries.clear();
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
