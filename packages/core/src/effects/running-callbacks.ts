import type { RunningCallback } from "../instances/actors/call-host.ts";
import type { Logger } from "../kernel/logger.ts";
import type { EffectRecord } from "../ports/records.ts";

/** The `fromCallback` actors that run in this worker. Each holds the lease of its call, and no slot among the running calls. */
export interface RunningCallbacks {
  add(effect: EffectRecord, callback: RunningCallback): void;
  /** The callback with this serial number in the instance of `effect`. */
  find(effect: EffectRecord, serial: number): RunningCallback | undefined;
  /** Stop those that match, running their cleanup. */
  stop(isMeant: (effect: EffectRecord) => boolean): readonly EffectRecord[];
  /** The same within one instance, without looking at the others. */
  stopIn(instance: InstanceName, isMeant: (effect: EffectRecord) => boolean): void;
  effects(): readonly EffectRecord[];
}

type InstanceName = Pick<EffectRecord, "machineId" | "subject">;

interface Entry {
  readonly effect: EffectRecord;
  readonly callback: RunningCallback;
}

/** An empty set of callbacks. */
export function createRunningCallbacks(logger: Logger): RunningCallbacks {
  const byInstance = new Map<string, readonly Entry[]>();
  const keyOf = ({ machineId, subject }: InstanceName): string => `${machineId}\0${subject}`;

  const stopAt = (key: string, isMeant: (effect: EffectRecord) => boolean): EffectRecord[] => {
    const entries = byInstance.get(key) ?? [];
    const stopped = entries.filter(({ effect }) => isMeant(effect));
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
      stopAt(key, ({ id }) => id === effect.id); // its lease ran out, and this worker claimed it again
      byInstance.set(key, [...(byInstance.get(key) ?? []), { effect, callback }]);
    },
    find: (effect, serial) =>
      byInstance.get(keyOf(effect))?.find((entry) => entry.effect.call.actor?.serial === serial)
        ?.callback,
    stop: (isMeant) => [...byInstance.keys()].flatMap((key) => stopAt(key, isMeant)),
    stopIn(instance, isMeant) {
      if (byInstance.size > 0) stopAt(keyOf(instance), isMeant);
    },
    effects: () => [...byInstance.values()].flat().map(({ effect }) => effect),
  };
}
