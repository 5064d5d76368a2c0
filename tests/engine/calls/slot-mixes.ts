// Generates mixes of waiting calls, frees a worker's slots, and judges which calls get them.

import type { ServiceCall } from "../../../packages/core/src/charts/logic.ts";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import type { Envelope } from "../../../packages/core/src/envelope/envelope.ts";
import { START_EVENT } from "../../../packages/core/src/envelope/event-names.ts";
import { silentLogger } from "../../../packages/core/src/kernel/logger.ts";
import { defineProject, type Project } from "../../../packages/core/src/projects/define-project.ts";
import type {
  MachineDefinition,
  ServicePolicy,
} from "../../../packages/core/src/projects/project.ts";
import { createOnceRunner } from "../../../packages/core/src/runtime/single-runs/run-once.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { seededRandom } from "../../../packages/core/src/testing/fixtures/inputs/error-texts.ts";
import type { EngineContractOptions } from "../../../packages/core/src/testing/fixtures/stores/contract-stores.ts";

export const HOUR_MS = 3_600_000;
const UNLIMITED = "unlimited";

interface Kind {
  /** A saga's call waits for a slot in the store. Without a limit, another machine's waits in memory. */
  readonly isSaga: boolean;
  readonly limit?: ServicePolicy;
  readonly startsMax?: number;
}

const KINDS = {
  order: { isSaga: true },
  report: { isSaga: true },
  mail: { isSaga: false },
  audit: { isSaga: false },
  bill: { isSaga: true, limit: { perKey: { key: ({ subject }) => subject, concurrency: 1 } } },
  payout: { isSaga: true, limit: { concurrency: 100 } },
  sync: { isSaga: false, limit: { concurrency: 100 } },
  throttled: { isSaga: true, limit: { rate: { limit: 1, perMs: HOUR_MS } }, startsMax: 1 },
  idle: { isSaga: true, limit: { concurrency: 100 }, startsMax: 0 },
} satisfies Record<string, Kind>;

type Name = keyof typeof KINDS;
const kindOf = (name: Name): Kind => KINDS[name];
const isUnlimited = (name: string): boolean => kindOf(name as Name).limit === undefined;
const sourceOf = (name: string): string => (isUnlimited(name) ? UNLIMITED : name);

export interface Mix {
  readonly slots: number;
  /** The machines, in the project's order. */
  readonly declared: readonly Name[];
  /** How many instances of each machine start, in this order. Each makes one call. */
  readonly arrivals: readonly (readonly [Name, number])[];
  /** How many of the oldest calls end together. The list is repeated until no call is left. */
  readonly bursts: readonly number[];
}

export function drawMix(seed: number): Mix {
  const random = seededRandom(Math.imul(seed, 0x9e3779b1));
  const upTo = (max: number): number => 1 + Math.floor(random() * max);
  const shuffled = (names: readonly Name[]): Name[] =>
    names
      .map((name) => ({ name, rank: random() }))
      .sort((first, second) => first.rank - second.rank)
      .map(({ name }) => name);
  const slots = upTo(6);
  const declared = shuffled(Object.keys(KINDS) as Name[]).slice(0, 1 + upTo(6));
  const burstMax = random() < 0.4 ? 1 : slots;
  return {
    slots,
    declared,
    arrivals: shuffled(declared).map((name) => [name, name === "idle" ? 0 : slots + upTo(6)]),
    bursts: Array.from({ length: 5 }, () => upTo(burstMax)),
  };
}

/** One worker under test. */
export interface Scheduler {
  /** Publish each group of envelopes to the topic `in`, and begin to work. */
  begin(groups: readonly (readonly Envelope[])[]): Promise<void>;
  /** Let the worker run until it has had the chance to meet this condition. */
  settle(isMet: () => boolean): Promise<unknown>;
  close(): Promise<void>;
}

export type OpenScheduler = (project: Project, slots: number) => Promise<Scheduler>;

/** A single run, which takes all arrivals in one batch. */
export function singleRun(
  { makeStores }: EngineContractOptions,
  settle: Scheduler["settle"],
): OpenScheduler {
  return async (project, concurrency) => {
    const under = await makeStores({ project, leaseMs: HOUR_MS, effectLeaseMs: HOUR_MS });
    const stores = under.storesOf("worker");
    await stores.workers.register({ host: "h", pid: 1, version: "1", machines: [] });
    const parts = { project, charts: under.charts, stores, keys: undefined, logger: silentLogger };
    let run: Promise<unknown> | undefined;
    return {
      async begin(groups) {
        await under.publish("in", groups.flat());
        run = createOnceRunner({ ...parts, concurrency }).runOnce();
      },
      settle,
      async close() {
        await run;
        await under.close();
      },
    };
  };
}

/** The envelopes that start `count` instances of a machine of {@link projectOf}. */
export function startsOf(name: string, count: number): readonly Envelope[] {
  return Array.from({ length: count }, (_, index) =>
    createEnvelope({ type: name, source: "/test", subject: `${name}-${index}` }),
  );
}

export function projectOf(machines: Readonly<Record<string, MachineDefinition>>): Project {
  return defineProject({
    name: "shop",
    machines: Object.values(machines),
    routes: Object.keys(machines).map((machine) => ({
      topic: "in",
      type: machine,
      machine,
      event: START_EVENT,
    })),
  });
}

export function machineOf(
  name: Name,
  call: (call: ServiceCall) => Promise<null>,
): MachineDefinition {
  const { isSaga, limit } = kindOf(name);
  const services = { call: { ...limit, timeoutMs: HOUR_MS } };
  if (isSaga) {
    const saga = defineSaga(name).step("call", { invoke: "call" });
    return { chart: saga.build(), logic: { ...saga.logic(), services: { call } }, services };
  }
  const states = { calling: { invoke: { src: "call", onDone: "done" } }, done: { type: "final" } };
  return {
    chart: { id: name, initial: "calling", states },
    logic: { services: { call } },
    services,
  };
}

/** Who got the slots that were freed together. */
interface Refill {
  readonly freed: number;
  readonly served: readonly string[];
  /** The sources that could have started a further call afterwards. */
  readonly waiting: readonly string[];
}

/** Run a mix to its end. @returns the first violation of the rules for slots, if any */
export async function findUnfairSlot(mix: Mix, open: OpenScheduler): Promise<string | undefined> {
  const left = new Map<string, number>();
  for (const [name, count] of mix.arrivals) {
    left.set(name, Math.min(count, kindOf(name).startsMax ?? count));
  }
  const waiting = (): string[] => [...left].filter(([, count]) => count > 0).map(([one]) => one);
  const running: (() => void)[] = [];
  const served: string[] = [];
  let isClosing = false;
  const callOf = (source: string) => (): Promise<null> =>
    new Promise((resolve) => {
      if (isClosing) return resolve(null);
      served.push(source);
      left.set(source, (left.get(source) ?? 0) - 1);
      running.push(() => resolve(null));
    });
  const machines = mix.declared.map((name) => [name, machineOf(name, callOf(name))]);
  const scheduler = await open(projectOf(Object.fromEntries(machines)), mix.slots);
  const isFilled = (): boolean =>
    running.length === mix.slots || (running.length < mix.slots && waiting().length === 0);
  const refills: Refill[] = [];
  try {
    await scheduler.begin(mix.arrivals.map(([name, count]) => startsOf(name, count)));
    await scheduler.settle(isFilled);
    while (isFilled() && waiting().length > 0) {
      const freed = mix.bursts[refills.length % mix.bursts.length] ?? 1;
      served.length = 0;
      for (const end of running.splice(0, freed)) end();
      await scheduler.settle(isFilled);
      refills.push({ freed, served: [...served], waiting: waiting() });
    }
    const unfilled = `${running.length} calls run on ${mix.slots} slots while [${waiting()}] wait`;
    const sourceCount = new Set([UNLIMITED, ...mix.declared.map(sourceOf)]).size;
    return (
      findUnfairRefill(refills.map(bySource), sourceCount) ??
      findUnfairRefill(refills.map(amongUnlimited), mix.declared.filter(isUnlimited).length) ??
      (isFilled() ? undefined : unfilled)
    );
  } finally {
    isClosing = true;
    for (const end of running) end();
    await scheduler.close();
  }
}

/** Each limit is a source, and all other machines together are one. */
function bySource({ freed, served, waiting }: Refill): Refill {
  return { freed, served: served.map(sourceOf), waiting: [...new Set(waiting.map(sourceOf))] };
}

/** Each machine without a limit is a source, for the slots that those machines got. */
function amongUnlimited({ served, waiting }: Refill): Refill {
  const own = served.filter(isUnlimited);
  return { freed: own.length, served: own, waiting: waiting.filter(isUnlimited) };
}

/** A waiting source gets a slot before another gets two, and its equal share of slots that are freed together. */
function findUnfairRefill(refills: readonly Refill[], sourceCount: number): string | undefined {
  const passedBy = new Map<string, readonly string[]>();
  const history = refills.map(({ served }) => served.join("+")).join(", ");
  for (const { freed, served, waiting } of refills) {
    for (const source of waiting) {
      const own = served.filter((one) => one === source).length;
      const others = own > 0 ? [] : [...(passedBy.get(source) ?? []), ...served];
      if (new Set(others).size < others.length)
        return `${source} waited while slots went to [${others}]: ${history}`;
      if (own < Math.floor(freed / sourceCount))
        return `${source} got ${own} of ${freed} slots: ${history}`;
      passedBy.set(source, others);
    }
  }
  return undefined;
}
