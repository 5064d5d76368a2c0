import type { Service } from "../../charts/logic.ts";
import type { Client, InstanceState } from "../../client/client.ts";
import type { NoResultError } from "../../client/errors.ts";
import type { Envelope } from "../../envelope/envelope.ts";
import { createIdMinter } from "../../kernel/ids.ts";
import { jsonLogger } from "../../kernel/logger.ts";
import { generateSealKey, parseSealKeys } from "../../kernel/seal/seal-key-ring.ts";
import type { CommandRequest } from "../../operations/command-request.ts";
import type { InstanceAction } from "../../operations/instance-action.ts";
import type { LetterState, RecordedEvent } from "../../ports/engine-inspection.ts";
import type { EngineStores } from "../../ports/engine-stores.ts";
import type { ChartRecord } from "../../ports/records.ts";
import type { Project } from "../../projects/define-project.ts";
import { runRound } from "../../runtime/round.ts";
import { createRoundContext } from "../../runtime/run-once.ts";
import { createTally, isQuiet } from "../../runtime/run-result.ts";
import type { MemoryWorker } from "../../stores/memory/memory-worker.ts";
import type { ManualClock } from "../../testing/kit/manual-clock.ts";
import { createMortality } from "../mortal-engine.ts";
import { buildProject, PROJECT, type Release, stepOfLetter } from "./project.ts";
import {
  type Caller,
  createProviders,
  type Entry,
  type Providers,
  type Request,
} from "./providers.ts";
import { createRemoteService, type RemoteService } from "./remote-service.ts";
import {
  DELAY_TICKS_MAX,
  type Order,
  type Outage,
  type Scenario,
  type Step,
  TICK_MS,
} from "./scenario.ts";

const LEASES = { leaseMs: 1.5 * TICK_MS, effectLeaseMs: 1.5 * TICK_MS };
/** Ticks from a worker's start until its predecessor's leases have expired. */
const TAKEOVER_TICKS = 1;
const TICKS_MAX = 1_000;
/**
 * The most passes that the simulated operator makes. An order needs one pass for each consecutive unstorable result,
 * failed compensation or unknown outcome.
 */
const OPERATOR_PASSES_MAX = 5;
const KEYS = parseSealKeys(`k1:${generateSealKey()}`);

export type Letter = Pick<
  LetterState,
  "id" | "consumer" | "subject" | "source" | "reason" | "eventType" | "envelopeId"
> & { readonly workKey: string; readonly callRef?: string | null | undefined };

/** An empty database that uses `clock` as its time source. */
export interface Backend {
  readonly clock: ManualClock;
  /** A client whose `result` does not wait. */
  readonly client: Client;
  openLetters(): Promise<readonly Letter[]>;
  events(): Promise<readonly RecordedEvent[]>;
  publish(topic: string, envelopes: readonly Envelope[]): Promise<unknown>;
  advance(ms: number): Promise<void>;
  register(project: Project): Promise<readonly ChartRecord[]>;
  storesOf(worker: MemoryWorker): EngineStores;
  request(command: CommandRequest): Promise<unknown>;
}

/** What Sagascope reports about an order, and the order's ledger entries at that time. */
export interface Report {
  readonly order: Order;
  readonly state: InstanceState | undefined;
  /** `completed` if `client.result` resolves, otherwise the reason of its error. */
  readonly result: string;
  readonly letters: readonly Letter[];
  readonly entries: readonly Entry[];
}

export interface LogLine {
  readonly tick: number;
  readonly level: string;
  readonly message: string;
  readonly machineId?: string;
  readonly service?: string;
  readonly error?: { readonly message: string };
}

/** Everything that is externally observable in one simulation run. */
export interface Run {
  readonly scenario: Scenario;
  /** Reports taken once the workers have no work left, before the operator acts. */
  readonly beforeOperator: readonly Report[];
  /** Reports taken after the operator has worked through the dead letters. */
  readonly afterOperator: readonly Report[];
  readonly requests: readonly Request[];
  readonly published: readonly { subject: string; type: string; tick: number }[];
  readonly log: readonly LogLine[];
  /**
   * The ticks in which a healthy worker ran until nothing was due. Healthy means that it held all the leases and had
   * the code of every version.
   */
  readonly healthyTicks: readonly number[];
}

interface World {
  readonly scenario: Scenario;
  readonly backend: Backend;
  readonly providers: Providers;
  readonly remote: RemoteService;
  readonly log: LogLine[];
  tickNow(): number;
}

/** Run a scenario tick by tick, then simulate the operator. */
export async function simulate(scenario: Scenario, backend: Backend): Promise<Run> {
  const startMs = backend.clock.now().getTime();
  const tickOf = (at: Date) => (at.getTime() - startMs) / TICK_MS;
  const tickNow = () => tickOf(backend.clock.now());
  const providers = createProviders(scenario.seed, backend.clock, tickNow);
  const remote = createRemoteService(scenario.orders, providers);
  const world: World = { scenario, backend, providers, remote, log: [], tickNow };
  const watched = scenario.orders.filter(({ isWatched }) => isWatched);
  const healthyTicks: number[] = [];
  let release: Release = { version: 0, listsPrevious: true };
  let worker: Worker | undefined = await startWorker(world, release);
  let restartTick = -TAKEOVER_TICKS;

  /**
   * Simulate one tick.
   *
   * @returns whether the worker had anything to do
   */
  const playTick = async (tick: number): Promise<boolean> => {
    for (const order of scenario.orders) await playCustomer(world, order, tick);
    const replies = remote.takeReplies();
    if (replies.length > 0) await backend.publish(`${PROJECT}.commands`, replies);
    if (tick % 2 === 0 && tick <= scenario.lastTick) await playOperator(world, watched);
    if (tick === restartTick) worker = await startWorker(world, release);
    const outage = scenario.outages.find((one) => one.tick === tick);
    const wasBusy = (await worker?.run(outage)) ?? false;
    if (outage !== undefined) {
      [worker, restartTick] = [undefined, outage.restartTick];
      if (outage.kind === "deploy" || outage.kind === "hold") {
        release = { version: release.version + 1, listsPrevious: outage.kind === "deploy" };
      }
    }
    if (tick >= restartTick + TAKEOVER_TICKS && release.listsPrevious) healthyTicks.push(tick);
    await backend.advance(TICK_MS);
    await worker?.idle();
    return wasBusy;
  };
  const playUntilRest = async (restTicks: number): Promise<void> => {
    for (
      let busyTick = Math.max(tickNow(), scenario.lastTick);
      tickNow() <= busyTick + restTicks;
    ) {
      if (tickNow() > TICKS_MAX) throw new Error(`still busy after ${TICKS_MAX} ticks`);
      if (await playTick(tickNow())) busyTick = Math.max(busyTick, tickNow());
    }
  };

  await playUntilRest(DELAY_TICKS_MAX + 1);
  const beforeOperator = await readReports(world);
  providers.recover();
  for (
    let pass = 0;
    pass < OPERATOR_PASSES_MAX && (await playOperator(world, scenario.orders));
    pass += 1
  ) {
    await playUntilRest(DELAY_TICKS_MAX + 1);
  }
  const published = (await backend.events())
    .filter(({ direction }) => direction === "published")
    .map(({ subject, type, envelope }) => ({
      subject,
      type,
      tick: tickOf(new Date(JSON.parse(envelope).time)),
    }));
  return {
    scenario,
    beforeOperator,
    published,
    healthyTicks,
    afterOperator: await readReports(world),
    requests: providers.requests,
    log: world.log,
  };
}

interface Worker {
  /**
   * Run all due work, then terminate if there is an outage.
   *
   * @returns whether there was any work
   */
  run(outage: Outage | undefined): Promise<boolean>;
  idle(): Promise<void>;
}

/**
 * Start a simulated worker. It runs the same rounds as the once-runner, but does not use that runner because it cannot
 * be stopped gracefully.
 */
async function startWorker(world: World, release: Release): Promise<Worker> {
  const { scenario, backend, providers, tickNow } = world;
  const { clock } = backend;
  const caller: Caller = {};
  const orders = new Map(scenario.orders.map((order) => [order.subject, order]));
  const serviceOf =
    (step: Step, isCompensation: boolean): Service =>
    (call) =>
      providers.call(
        caller,
        orders.get(call.subject) as Order,
        step,
        isCompensation,
        call,
      ) as never;
  const project = buildProject(scenario.sagas, release, serviceOf, world.remote.receive);
  const charts = await backend.register(project);
  const mortality = createMortality();
  const own = backend.storesOf({ project: PROJECT, workerId: `w-${tickNow()}`, ...LEASES });
  // Count claimed effects as work, because a `forEach` can make progress without a chart step or a provider request.
  let claimCount = 0;
  const claimEffects: typeof own.effects.claimEffects = async (...args) => {
    const claimed = await own.effects.claimEffects(...args);
    claimCount += claimed.length;
    return claimed;
  };
  const stores = mortality.wrapStores({ ...own, effects: { ...own.effects, claimEffects } });
  const callCount = () => providers.requests.length + claimCount;
  await stores.workers.register({ host: "simulation", pid: 0, version: "0", machines: [] });
  const context = createRoundContext(
    {
      project,
      charts,
      stores,
      clock,
      timers: clock,
      keys: KEYS,
      concurrency: 1_000,
      newId: createIdMinter({ clock }),
      random: () => 1,
      logger: jsonLogger((line) => world.log.push({ ...JSON.parse(line), tick: tickNow() })),
      // Report every call as sleeping, so that a round never waits for one. By the next round, the call has either
      // returned or is sleeping on the clock.
      sleepers: { count: () => Number.POSITIVE_INFINITY, onSleep: () => undefined },
    },
    () => undefined,
  );

  return {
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
      if (outage.kind !== "crash") await stores.workers.leave().then(() => context.effects.stop(0));
      mortality.die();
      await mortality.idle();
      return true;
    },
    idle: mortality.idle,
  };
}

async function playCustomer({ backend: { client }, providers }: World, order: Order, tick: number) {
  const { saga, subject } = order;
  if (order.startTick === tick) await client.start(saga.name, subject, { skips: order.skips });
  for (const { kind, wait, id } of order.messages.filter((message) => message.tick === tick)) {
    const step = saga.stages.find(({ name }) => name === wait)?.steps[0];
    if (kind === "paid" && step !== undefined) providers.receivePayment(order, step, id);
    if (kind === "cancel") await client.cancel(saga.name, subject, { id });
    else await client.send(saga.name, subject, { type: `${wait}_${kind}`, id }, { id });
  }
}

/**
 * Act as the operator: take the action that each service call's dead letter requires.
 *
 * @returns whether there were any such dead letters
 */
async function playOperator(
  { backend, providers }: World,
  orders: readonly Order[],
): Promise<boolean> {
  const letters = (await backend.openLetters()).filter(
    ({ source, subject }) =>
      source !== "envelope" && orders.some((order) => order.subject === subject),
  );
  const base = {
    project: PROJECT,
    actor: "operator",
    reason: "checked with the provider",
    dryRun: false,
  };
  for (const letter of letters) {
    const { id: letterId, consumer: machineId, subject, reason } = letter;
    const act = (action: InstanceAction) =>
      backend.request({ ...base, kind: "instance", target: { machineId, subject }, action });
    if (reason === "unknown_outcome") {
      await backend.request({ ...base, kind: "replay", target: { letterId } });
    } else if (reason === "unstorable_result") {
      const call = stepOfLetter(letter);
      const last = providers.requests.findLast(
        ({ order, step, isCompensation }) =>
          order.subject === subject && step.name === call && !isCompensation,
      );
      await act({ kind: "skip", call, output: { id: last?.key ?? null } });
    } else {
      await act({ kind: "resume", letterId });
    }
  }
  return letters.length > 0;
}

async function readReports({ scenario, backend, providers }: World): Promise<readonly Report[]> {
  const [letters, entries] = [await backend.openLetters(), providers.entries()];
  const read = async (order: Order): Promise<Report> => ({
    order,
    state: await backend.client.get(order.saga.name, order.subject),
    result: await backend.client.result(order.saga.name, order.subject).then(
      () => "completed",
      (error: NoResultError) => error.reason,
    ),
    letters: letters.filter(({ subject }) => subject === order.subject),
    entries: entries.filter((entry) => entry.order === order),
  });
  return Promise.all(scenario.orders.map(read));
}
