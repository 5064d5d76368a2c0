// Plays a scenario, and records what the bank, the callers and the operator have seen.
import type { CommandRequest } from "../../../../packages/core/src/operations/commands/command-request.ts";
import type { InstanceAction } from "../../../../packages/core/src/operations/instances/instance-action.ts";

import type { CommandState } from "../../../../packages/core/src/ports/engine-inspection.ts";
import type {
  CommandStore,
  InstanceKey,
} from "../../../../packages/core/src/ports/engine-store.ts";
import type { LedgerEntry } from "../../../../packages/core/src/ports/ledger-entry.ts";
import type { Installation } from "../../events/installation.ts";
import { startWorkers } from "../../events/worker.ts";
import { PROJECT } from "../../simulation/project.ts";
import { createDice } from "../../simulation/scenario.ts";
import type { Backend } from "../../simulation/worker.ts";
import type { Letter } from "../../simulation/world.ts";
import { type Books, openBooks } from "./books.ts";
import { createNetwork } from "./network.ts";
import { type Desk, refundByHand, repair } from "./operator.ts";
import { projectOf } from "./project.ts";
import { type Move, type Order, type Scenario, TURN_MS, TURNS_MS } from "./scenario.ts";

const OPERATOR = { project: PROJECT, actor: "operator", reason: "checked", dryRun: false };
/** A client waits in real time, so the default `waitMs` could be too short on a busy machine. */
const ASKING = { reason: "the customer cancelled", waitMs: 240_000 };
/** After the last turn, time passes in longer steps, until the orders need nothing more. */
const LAST_STEP_MS = 6 * TURN_MS;
const LAST_STEPS_MAX = 40;

/** A request of a client or an operator, and its answer. */
export interface Act {
  readonly order: string;
  readonly kind: InstanceAction["kind"] | "undoChild" | "dryRun" | "replay" | "resolve";
  readonly by: "client" | "operator";
  readonly isForced?: boolean;
  readonly atMs: number;
  /** The order's status before that turn. */
  readonly status: string | undefined;
  readonly answer: "taken" | "pending" | "refused";
  /** Why it was refused. */
  readonly message?: string;
}

export interface SeenLetter extends Pick<Letter, "id" | "reason" | "source" | "eventType"> {
  readonly order: string;
}

/** The state of a run once no order makes progress. */
export interface Rest {
  readonly unrefundedIds: readonly string[];
  readonly letters: readonly SeenLetter[];
  readonly statuses: ReadonlyMap<string, string | undefined>;
}

export interface Run {
  readonly orders: readonly Order[];
  readonly books: Books;
  readonly acts: readonly Act[];
  /** Every dead letter that was open at the end of a turn. */
  readonly letters: readonly SeenLetter[];
  /** By order, the time of the first turn that ended with it Completed. */
  readonly completedMs: ReadonlyMap<string, number>;
  readonly beforeRepair: Rest;
  readonly afterRepair: Rest;
  readonly loggedErrors: readonly string[];
}

export async function play(scenario: Scenario, installation: Installation): Promise<Run> {
  const { seed, sagas, orders } = scenario;
  const { backend } = installation;
  const startMs = backend.clock.now().getTime();
  const nowMs = () => backend.clock.now().getTime() - startMs;
  const books = openBooks(nowMs);
  const network = createNetwork(scenario, books, backend.clock, nowMs);
  const { storesOf, expireLease } = withCommandLeases(backend);
  const workers = await startWorkers({ ...backend, storesOf }, projectOf(sagas, network, 0));
  const client = installation.connect(workers.work);
  const acts: Act[] = [];
  const letters = new Map<string, SeenLetter & Letter>();
  const statuses = new Map<string, string | undefined>();
  const completedMs = new Map<string, number>();
  const completedRevisions = new Map<string, number | undefined>();
  const running = new Set<Order>();
  let open: readonly (SeenLetter & Letter)[] = [];
  let turnMs = 0;

  const rootOf = ({ saga, subject }: Order): InstanceKey => ({ machineId: saga.name, subject });
  const read = ({ machineId, subject }: InstanceKey) => backend.client.get(machineId, subject);
  const note = ({ subject: order }: Order, act: Omit<Act, "order" | "atMs" | "status">): void =>
    void acts.push({ ...act, order, atMs: turnMs, status: statuses.get(order) });

  const ask = (order: Order, kind: Act["kind"], answer: Promise<{ status: Act["answer"] }>) =>
    answer.then(
      ({ status }) => note(order, { kind, by: "client", answer: status }),
      (error) => {
        if (error.code !== "EVENT_REFUSED") throw error;
        note(order, { kind, by: "client", answer: "refused", message: error.message });
      },
    );

  const run = async (request: object): Promise<CommandState> => {
    const id = await backend.request({ ...OPERATOR, ...request } as CommandRequest);
    await workers.work();
    await expireLease(id);
    const state = (await backend.findCommand(id)) as CommandState;
    if (state.status !== "waiting") return state;
    await workers.work();
    return (await backend.findCommand(id)) as CommandState;
  };

  const command = async (order: Order, kind: Act["kind"], request: object): Promise<boolean> => {
    const { status, result } = await run(request);
    if (status === "waiting") throw new Error(`no worker took the ${kind} of ${order.subject}`);
    const isRefused = status === "refused" || result?.outcome === "refused";
    const isForced = Object(request).action?.force;
    const [answer, message] = [isRefused ? "refused" : "taken", `${result?.refusals}`] as const;
    note(order, { kind, by: "operator", isForced, answer, ...(isRefused && { message }) });
    return !isRefused;
  };

  const deskOf = (order: Order): Desk => ({
    order,
    books,
    entries: async () => flatten(rootOf(order), (await read(rootOf(order)))?.ledger ?? []),
    failedStepOf: async (instance) => Object((await read(instance))?.context).error?.step,
    act: (action, target = rootOf(order)) =>
      command(order, action.kind, { kind: "instance", target, action }),
    replay: (letterId) => command(order, "replay", { kind: "replay", target: { letterId } }),
    resolve: (letterId, answer) =>
      command(order, "resolve", { kind: "resolve", target: { letterId }, answer }),
  });

  const pay = async ({ saga, subject, cents }: Order): Promise<void> => {
    for (const [rank, stage] of saga.stages.entries()) {
      const [place, key] = [`s${rank}`, `${subject}-payment-${rank}`];
      if (stage !== "payment" || books.charges.some((one) => one.key === key)) continue;
      const id = books.apply({ kind: "charge", order: subject, place, rank, key, cents });
      await client.send(saga.name, subject, { type: `PAID_${rank}`, id }, { id: key });
    }
  };

  const make = async (order: Order, move: Move, isAlone: boolean): Promise<unknown> => {
    const { saga, subject, cents } = order;
    const [desk, dice] = [deskOf(order), createDice(seed, subject, turnMs)];
    const status = statuses.get(subject);
    const isOurs = (letter: SeenLetter) => letter.order === subject;
    if (move === "pay") return pay(order);
    if (move === "start") return client.start(saga.name, subject, { order: subject, cents });
    if (move === "cancel")
      return ask(order, "compensate", client.cancel(saga.name, subject, ASKING));
    if (move === "undo") return ask(order, "undo", client.undo(saga.name, subject, ASKING));
    if (move === "operatorUndo") return desk.act({ kind: "undo" });
    if (move === "forcedUndo") return desk.act({ kind: "undo", force: true });
    if (move === "dryRun") {
      const action = { kind: "undo", force: dice.chance(0.5) };
      return command(order, move, {
        kind: "instance",
        target: rootOf(order),
        action,
        dryRun: true,
      });
    }
    if (move === "undoChild") {
      const child = (await desk.entries()).find((entry) => entry.child)?.child;
      return child && ask(order, move, client.undo(child.machineId, child.subject, ASKING));
    }
    // A careful operator lets the bank's queue drain first.
    if (network.isBusyWith(subject)) return;
    if (move === "refundByHand") {
      const charge = dice.pick(books.unrefunded(subject));
      const isAtRest = isAlone && status === "completed" && !open.some(isOurs);
      return charge && refundByHand(desk, charge, isAtRest);
    }
    if (move === "repair") {
      const letter = open.findLast(isOurs);
      return letter && repair(desk, letter);
    }
    if (status !== "cancelled") return;
    if (move === "rewindToCompleted") {
      const revision = completedRevisions.get(subject);
      return revision && desk.act({ kind: "rewind", revision });
    }
    if (move === "rewind") {
      // A saga that runs again may fail or be cancelled, so the operator heeds a warning that a step could be refunded again.
      const action = { kind: move, revision: dice.pick([1, 1, dice.int(2, 9)]) };
      const { result } = await run({
        kind: "instance",
        target: rootOf(order),
        action,
        dryRun: true,
      });
      return /compensated? (it )?again/.test(`${result?.warnings}`) || desk.act(action);
    }
    if (move !== "replay") return desk.act({ kind: move });
    const letter = dice.pick([...letters.values()].filter(isOurs));
    return letter && desk.replay(letter.id);
  };

  /** Make the moves while the worker runs, and read what they have changed. */
  const playTurn = async (moves: ReadonlyMap<Order, readonly Move[]>): Promise<void> => {
    turnMs = nowMs();
    const making = Promise.all(
      [...moves].map(async ([order, all]) => {
        running.add(order);
        const rest = all.filter((move) => move !== "start");
        if (all.includes("start")) await make(order, "start", true);
        await Promise.all(rest.map((move) => make(order, move, all.length === 1)));
      }),
    );
    let isMade = false;
    const made = Promise.allSettled([making]).then(() => (isMade = true));
    for (let isLast = false; !isLast; await workers.work()) {
      await Promise.race([made, installation.pause()]);
      isLast = isMade;
    }
    await making;

    const before = open;
    open = (await backend.openLetters()).map((letter) => ({
      ...letter,
      order: `${letter.subject.match(/o-\d+/)}`,
    }));
    for (const letter of open) letters.set(letter.id, letter);
    for (const order of orders) {
      const { subject } = order;
      if (!running.has(order) && ![...before, ...open].some((one) => one.order === subject))
        continue;
      const state = await read(rootOf(order));
      statuses.set(subject, state?.shownStatus);
      if (state?.status === "active") running.add(order);
      else running.delete(order);
      if (state?.shownStatus === "completed" && !completedMs.has(subject)) {
        completedMs.set(subject, nowMs());
        if ([...order.moves.values()].flat().includes("rewindToCompleted")) {
          const { instances } = await backend.diagnose(subject);
          completedRevisions.set(
            subject,
            instances.find((one) => one.subject === subject)?.revision,
          );
        }
      }
    }
  };

  const settle = async (movesOf: (order: Order) => readonly Move[]): Promise<Rest> => {
    for (let step = 0; step < LAST_STEPS_MAX; step += 1) {
      const moving = orders.filter((order) => movesOf(order).length > 0);
      const isMoving = ({ subject }: Order) =>
        network.isBusyWith(subject) ||
        ["retrying", "compensating", "overdue"].includes(`${statuses.get(subject)}`);
      // Advance the clock at least three times, because the status does not distinguish a sleeping saga from one that waits
      // forever.
      if (step >= 3 && moving.length === 0 && !orders.some(isMoving)) break;
      await backend.advance(LAST_STEP_MS);
      await playTurn(new Map(moving.map((order) => [order, movesOf(order)])));
    }
    const unrefundedIds = orders.flatMap(({ subject }) => books.unrefunded(subject).map(idOf));
    return { unrefundedIds, letters: open, statuses: new Map(statuses) };
  };

  for (const [turn, atMs] of TURNS_MS.entries()) {
    await backend.advance(atMs - nowMs());
    if (turn === scenario.deployTurn) await workers.deploy(projectOf(sagas, network, 1));
    const death = scenario.crashes.get(turn);
    if (death) workers.dieAt(death);
    const moving = orders.filter(({ moves }) => moves.has(turn));
    await playTurn(new Map(moving.map((order) => [order, order.moves.get(turn) ?? []])));
  }
  network.recover();
  const beforeRepair = await settle(() => []);
  const afterRepair = await settle(({ subject }) =>
    open.some(({ order }) => order === subject) ? ["repair"] : [],
  );
  return {
    ...{ orders, books, acts, completedMs, beforeRepair, afterRepair },
    letters: [...letters.values()],
    loggedErrors: workers.errors,
  };
}

/** A crashed worker keeps the command that it has claimed for 15 seconds. `expireLease` skips that time. */
function withCommandLeases(backend: Backend) {
  const holders = new Map<string, CommandStore>();
  const storesOf: Backend["storesOf"] = (worker) => {
    const stores = backend.storesOf(worker);
    const claimCommands: CommandStore["claimCommands"] = async (...args) => {
      const claimed = await stores.commands.claimCommands(...args);
      for (const { id } of claimed) holders.set(id, stores.commands);
      return claimed;
    };
    return { ...stores, commands: { ...stores.commands, claimCommands } };
  };
  return { storesOf, expireLease: (id: string) => holders.get(id)?.releaseCommand(id) };
}

function idOf({ id }: { readonly id: string }): string {
  return id;
}

function flatten(
  owner: InstanceKey,
  ledger: readonly LedgerEntry[],
): Awaited<ReturnType<Desk["entries"]>> {
  return ledger.flatMap(({ child, ...entry }) => [
    { ...entry, child, owner },
    ...(child ? flatten({ machineId: child.machineId, subject: child.subject }, child.ledger) : []),
  ]);
}
