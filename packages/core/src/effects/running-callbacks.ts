import type { RunningCallback } from "../instances/actors/call-host.ts";
import type { Logger } from "../kernel/logger.ts";
import type { EffectRecord } from "../ports/records.ts";

/**
 * The `fromCallback` actors running in this worker. Each holds its call's lease but does not use a concurrency slot.
 */
export interface RunningCallbacks {
  add(effect: EffectRecord, callback: RunningCallback): void;
  /** The callback with this serial number in the instance of `effect`. */
  find(effect: EffectRecord, serial: number): RunningCallback | undefined;
  /** Stop the matching callbacks and run their cleanup. */
  stop(matches: (effect: EffectRecord) => boolean): readonly EffectRecord[];
  /** Like `stop`, but scans only one instance's callbacks. */
  stopIn(instance: InstanceName, matches: (effect: EffectRecord) => boolean): void;
  effects(): readonly EffectRecord[];
}

type InstanceName = Pick<EffectRecord, "machineId" | "subject">;

interface Entry {
  readonly effect: EffectRecord;
  readonly callback: RunningCallback;
}

export function createRunningCallbacks(logger: Logger): RunningCallbacks {
  const byInstance = new Map<string, readonly Entry[]>();
  const keyOf = ({ machineId, subject }: InstanceName): string => `${machineId}\0${subject}`;

  const stopAt = (key: string, matches: (effect: EffectRecord) => boolean): EffectRecord[] => {
    const entries = byInstance.get(key) ?? [];
    const stopped = entries.filter(({ effect }) => matches(effect));
    if (stopped.length === entries.length) byInstance.delete(key);
    else
      byInstance.set(
        key,
        entries.filter((entry) => !stopped.includes(entry)),
      );
    for (const { effect, callback } of stopped) {
      try {
        callback.dispose();
      } catch (error) {
        logger.warn("the cleanup of a callback failed", { effectId: effect.id, error });
      }
    }
    return stopped.map(({ effect }) => effect);
  };

  return {
    add(effect, callback) {
      const key = keyOf(effect);
      stopAt(key, ({ id }) => id === effect.id); // stop an earlier copy of this callback, left running if its lease expired and this worker claimed it again
      byInstance.set(key, [...(byInstance.get(key) ?? []), { effect, callback }]);
    },
    find: (effect, serial) =>
      byInstance.get(keyOf(effect))?.find((entry) => entry.effect.call.actor?.serial === serial)
        ?.callback,
    stop: (matches) => [...byInstance.keys()].flatMap((key) => stopAt(key, matches)),
    stopIn(instance, matches) {
      if (byInstance.size > 0) stopAt(keyOf(instance), matches);
    },
    effects: () => [...byInstance.values()].flat().map(({ effect }) => effect),
  };
}
