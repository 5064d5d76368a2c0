import type { EngineStores } from "../../../packages/core/src/ports/engine-stores.ts";
import { serviceTarget } from "../../../packages/core/src/ports/gates.ts";
import type { HandedStart, TakeStart } from "../../../packages/core/src/ports/hand-over.ts";
import { withCutReports } from "../../../packages/core/src/testing/fixtures/faults/cut-reports.ts";
import { withSomeHandOvers } from "./hand-over.ts";
import { playOperator, type Reports, repair, retryNow } from "./operator.ts";
import { PROJECT, type Release } from "./project.ts";
import type { Request } from "./providers.ts";
import { type Records, recordLeftEffects } from "./record-effects.ts";
import { DELAY_TICKS_MAX, type Scenario, TICK_MS } from "./scenario.ts";
import { findClaimViolations, sendClaim } from "./stray-events.ts";
import { type Undos, undoCompletedOrders } from "./undo-orders.ts";
import {
  type Backend,
  type Capacity,
  CONSOLE,
  createWorld,
  type LogLine,
  startWorker,
  type Worker,
} from "./worker.ts";
import { playCustomer } from "./world.ts";

/** Ticks from a worker's start until its predecessor's leases have expired. */
const TAKEOVER_TICKS = 1;
const TICKS_MAX = 1_000;
/** Everything that is externally observable in one simulation run. */
export interface Run extends Reports {
  readonly scenario: Scenario;
  readonly requests: readonly Request[];
  /** The events that were published before any restart. */
  readonly published: readonly { subject: string; type: string; tick: number }[];
  readonly log: readonly LogLine[];
  /** The outcome of each request to retry now. */
  readonly retries: readonly string[];
  readonly claimViolations: readonly string[];
  readonly handOvers: readonly HandedStart["kind"][];
  /**
   * The ticks in which a healthy worker ran until nothing was due. Healthy means that it held all the leases and had
   * the code of every version.
   */
  readonly healthyTicks: readonly number[];
  /** Continue the simulation by undoing the completed orders. This appends to `requests` and `log`, so check the run first. */
  undoCompleted(): Promise<Undos>;
  /** Undo the remaining effects by hand, and record that. */
  recordLeftEffects(): Promise<Records>;
}

/**
 * Run a scenario tick by tick, then simulate the operator.
 *
 * @param capacity - each worker's call slots and memory; by default, no call waits for either
 */
export async function simulate(
  scenario: Scenario,
  backend: Backend,
  capacity: Capacity = {},
): Promise<Run> {
  const base = createWorld(scenario, backend);
  const { orders, providers, remote, tickNow, tickOf } = base;
  const handOvers: HandedStart["kind"][] = [];
  const takeStart: TakeStart = async (key, envelope) =>
    worker?.takeStart(key, envelope) ?? { kind: "declined" };
  const client = backend.clientWith
    ? withSomeHandOvers(backend.client, backend.clientWith, takeStart, handOvers)
    : backend.client;
  const world = { ...base, backend: { ...backend, client } };
  const healthyTicks: number[] = [];
  const retryIds: string[] = [];
  let release: Release = { version: 0, listsPrevious: true };
  const isCut = () =>
    scenario.outages.some(({ tick, cutsReports }) => cutsReports && tick === tickNow());
  const options = {
    ...capacity,
    intercept: (stores: EngineStores) => withCutReports(stores, isCut),
  };
  let worker: Worker | undefined = await startWorker(world, scenario.sagas, release, options);
  let restartTick = -TAKEOVER_TICKS;

  /**
   * Simulate one tick.
   *
   * @returns whether the worker had anything to do
   */
  const playTick = async (tick: number): Promise<boolean> => {
    for (const order of scenario.orders) await playCustomer(world, order, tick);
    if (tick <= scenario.lastTick) await sendClaim(backend, tick);
    const replies = remote.takeReplies();
    if (replies.length > 0) await backend.publish(`${PROJECT}.commands`, replies);
    const watched = orders.filter(({ isWatched }) => isWatched);
    if (tick % 2 === 0 && tick <= scenario.lastTick) await playOperator(world, watched);
    if (tick % 2 === 1 && tick <= scenario.lastTick)
      retryIds.push(...(await retryNow(world, watched)));
    await playPauses(scenario, backend, tick);
    if (tick === restartTick) worker = await startWorker(world, scenario.sagas, release, options);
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

  let claimViolations: readonly string[] | undefined;
  const reports = await repair(world, async () => {
    await playUntilRest(DELAY_TICKS_MAX + 1);
    // The operator's purge deletes their dead letters later.
    claimViolations ??= await findClaimViolations(backend, scenario.lastTick, tickNow());
  });
  const published = reports.afterOperator
    .flatMap(({ events }) => events)
    .map(({ subject, type, envelope }) => ({
      subject,
      type,
      tick: tickOf(new Date(JSON.parse(envelope).time)),
    }));
  return {
    scenario,
    ...reports,
    published,
    healthyTicks,
    handOvers,
    recordLeftEffects: () => recordLeftEffects(world, () => playUntilRest(DELAY_TICKS_MAX + 1)),
    undoCompleted: () => undoCompletedOrders(world, () => playUntilRest(DELAY_TICKS_MAX + 1)),
    claimViolations: claimViolations ?? [],
    requests: providers.requests,
    log: world.log,
    retries: (await Promise.all(retryIds.map(backend.findCommand))).map(
      (command) => Object(command?.result).outcome,
    ),
  };
}

async function playPauses(
  { pauses = [] }: Scenario,
  backend: Backend,
  tick: number,
): Promise<void> {
  for (const { saga, step, fromTick, untilTick, hasEnd } of pauses) {
    if (tick !== fromTick && (tick !== untilTick || hasEnd)) continue;
    const { gates } = backend.storesOf(CONSOLE);
    const target = serviceTarget(saga, step);
    const endsAtMs = backend.clock.now().getTime() + (untilTick - tick) * TICK_MS;
    const pause = {
      target,
      reason: "maintenance",
      pausedBy: "operator",
      ...(hasEnd && { endsAtMs }),
    };
    await (tick === fromTick ? gates.pause(pause) : gates.resume(target));
  }
}
