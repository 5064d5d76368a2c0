import { setTimeout as pause } from "node:timers/promises";

/** One stream's interest in some instances. */
export interface WatchedInstances {
  /**
   * Resolves once every instance has a digest. False if any had none before, so that its earlier changes are unknown.
   */
  readonly wereKnown: Promise<boolean>;
  end(): void;
}

/** Detects which instance pages are out of date, for all browsers of a process at once. */
export interface InstanceWatch {
  /** @param names - `<machine>/<subject>` */
  watch(names: readonly string[]): WatchedInstances;
  /** Compare the digests of all watched instances. Calls share the next check, which starts after all of them. Never rejects. */
  check(): Promise<void>;
}

export interface InstanceWatchOptions {
  /** See `readInstanceDigests`. */
  readonly readDigests: (names: readonly string[]) => Promise<readonly string[]>;
  /** Called after a check that found changes or took a first digest. `changed` lists only the changes. */
  readonly onChecked: (changed: readonly string[]) => void;
  /** The shortest pause between two checks. */
  readonly pauseMs?: number;
}

const PAUSE_MS = 250;
/** A slow check lengthens the pause after it, so that checks occupy at most 20% of one connection. */
const PAUSE_PER_CHECK = 4;
const PAUSE_MAX_MS = 2_000;
/** Streams reconnect every few minutes; keeping their digests meanwhile saves re-reading their pages. */
const KEPT_MS = 30_000;
/** The digest after a failed check: pages re-read and show the outage, and re-read again when it is over. */
const FAILED = "failed";

interface Entry {
  streams: number;
  leftAtMs: number;
  digest?: string;
}

/** The watch checks only on request and when a stream opens. */
export function createInstanceWatch(options: InstanceWatchOptions): InstanceWatch {
  const { readDigests, onChecked, pauseMs = PAUSE_MS } = options;
  const entries = new Map<string, Entry>();
  let idle: Promise<unknown> = Promise.resolve();
  let next: Promise<void> | undefined;

  /** @returns how long to pause before the next check */
  async function compare(): Promise<number> {
    const startedAtMs = performance.now();
    for (const [name, { streams, leftAtMs }] of entries) {
      if (streams === 0 && startedAtMs - leftAtMs > KEPT_MS) entries.delete(name);
    }
    const watched = [...entries].filter(([, { streams }]) => streams > 0);
    if (watched.length === 0) return 0;
    const digests = await readDigests(watched.map(([name]) => name)).catch(() => undefined);
    const changed: string[] = [];
    let isAnyNew = false;
    for (const [at, [name, entry]] of watched.entries()) {
      const digest = digests?.[at] ?? FAILED;
      if (entry.digest === undefined) isAnyNew = true;
      // While checks fail, pages re-read at each one, so that they stay correct if only the check is failing.
      else if (entry.digest !== digest || digest === FAILED) changed.push(name);
      entry.digest = digest;
    }
    if (isAnyNew || changed.length > 0) onChecked(changed);
    const tookMs = performance.now() - startedAtMs;
    return pauseMs && Math.min(PAUSE_MAX_MS, Math.max(pauseMs, tookMs * PAUSE_PER_CHECK));
  }

  function check(): Promise<void> {
    if (next) return next;
    const compared = idle.then(() => {
      next = undefined;
      return compare();
    });
    idle = compared.then((ms) => pause(ms, undefined, { ref: false }));
    next = compared.then(() => {});
    return next;
  }

  return {
    check,
    watch(names) {
      const own = names.map((name) => {
        const entry = entries.get(name) ?? { streams: 0, leftAtMs: 0 };
        entries.set(name, entry);
        entry.streams += 1;
        return entry;
      });
      const wereKnown = own.every(({ digest }) => digest !== undefined);
      return {
        wereKnown: own.length === 0 ? Promise.resolve(true) : check().then(() => wereKnown),
        end() {
          for (const entry of own.splice(0)) {
            entry.streams -= 1;
            entry.leftAtMs = performance.now();
          }
        },
      };
    },
  };
}
