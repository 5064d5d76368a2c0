import { setImmediate } from "node:timers/promises";
import type { EngineStores } from "../ports/engine-stores.ts";
import type { Project } from "../projects/define-project.ts";
import {
  createMemoryEngine,
  type MemoryEngine,
  type MemoryEngineOptions,
} from "../testing/kit/memory-engine.ts";

/** Where an engine dies: at its n-th call of a store from now on, before it is carried out or after. */
export interface Death {
  readonly atCall: number;
  readonly isCarriedOut: boolean;
}

/** An engine that can die as a process does: nothing is stopped, nothing is given back, no promise of it ever settles. */
export interface MortalEngine {
  readonly engine: MemoryEngine;
  /** Let it work; settles when the work is done or the engine is dead. @returns whether it is alive */
  live(work: (engine: MemoryEngine) => Promise<unknown>): Promise<boolean>;
  dieAt(death: Death): void;
}

/** The stores of a worker that can die. */
export interface Mortality {
  wrapStores(stores: EngineStores): EngineStores;
  /** Settles when the work is done or the worker is dead. @returns whether it is alive */
  live(work: Promise<unknown>): Promise<boolean>;
  dieAt(death: Death): void;
  die(): void;
  /** Settles when no call of a store is in flight, including those that the worker does not await. */
  idle(): Promise<void>;
}

type StoreCall = (...args: never[]) => Promise<unknown>;

const WRAPPED = ["lanes", "effects", "commands", "workers", "charts"] as const;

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
  const calls = Object.entries(store).map(([name, call]) => [name, wrap(call as StoreCall)]);
  return Object.fromEntries(calls);
}
