import { setTimeout as pause } from "node:timers/promises";

/** The registration of the instances that one live stream watches. */
export interface WatchedInstances {
  /**
   * Resolves once every instance has a digest. The value is false if an instance had no digest before, in which case
   * its earlier changes are unknown.
   */
  readonly wereKnown: Promise<boolean>;
  end(): void;
}

/** Detects which instance pages are out of date, for all browsers of a process at once. */
export interface InstanceWatch {
  /**
   * Start watching instances.
   *
   * @param names - each instance as `<machine>/<subject>`
   */
  watch(names: readonly string[]): WatchedInstances;
  /**
   * Compare the digests of all watched instances with the previous ones. Concurrent calls share one check, which starts
   * after all of those calls. Never rejects.
   */
  check(): Promise<void>;
}

export interface InstanceWatchOptions {
  /** See `readInstanceDigests`. */
  readonly readDigests: (names: readonly string[]) => Promise<readonly string[]>;
  /**
   * Called after a check that found changes or computed an instance's first digest. `changed` lists only the instances
   * that changed.
   */
  readonly onChecked: (changed: readonly string[]) => void;
  /** The shortest pause between two checks. */
  readonly pauseMs?: number;
}

const PAUSE_MS = 250;
/**
 * The pause after a check, as a multiple of the check's duration, so that checks occupy at most 20% of one connection.
 */
const PAUSE_PER_CHECK = 4;
const PAUSE_MAX_MS = 2_000;
/**
 * How long a digest is kept after its last stream closes. Streams reconnect every few minutes, and a kept digest saves
 * refetching the page.
 */
const KEPT_MS = 30_000;
/**
 * The digest stored after a failed check. It makes pages refetch and show the outage, and refetch again when the outage
 * is over.
 */
const FAILED = "failed";

interface Entry {
  streams: number;
  leftAtMs: number;
  digest?: string;
}

/** Create an instance watch. It has no timer of its own: it checks only when `check` is called or a stream opens. */
export function createInstanceWatch(options: InstanceWatchOptions): InstanceWatch {
  const { readDigests, onChecked, pauseMs = PAUSE_MS } = options;
  const entries = new Map<string, Entry>();
  let idle: Promise<unknown> = Promise.resolve();
  let next: Promise<void> | undefined;

  /**
   * Run one check.
   *
   * @returns how long to pause before the next check
   */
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
      // Report a change after every failed check, so that pages stay correct if only the digest query is failing.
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
