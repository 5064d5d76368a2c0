// A simulated worker, and the world in which it runs.

import type { Service } from "../../../packages/core/src/charts/logic.ts";
import type { Client } from "../../../packages/core/src/client/client.ts";
import type { Envelope } from "../../../packages/core/src/envelope/envelope.ts";
import { createIdMinter } from "../../../packages/core/src/kernel/ids.ts";
import { jsonLogger } from "../../../packages/core/src/kernel/logger.ts";
import {
  generateSealKey,
  parseSealKeys,
} from "../../../packages/core/src/kernel/seal/seal-key-ring.ts";
import type { Share } from "../../../packages/core/src/kernel/share.ts";
import type { EngineStores } from "../../../packages/core/src/ports/engine-stores.ts";
import type { TakeStart } from "../../../packages/core/src/ports/hand-over.ts";
import type { ChartRecord } from "../../../packages/core/src/ports/records.ts";
import type { ShardFence } from "../../../packages/core/src/ports/step-commit.ts";
import { defineProject, type Project } from "../../../packages/core/src/projects/define-project.ts";
import { runRound } from "../../../packages/core/src/runtime/single-runs/round.ts";
import { createRoundContext } from "../../../packages/core/src/runtime/single-runs/run-once.ts";
import { createTally, isQuiet } from "../../../packages/core/src/runtime/single-runs/run-result.ts";
import type { MemoryWorker } from "../../../packages/core/src/stores/memory/memory-worker.ts";
import type { ManualClock } from "../../../packages/core/src/testing/kit/manual-clock.ts";
import { createMortality } from "../delivery/mortal-engine.ts";
import { isWriteCall, readAnswer } from "./behaviours.ts";
import { findOrder } from "./children.ts";
import { takeStartsBetweenRounds } from "./hand-over.ts";
import { describeProject, type Pace, PROJECT, type Release, type ServiceOf } from "./project.ts";
import { type Caller, createProviders } from "./providers.ts";
import { createRemoteService, type RemoteService } from "./remote-service.ts";
import {
  type Order,
  type Outage,
  type Saga,
  type Scenario,
  type Step,
  TICK_MS,
} from "./scenario.ts";
import { CLAIM, CLAIM_ROUTES } from "./stray-events.ts";
import type { Access, World } from "./world.ts";

const LEASES = { leaseMs: 1.5 * TICK_MS, effectLeaseMs: 1.5 * TICK_MS };
/** The owner of the stores through which an operator pauses a service. It holds no lease. */
export const CONSOLE: MemoryWorker = {
  project: PROJECT,
  workerId: "console",
  leaseMs: 0,
  effectLeaseMs: 0,
};
const KEYS = parseSealKeys(`k1:${generateSealKey()}`);

/** An empty database that uses `clock` as its time source. */
export interface Backend extends Access {
  readonly clock: ManualClock;
  readonly share?: Share;
  publish(topic: string, envelopes: readonly Envelope[]): Promise<unknown>;
  advance(ms: number): Promise<void>;
  register(project: Project): Promise<readonly ChartRecord[]>;
  storesOf(worker: MemoryWorker): EngineStores;
  /** A client that hands its starts over. Only PostgreSQL can commit such a start. */
  readonly clientWith?: (takeStart: TakeStart) => Client;
}

export interface LogLine {
  readonly tick: number;
  readonly level: string;
  readonly message: string;
  readonly machineId?: string;
  readonly service?: string;
  readonly error?: { readonly message: string };
}

export interface SimulatedWorld extends World {
  readonly backend: Backend;
  readonly remote: RemoteService;
  readonly log: LogLine[];
  tickOf(at: Date): number;
  tickNow(): number;
}

export function createWorld(
  scenario: Pick<Scenario, "seed" | "orders">,
  backend: Backend,
): SimulatedWorld {
  const startMs = backend.clock.now().getTime();
  const tickOf = (at: Date) => (at.getTime() - startMs) / TICK_MS;
  const tickNow = () => tickOf(backend.clock.now());
  const providers = createProviders(scenario.seed, backend.clock, tickNow);
  const orders = [...scenario.orders];
  const remote = createRemoteService([orders], providers, () => backend.clock.now().getTime());
  return {
    orders,
    declarations: [],
    resumes: [],
    lastCommandIds: new Map(),
    backend,
    providers,
    remote,
    log: [],
    tickOf,
    tickNow,
  };
}

export interface Worker {
  /**
   * Run all due work, then terminate if there is an outage.
   *
   * @returns whether there was any work
   */
  run(outage?: Pick<Outage, "kind" | "death" | "cutsReports">): Promise<boolean>;
  readonly takeStart: TakeStart;
  idle(): Promise<void>;
}

/** What a worker's calls may have to wait for. */
export interface Capacity {
  readonly callsMax?: number | undefined;
  readonly inFlightBytesMax?: number | undefined;
}

interface WorkerOptions extends Pick<Pace, "defaultTimeoutMs">, Capacity {
  /** Wraps the stores. `idle` does not count a call that waits in this wrapper as in flight. */
  readonly intercept?: (stores: EngineStores) => EngineStores;
}

/**
 * Start a simulated worker. It runs the same rounds as the once-runner, but does not use that runner because it cannot
 * be stopped gracefully.
 */
export async function startWorker(
  world: SimulatedWorld,
  sagas: readonly Saga[],
  release: Release,
  {
    intercept = (stores) => stores,
    defaultTimeoutMs,
    callsMax = 1_000,
    inFlightBytesMax,
  }: WorkerOptions = {},
): Promise<Worker> {
  const { backend, providers, tickNow } = world;
  const { clock } = backend;
  const caller: Caller = { lacksLookups: release.lacksLookups };
  const serviceOf =
    (step: Step, isCompensation: boolean, part?: "lookup" | "abort"): Service =>
    (call) => {
      const order = findOrder(world.orders, call.subject, call.context.input) as Order;
      if (part === "abort") return Promise.resolve(providers.abort(call.idempotencyKey));
      return part === "lookup"
        ? providers.lookUp(order, call.idempotencyKey, isCompensation)
        : providers
            .call(caller, order, step, isCompensation, call)
            .then((behaviour) =>
              readAnswer(behaviour, call.idempotencyKey, isWriteCall(step, isCompensation)),
            );
    };
  const codeOf: ServiceOf = (step, isCompensation, part) =>
    part === "lookup" && release.lacksLookups && !step.pends
      ? (undefined as never)
      : serviceOf(step, isCompensation, part);

  const pace = { tickMs: TICK_MS, defaultTimeoutMs };
  const shop = describeProject(sagas, release, codeOf, world.remote.receive, pace);
  const project = defineProject({
    ...shop,
    machines: [...shop.machines, CLAIM],
    routes: CLAIM_ROUTES,
    keepDefaultRoutes: true,
  });
  const charts = await backend.register(project);
  const mortality = createMortality();
  const own = backend.storesOf({
    project: PROJECT,
    workerId: `w-${tickNow()}-${release.version}`,
    ...LEASES,
  });
  // Count claimed effects as work, because a `forEach` can make progress without a chart step or a provider request.
  let claimCount = 0;
  const claimEffects: typeof own.effects.claimEffects = async (...args) => {
    const claimed = await own.effects.claimEffects(...args);
    claimCount += claimed.length;
    return claimed;
  };
  let fences: readonly ShardFence[] = [];
  const balance: typeof own.workers.balance = async (request) => {
    const balanced = await own.workers.balance(request);
    fences = balanced.shards;
    return balanced;
  };
  const stores = intercept(
    mortality.wrapStores({
      ...own,
      workers: { ...own.workers, balance },
      effects: { ...own.effects, claimEffects },
    }),
  );
  const callCount = () => providers.requests.length + providers.lookups.length + claimCount;
  await stores.workers.register({ host: "simulation", pid: 0, version: "0", machines: [] });
  // With this default, some workers load all but the smallest events separately.
  const budget = inFlightBytesMax ?? (tickNow() % 3 === 1 ? 32_000_000 : undefined);
  const context = createRoundContext(
    {
      project,
      charts,
      stores,
      clock,
      timers: clock,
      keys: KEYS,
      share: world.backend.share,
      concurrency: callsMax,
      limits: budget === undefined ? {} : { inFlightBytesMax: budget },
      newId: createIdMinter({ clock }),
      random: () => 1,
      logger: jsonLogger((line) => world.log.push({ ...JSON.parse(line), tick: tickNow() })),
      // Report every call as sleeping, so that a round never waits for one. By the next round, the call has either
      // returned or is sleeping on the clock.
      sleepers: { count: () => Number.POSITIVE_INFINITY, onSleep: () => undefined },
    },
    () => undefined,
  );
  const takeStart = takeStartsBetweenRounds(context, (subject) =>
    fences.find(({ shard }) => shard === own.predictShard(subject)),
  );

  return {
    takeStart: (key, envelope) => takeStart(key, envelope).finally(mortality.idle),
    async run(outage) {
      if (outage?.kind === "crash") mortality.dieAt(outage.death);
      let rounds = 0;
      for (let isBusy = true; isBusy; rounds += 1) {
        const [tally, callsBefore] = [createTally(), callCount()];
        if (!(await mortality.live(runRound(context, tally)))) break;
        await mortality.idle();
        isBusy = !isQuiet(tally.result()) || callCount() > callsBefore;
      }
      if (outage === undefined) return rounds > 1;
      caller.endTick = tickNow();
      caller.hasStoredLateSuccesses = outage.cutsReports;
      if (outage.kind !== "crash") await stores.workers.leave().then(() => context.effects.stop(0));
      mortality.die();
      await mortality.idle();
      return true;
    },
    idle: mortality.idle,
  };
}
