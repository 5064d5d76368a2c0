import type { EngineStores } from "../../../../packages/core/src/ports/engine-stores.ts";
import { rootOf } from "../children.ts";
import { PROJECT } from "../project.ts";
import {
  createDice,
  DELAY_TICKS_MAX,
  type Order,
  type Saga,
  TICK_MS,
  withDescendants,
} from "../scenario.ts";
import { type Backend, createWorld, startWorker, type Worker } from "../worker.ts";
import { playCustomer, type Report, readReports } from "../world.ts";
import type { Desk, Meanwhile } from "./desk.ts";
import {
  judge,
  resumeRestartsChild,
  SAFETY,
  SETTLED,
  wrappingChangesNothing,
} from "./family-rules.ts";
import { type FamilyScenario, START_TICK_MAX } from "./family-scenario.ts";
import { membersOf } from "./findings.ts";
import { type FamilyRun, operateAtRest, settle, type Turn } from "./operate.ts";
import { anyOperator, playTurn, restartingOperator } from "./operators.ts";

/** The ticks in which customers, deploys and the operator all act. */
const BUSY_TICKS = START_TICK_MAX + 8;
const CALM_TURNS: readonly Turn[] = ["any", "two", "any", "crossing", "two", "any", "two"];
const TICKS_MAX = 2_000;

/** The workers of one database, on a manual clock. */
interface Stack extends Desk {
  /** Oldest first. */
  readonly workers: Worker[];
  addWorker(version: number, lacksLookups?: boolean): Promise<void>;
  /** @returns whether a worker had anything to do */
  playTick(): Promise<boolean>;
}

/** Let an operator take any action, during and after a rolling deploy. Then the advice must settle the families. */
export async function simulateAnyOperator(
  scenario: FamilyScenario,
  backend: Backend,
  operatorOf = anyOperator,
): Promise<FamilyRun> {
  const dice = createDice(scenario.seed, "operator");
  const stack = await startStack(scenario.seed, scenario.orders, backend);
  const { world, workers } = stack;
  const operator = operatorOf(dice);
  const removeWorker = async (at: number) => {
    const death = { atCall: dice.int(1, 30), isCarriedOut: dice.chance(0.5) };
    await workers.splice(at, 1)[0]?.run({ kind: dice.pick(["stop", "stop", "crash"]), death });
  };
  // The new worker is replaced once, which leaves the old one alone with the new version's work.
  // The first of the two has no lookups.
  const script = [
    () => stack.addWorker(1, true),
    () => removeWorker(1),
    () => stack.addWorker(1),
    () => removeWorker(0),
  ];
  for (let tick = 0; tick <= BUSY_TICKS || script.length > 0; tick += 1) {
    if (dice.chance(0.3)) await script.shift()?.();
    await stack.playTick();
    await stack.runCommands(); // What has become due would otherwise run between the operator's look and its action.
    const watched = scenario.orders.filter(
      ({ isWatched, startTick }) => isWatched && startTick <= tick && dice.chance(0.5),
    );
    await playTurn(stack, operator, await readReports(world, watched));
  }
  const run = await operateAtRest(stack, dice, CALM_TURNS, operator);
  // With real workers, the machine's timeout could cancel the saga before its first call.
  const ofResumes = judge([resumeRestartsChild], run.roots, run.taken);
  return { ...run, violations: [...run.violations, ...ofResumes] };
}

/**
 * Let the first step of each order be declined or lose its answer, and two operators follow the advice. Nothing else goes
 * wrong, so the run depends neither on the idempotency keys nor on which of two concurrent writes commits first.
 */
export async function simulateFailedFirstSteps(
  { seed, orders }: FamilyScenario,
  backend: Backend,
): Promise<FamilyRun> {
  const calm = { startTick: 0, faultRate: 0, queueRate: 0, refusalRate: 0, messages: [] };
  const scripted = orders.map((order, at): Order => {
    const failure = at % 2 === 0 ? "declines" : "losesAnswer";
    return { ...order, ...calm, script: { step0: [failure, failure] } };
  });
  const stack = await startStack(seed, scripted, backend);
  await stack.playTick();
  const run = await operateAtRest(stack, createDice(seed, "operator"), ["two"]);
  const ofResumes = judge([resumeRestartsChild], run.roots, run.taken);
  return { ...run, violations: [...run.violations, ...ofResumes] };
}

/**
 * Run the orders flat and nested, against the same faults, and compare the books after the repairs and after a restart.
 * Nothing is refused for good, because passing over a child leaves out more than passing over one of its steps.
 */
export async function simulateBothForms(
  { seed, families, orders }: FamilyScenario,
  openBackend: () => Promise<Backend>,
): Promise<FamilyRun> {
  const play = async (formOf: (saga: Saga) => Saga) => {
    const sagas = orders
      .filter(({ saga }) => !saga.isXState)
      .map((order) => ({ ...order, saga: formOf(order.saga), queueRate: 0, refusalRate: 0 }));
    const stack = await startStack(seed, sagas, await openBackend(), { avoidsTies: true });
    for (let tick = 0; tick <= BUSY_TICKS; tick += 1) await stack.playTick();
    const found = await stack.rest();
    const paused = found.filter(isPausedAtChild).map(({ order }) => order);
    stack.world.providers.recover();
    const repaired = await settle(stack, found);
    const taken = [...stack.taken];
    await playTurn(stack, restartingOperator, repaired);
    return {
      paused,
      repaired,
      taken,
      restarted: await settle(stack, await stack.rest()),
      all: stack.taken,
    };
  };
  if (families.every(({ nested }) => nested.isXState))
    return { violations: [], taken: [], roots: [] };
  const flat = await play((saga) => families.find(({ nested }) => nested === saga)?.flat as Saga);
  const nested = await play((saga) => saga);
  // Resuming a saga that is paused at a failed child restarts that child, so only the books after a restart compare.
  const comparable = nested.repaired.filter(({ order }) => !nested.paused.includes(order));
  const repaired = judge([wrappingChangesNothing(flat.repaired)], comparable, nested.taken);
  const violations = [
    ...judge([...SAFETY, ...SETTLED], flat.restarted, flat.all).map((one) => `${one} (flat)`),
    ...judge([...SAFETY, ...SETTLED], nested.restarted, nested.all),
    ...(repaired.length > 0
      ? repaired
      : judge([wrappingChangesNothing(flat.restarted)], nested.restarted, nested.all)),
  ];
  return { violations, taken: nested.all, roots: nested.restarted };
}

function isPausedAtChild(root: Report): boolean {
  return membersOf(root).some(
    ({ state }) =>
      state?.status === "active" &&
      state.ledger?.some(
        ({ isPending, deadLetterId, child }) => isPending && deadLetterId && child,
      ),
  );
}

/**
 * @param options.avoidsTies - whether the workers finish what is due before anything else happens. Either side of a tie
 *   may win, and the winner can differ between a step and a child. So the workers also run on half ticks, where
 *   timeouts fall, and they store the answers that have arrived before a customer cancels.
 */
async function startStack(
  seed: number,
  orders: readonly Order[],
  backend: Backend,
  { avoidsTies = false }: { readonly avoidsTies?: boolean } = {},
): Promise<Stack> {
  const pollMs = avoidsTies ? TICK_MS / 2 : TICK_MS;
  const world = createWorld({ seed, orders }, backend);
  const workers: Worker[] = [];
  const runWorkers = async (): Promise<boolean> => {
    for (let passes = 0; ; passes += 1) {
      let isBusy = false;
      for (const worker of workers) isBusy = (await worker.run()) || isBusy;
      const replies = world.remote.takeReplies();
      if (replies.length > 0) await backend.publish(`${PROJECT}.commands`, replies);
      else if (!isBusy || workers.length === 1) return isBusy || passes > 0;
    }
  };
  const crossings = new Map<string, Meanwhile>();
  /** Hold the first commit of a command that is to be crossed, while the workers do everything else. */
  const intercept = (stores: EngineStores): EngineStores => {
    const commit: typeof stores.lanes.commit = async (commits) => {
      for (const settlement of commits.flatMap(({ settlements }) => settlements)) {
        const commandId = "commandId" in settlement ? (settlement.commandId ?? "") : "";
        const meanwhile = crossings.get(commandId);
        if (meanwhile === undefined) continue;
        crossings.delete(commandId);
        await meanwhile();
        for (const worker of workers) await worker.idle();
        await runWorkers();
      }
      return stores.lanes.commit(commits);
    };
    return { ...stores, lanes: { ...stores.lanes, commit } };
  };
  // Reading a family is expensive. Once at rest, only an action, a queue or a machine's timeout can change it.
  const reports = new Map<Order, { readonly mark: string; readonly report: Report }>();
  const markOf = (root: Order): string =>
    `${[stack.taken, world.providers.queued()].map((all) => all.filter(({ order }) => rootOf(order) === root).length)}`;
  const stack: Stack = {
    world,
    workers,
    taken: [],
    runCommands: async () => void (await runWorkers()),
    beforeCommit: async (commandId, meanwhile) => void crossings.set(commandId, meanwhile),
    async addWorker(version, lacksLookups) {
      const sagas = new Set(orders.flatMap(({ saga }) => withDescendants(saga, version)));
      const release = { version, listsPrevious: true, lacksLookups };
      workers.push(await startWorker(world, [...sagas], release, { intercept }));
    },
    async playTick() {
      if (world.tickNow() > TICKS_MAX) throw new Error(`still busy after ${TICKS_MAX} ticks`);
      const hasMessage = ({ messages }: Order) =>
        messages.some(({ tick }) => tick === world.tickNow());
      let wasBusy = avoidsTies && orders.some(hasMessage) && (await runWorkers());
      for (const order of orders) await playCustomer(world, order, world.tickNow());
      for (const { order, key } of world.providers.takeWebhooks())
        await backend.client.wake(order.saga.name, order.subject, { key });
      for (let elapsedMs = 0; elapsedMs < TICK_MS; elapsedMs += pollMs) {
        wasBusy = (await runWorkers()) || wasBusy;
        await backend.advance(pollMs);
        for (const worker of workers) await worker.idle();
      }
      return wasBusy;
    },
    async rest() {
      // The last check does not advance the clock, so nothing is due when the operator looks.
      for (let quietTicks = 0; quietTicks < DELAY_TICKS_MAX || (await runWorkers()); )
        quietTicks =
          quietTicks === DELAY_TICKS_MAX || (await stack.playTick()) ? 0 : quietTicks + 1;
      const outdated = orders.filter((order) => {
        const { mark, report } = reports.get(order) ?? {};
        const isTimed = order.saga.isXState && report?.state?.status === "active";
        return isTimed || mark !== markOf(order);
      });
      for (const report of await readReports(world, outdated))
        reports.set(report.order, { mark: markOf(report.order), report });
      return orders.flatMap((order) => reports.get(order)?.report ?? []);
    },
  };
  await stack.addWorker(0);
  return stack;
}
