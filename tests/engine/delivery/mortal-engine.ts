import { setImmediate } from "node:timers/promises";
import type { EngineStores } from "../../../packages/core/src/ports/engine-stores.ts";
import type { Project } from "../../../packages/core/src/projects/define-project.ts";
import {
  createMemoryEngine,
  type MemoryEngine,
  type MemoryEngineOptions,
} from "../../../packages/core/src/testing/kit/memory-engine.ts";

/**
 * The point at which an engine crashes: its `atCall`-th store call from now, after the call takes effect if
 * `isCarriedOut`, otherwise before.
 */
export interface Death {
  readonly atCall: number;
  readonly isCarriedOut: boolean;
}

/** An engine that can simulate a process crash: it does no cleanup, releases nothing, and its promises never settle. */
export interface MortalEngine {
  readonly engine: MemoryEngine;
  /**
   * Run work until it finishes or the engine crashes.
   *
   * @returns whether the engine is still alive
   */
  live(work: (engine: MemoryEngine) => Promise<unknown>): Promise<boolean>;
  dieAt(death: Death): void;
}

/** Wraps a worker's stores to simulate a crash. */
export interface Mortality {
  wrapStores(stores: EngineStores): EngineStores;
  /**
   * Wait until the work finishes or the worker crashes.
   *
   * @returns whether the worker is still alive
   */
  live(work: Promise<unknown>): Promise<boolean>;
  dieAt(death: Death): void;
  die(): void;
  /** Resolves when no store call is in flight, including calls that the worker does not await. */
  idle(): Promise<void>;
}

type StoreCall = (...args: never[]) => Promise<unknown>;

const WRAPPED = ["lanes", "effects", "gates", "commands", "workers", "charts"] as const;

export function createMortalEngine(project: Project, options: MemoryEngineOptions): MortalEngine {
  const { wrapStores, live, dieAt } = createMortality();
  const engine = createMemoryEngine(project, { ...options, wrapStores });
  return { engine, live: (work) => live(work(engine)), dieAt };
}

export function createMortality(): Mortality {
  let calls = 0;
  let death: Death | undefined;
  let die: () => void = () => undefined;
  const died = new Promise<false>((resolve) => {
    die = () => resolve(false);
  });
  let isDead = false;
  const inFlight = new Set<Promise<unknown>>();

  const end = (): Promise<never> => {
    isDead = true;
    die();
    return new Promise(() => undefined);
  };

  const mortal =
    (call: StoreCall): StoreCall =>
    async (...args) => {
      if (isDead) return end();
      calls += 1;
      const isLast = death !== undefined && calls >= death.atCall;
      if (isLast && death?.isCarriedOut === false) return end();
      const pending = Promise.resolve(call(...args));
      inFlight.add(pending);
      const answer = await pending.finally(() => inFlight.delete(pending));
      return isLast || isDead ? end() : answer;
    };

  return {
    wrapStores(stores) {
      const wrapped = WRAPPED.map((name) => [name, everyCall(stores[name], mortal)]);
      return { ...stores, ...Object.fromEntries(wrapped) } as EngineStores;
    },
    live: (work) => Promise.race([work.then(() => !isDead), died]),
    dieAt({ atCall, isCarriedOut }) {
      death = { atCall: calls + atCall, isCarriedOut };
    },
    die: () => void end(),
    async idle() {
      do {
        await Promise.allSettled(inFlight);
        await setImmediate();
      } while (inFlight.size > 0);
    },
  };
}

function everyCall(store: object, wrap: (call: StoreCall) => StoreCall): object {
  // `firstKeyTag` is synchronous, and sends nothing to the store.
  const calls = Object.entries(store)
    .filter(([name]) => name !== "firstKeyTag")
    .map(([name, call]) => [name, wrap(call as StoreCall)]);
  return { ...store, ...Object.fromEntries(calls) };
}
