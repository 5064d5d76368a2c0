import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import type { VersionVerdict } from "../../../packages/core/src/operations/deploy/check-deploy.ts";
import type { Project } from "../../../packages/core/src/projects/define-project.ts";
import { createMemoryDatabase } from "../../../packages/core/src/stores/memory/memory-database.ts";
import { verdictsOf } from "../../../packages/core/src/testing/fixtures/sagas/deploy-machine.ts";
import { manualClock } from "../../../packages/core/src/testing/kit/manual-clock.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { simulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import { createMortality } from "../delivery/mortal-engine.ts";
import { readAnswer } from "../simulation/behaviours.ts";
import { PROJECT, stepNameOf } from "../simulation/project.ts";
import { createProviders } from "../simulation/providers.ts";
import { createRemoteService } from "../simulation/remote-service.ts";
import { stepsOf, TICK_MS } from "../simulation/scenario.ts";
import { type Source, TIMEOUT_MS } from "./changes.ts";
import { findWrongEffects, ordersOf, type ParkedOrder } from "./orders.ts";
import { buildRelease, type Outside, type Strategy } from "./releases.ts";

/** Enough for the old worker's leases to expire, and for every retry and sleep. */
const ROUNDS_MAX = 8;
const ROUND_MS = 3 * TICK_MS;

/** A deployed source, with an order parked in each of its steps. */
export interface Shop {
  check(after: Source, strategy: Strategy): readonly VersionVerdict[];
  /**
   * Kill the worker, start one of this release, and let the orders continue.
   *
   * @returns everything that is wrong with the orders and the providers' books afterwards
   */
  deploy(after: Source, strategy: Strategy): Promise<readonly string[]>;
}

export async function openShop(before: Source): Promise<Shop> {
  const time = manualClock();
  const database = createMemoryDatabase({ clock: time });
  const orders = ordersOf(before);
  const providers = createProviders(0, time, () => 0);
  const remote = createRemoteService([[...orders]], providers);
  const parked = new Set<ParkedOrder>();
  const heldCommands: { readonly envelope: string }[] = [];
  const payments = new Set<string>();
  const misuses: string[] = [];
  let deploys = 0;

  /** A child's subject contains that of its order. */
  const orderOf = (subject: string) =>
    orders.find((one) => subject.split("/").includes(one.subject)) as ParkedOrder;
  const parks = (order: ParkedOrder, step: string, isCompensation: boolean): boolean => {
    const isThere =
      deploys === 0 && order.step.name === step && order.isCompensation === isCompensation;
    if (isThere) parked.add(order);
    return isThere;
  };
  const outside: Outside = {
    onMisuse: (what) => misuses.push(what),
    serviceOf: (called, isCompensation) => async (call) => {
      const order = orderOf(call.subject);
      const step = stepsOf(before).find(({ name }) => name === called.name) ?? called;
      const isParked = parks(order, step.name, isCompensation);
      if (isParked && order.isRetry) return readAnswer("shedsLoad", call.idempotencyKey);
      // An order whose call became pending would not reach the place where it is parked.
      const behaviour = await providers.call(
        { neverPends: true },
        order,
        step,
        isCompensation,
        call,
      );
      if (isParked) await worker.engine.clock.sleep(TIMEOUT_MS);
      return readAnswer(behaviour, call.idempotencyKey);
    },
    async publish(command) {
      const { subject, type, compensates } = JSON.parse(command.envelope);
      if (parks(orderOf(subject), stepNameOf(type), compensates !== undefined))
        heldCommands.push(command);
      else await remote.receive(command);
    },
  };
  const releaseOf = (after: Source, strategy: Strategy) =>
    buildRelease({ before, after }, strategy, outside);
  const startWorker = (project: Project) => {
    const { wrapStores, die } = createMortality();
    const options = { database, wrapStores, clock: simulatedClock(time), concurrency: 1_000 };
    return { die, engine: createMemoryEngine(project, { ...options, workerId: `w-${deploys}` }) };
  };
  let worker = startWorker(releaseOf(before, "same version"));

  const running = () => database.instances.rows().filter(({ status }) => status === "active");
  /** Customers pay through the topic, with the types that they have always used. */
  const takePayments = () =>
    running().flatMap(({ subject, states }) => {
      const stage = before.stages.find(({ name }) => [name, `steps.${name}`].includes(`${states}`));
      if (stage?.kind !== "wait" && stage?.kind !== "sleep") return [];
      const [order, id] = [orderOf(subject), `${subject}/${stage.name}`];
      if (parks(order, stage.name, false) || stage.kind === "sleep" || payments.has(id)) return [];
      payments.add(id);
      providers.receivePayment(order, stage.steps[0], id);
      const type = `xsm.${before.name}.${stage.name}_paid`;
      return createEnvelope({ id, type, subject, source: "bank", data: { id, subject } });
    });
  const run = async (): Promise<void> => {
    await worker.engine.runUntilQuiet();
    const messages = [...takePayments(), ...remote.takeReplies()];
    if (messages.length === 0) return;
    await worker.engine.publish(`${PROJECT}.commands`, ...messages);
    await run();
  };

  // Orders that sleep on the way start earlier, so that all are parked at the same time.
  const leadMs = Math.max(...orders.map(({ sleepMs }) => sleepMs));
  for (let leftMs = leadMs; leftMs >= 0; leftMs -= TICK_MS / 2) {
    if (leftMs < leadMs) time.advance(TICK_MS / 2);
    for (const { subject, skips } of orders.filter(({ sleepMs }) => sleepMs === leftMs))
      await worker.engine.client.start(before.name, subject, { skips });
    await run();
  }
  if (parked.size < orders.length || running().length < orders.length)
    throw new Error(
      `of ${orders.length} orders, ${parked.size} are parked and ${running().length} are running`,
    );

  return {
    check: (after, strategy) => verdictsOf(releaseOf(after, strategy), worker.engine),
    async deploy(after, strategy) {
      worker.die();
      deploys += 1;
      worker = startWorker(releaseOf(after, strategy));
      for (const command of heldCommands.splice(0)) await remote.receive(command);
      for (let round = 0; round < ROUNDS_MAX && running().length > 0; round += 1) {
        time.advance(ROUND_MS);
        await run();
      }
      const [books, letters] = [providers.entries(), await worker.engine.openLetters()];
      return [
        ...misuses,
        ...letters.map(({ subject, reason }) => `${subject}: dead letter '${reason}'`),
        ...running().map(({ subject, states }) => `${subject}: still in ${states}`),
        ...orders.flatMap((order) => findWrongEffects(order, books)),
      ];
    },
  };
}
