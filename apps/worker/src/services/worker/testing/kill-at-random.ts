import type { CrashScene } from "./crash-scene.ts";
import type { WorkerProcess } from "./start-worker.ts";

/**
 * An exclusive upper bound for the random number of service calls between a replacement worker's start and the next
 * kill.
 */
const CALLS_BEFORE_NEXT_MAX = 20;

/**
 * Kills are spread over this fraction of the expected service calls, so that all kills happen before the sagas finish.
 */
const SPREAD = 0.7;

export interface RandomKills {
  readonly scene: CrashScene;
  /** The workers that are currently running. */
  readonly workers: readonly WorkerProcess[];
  readonly count: number;
  readonly seed: number;
  /** The number of service calls that the same workload makes without kills. The kills are spread over these calls. */
  readonly calls: number;
}

/**
 * Repeatedly kill a worker and start a replacement. The seed determines which worker is killed and when. Time is
 * measured in service calls, so it does not depend on the machine's speed. The other workers continue while a
 * replacement starts. If the next kill is due before the replacement has started, service calls block until it has.
 *
 * @returns `done`, which resolves after the last kill and replacement
 */
export function killAtRandom(kills: RandomKills): { readonly done: Promise<void> } {
  const { scene, count, calls } = kills;
  const random = seededRandom(kills.seed);
  const running = [...kills.workers];
  const moments = Array.from({ length: count }, () => Math.floor(random() * calls * SPREAD)).sort(
    (one, other) => one - other,
  );
  let made = 0;
  let replacement: Promise<unknown> | undefined;
  let finish: () => void = () => undefined;
  let fail: (error: unknown) => void = () => undefined;
  const done = new Promise<void>((resolve, reject) => {
    finish = resolve;
    fail = reject;
  });

  const killOne = async (): Promise<void> => {
    const [victim] = running.splice(Math.floor(random() * running.length), 1);
    await victim?.kill();
    running.push(await scene.startWorker());
    if (moments[0] === undefined) finish();
    else moments[0] = Math.max(moments[0], made + Math.floor(random() * CALLS_BEFORE_NEXT_MAX));
  };

  scene.services.onCall = async () => {
    made += 1;
    const [moment] = moments;
    if (moment === undefined || made < moment) return;
    if (replacement !== undefined) return void (await replacement);
    moments.shift();
    replacement = killOne()
      .catch(fail)
      .finally(() => {
        replacement = undefined;
      });
  };
  return { done };
}

/** A seeded generator of numbers in [0, 1): mulberry32. */
function seededRandom(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}
