import type { ReplayReport } from "../../../operations/letters/replay-report.ts";
import type { Dice, Order } from "../scenario.ts";
import type { Report, World } from "../world.ts";
import { type Action, listActions, request } from "./actions.ts";

/** An operator's view of the system. */
export interface Desk {
  readonly world: World;
  /** Every action that was requested for real, in order. */
  readonly taken: Action[];
  /** Wait until the workers have run the stored commands. */
  runCommands(): Promise<void>;
  /** Wait until neither the workers nor the providers have work left, and report on each family. */
  rest(): Promise<readonly Report[]>;
}

/** Returns the actions to consider for a family, best first. The first one that its dry run allows is taken. */
export type Operator = (root: Report, desk: Desk) => Promise<readonly Action[]>;

/** Dry runs are requested in batches, because most are refused and each wait for the workers is slow. */
const DRY_RUNS_AT_ONCE = 6;

/** Takes any action. It draws the kind first, so that a kind with many targets is not favoured. */
export function anyOperator(dice: Dice): Operator {
  const shuffled = <Item>(items: Iterable<Item>): Item[] => {
    const result: Item[] = [];
    for (const item of items) result.splice(dice.int(0, result.length), 0, item);
    return result;
  };
  return async (root, { world }) => {
    const actions = listActions(world, root);
    return shuffled(new Set(actions.map(({ name }) => name))).flatMap((name) =>
      shuffled(actions.filter((action) => action.name === name)),
    );
  };
}

export const restartingOperator: Operator = async (root, { world }) =>
  listActions(world, root).filter(({ name, order }) => name === "restart" && order === root.order);

/**
 * Take at most one action for each of these families.
 *
 * @returns whether any was taken
 */
export async function playTurn(
  desk: Desk,
  operator: Operator,
  roots: readonly Report[],
): Promise<boolean> {
  const { world, taken } = desk;
  const queues = new Map<Order, Action[]>();
  for (const root of roots) queues.set(root.order, [...(await operator(root, desk))]);
  const takenBefore = taken.length;
  while (queues.size > 0) {
    const tried: { readonly root: Order; readonly action: Action; readonly id: string }[] = [];
    for (const [root, queue] of queues) {
      if (queue.length === 0) queues.delete(root);
      for (const action of queue.splice(0, DRY_RUNS_AT_ONCE))
        tried.push({ root, action, id: await request(world, action, true) });
    }
    if (tried.length > 0) await desk.runCommands();
    for (const { root, action, id } of tried) {
      const command = await world.backend.findCommand(id);
      if (!isAllowed(action, command?.result) || !queues.delete(root)) continue;
      for (const entry of action.undoes ?? []) world.providers.undoByHand(entry);
      await request(world, action, false);
      taken.push(action);
    }
  }
  if (taken.length > takenBefore) await desk.runCommands();
  return taken.length > takenBefore;
}

function isAllowed({ order, about, isInEffect }: Action, dryRun: unknown): boolean {
  const {
    outcome = "refused",
    refusals = [],
    checks = [],
    cause = { subject: order.subject, machineId: order.saga.name },
  }: Partial<ReplayReport> = Object(dryRun);
  // Only the provider knows whether a late success came before or after the compensation, so the dry run asks.
  const asksForEffect = checks.some(({ code }) => code === "earlier_compensation");
  const isTrue = (about ?? cause).subject === cause.subject && (isInEffect || !asksForEffect);
  return outcome !== "refused" && refusals.length === 0 && isTrue;
}
