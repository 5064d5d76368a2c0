import type { InputReport } from "../dead-letters/input-report.ts";
import type { IntakeRecord, IntakeStore } from "../ports/intake-store.ts";

/**
 * A key is unbound once this many inspections in a row have found that no worker lists it, which takes about a minute. During a
 * rolling deploy, an old worker would otherwise unbind the keys that the new ones have added.
 */
const UNLISTED_INSPECTIONS = 6;

/** Keeps what the broker cannot tell about an intake: whether it has ever received a message, and which keys were bound. */
export interface IntakeRecorder {
  /** Note the arrival of a message. */
  arrived(): void;
  /** Update the stored record, and unbind removed keys. Never rejects, because the next inspection tries again. */
  sync(): Promise<void>;
  /** The update in flight, if any. */
  settled(): Promise<void> | undefined;
  report(): Pick<InputReport, "silentSinceMs">;
}

interface RecorderOptions {
  readonly name: string;
  /** The intake's `routingKeys`. */
  readonly keys: readonly string[];
  readonly store: Pick<IntakeStore, "updateRecord">;
  unbind(key: string): Promise<void>;
  /** Called at the first message of an intake that was reported as silent. */
  readonly onFirstMessage?: (() => void) | undefined;
}

export function createIntakeRecorder(options: RecorderOptions): IntakeRecorder {
  const { name, keys, store } = options;
  let record: IntakeRecord | undefined;
  let hasReceived = false;
  let syncing: Promise<void> | undefined;
  /** How often each entry of `record.keys` has been read unchanged. */
  let sightings = new Map<string, number>();

  const update = (unbound?: string) =>
    store.updateRecord(name, (stored, nowMs) => ({
      sinceMs: stored?.sinceMs ?? nowMs,
      hasReceived: hasReceived || stored?.hasReceived === true,
      keys: [
        ...(stored?.keys ?? []).filter(([key]) => key !== unbound && !keys.includes(key)),
        ...keys.map((key) => [key, nowMs] as const),
      ],
    }));

  const run = async (): Promise<void> => {
    if (record?.hasReceived && keys.length === 0) return;
    record = await update();
    const others = record.keys.filter(([key]) => !keys.includes(key));
    sightings = new Map(others.map(String).map((one) => [one, (sightings.get(one) ?? 0) + 1]));
    for (const entry of others) {
      if ((sightings.get(String(entry)) ?? 0) <= UNLISTED_INSPECTIONS) continue;
      await options.unbind(entry[0]);
      await update(entry[0]);
    }
    if (hasReceived && !record.hasReceived) record = await update();
  };
  const sync = (): Promise<void> => {
    syncing ??= run()
      .catch(() => undefined)
      .finally(() => {
        syncing = undefined;
      });
    return syncing;
  };

  return {
    arrived() {
      if (hasReceived) return;
      hasReceived = true;
      if (record?.hasReceived) return;
      if (record !== undefined) options.onFirstMessage?.();
      void sync();
    },
    sync,
    settled: () => syncing,
    report: () =>
      record === undefined || record.hasReceived || hasReceived
        ? {}
        : { silentSinceMs: record.sinceMs },
  };
}
