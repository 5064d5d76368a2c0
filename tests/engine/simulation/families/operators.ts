import { withAnswer } from "../../../../packages/core/src/operations/diagnosis/advice.ts";
import type { ReplayReport } from "../../../../packages/core/src/operations/letters/replay-report.ts";
import { rootOf } from "../children.ts";
import type { Dice, Order } from "../scenario.ts";
import type { Report, World } from "../world.ts";
import { type Action, listActions, listRecords, request, type Taken } from "./actions.ts";
import { readCauses, withResult } from "./advised-operator.ts";
import type { Desk, Meanwhile, Operator } from "./desk.ts";

/** Dry runs are requested in growing batches, because each wait for the workers is slow. */
const FIRST_DRY_RUNS = 2;

export function shuffle<Item>(dice: Dice, items: Iterable<Item>): Item[] {
  const result: Item[] = [];
  for (const item of items) result.splice(dice.int(0, result.length), 0, item);
  return result;
}

/** Takes any action. It draws the kind first, so that a kind with many targets is not favoured. */
export function anyOperator(dice: Dice): Operator {
  return async (root, { world }) => {
    const actions = listActions(world, root);
    return shuffle(dice, new Set(actions.map(({ name }) => name))).flatMap((name) =>
      shuffle(
        dice,
        actions.filter((action) => action.name === name),
      ),
    );
  };
}

/** Like {@link anyOperator}, but prefers to undo a step by hand. */
export function recordingOperator(dice: Dice): Operator {
  return async (root, desk) => [
    ...(dice.chance(0.4) ? shuffle(dice, listRecords(desk.world, root)) : []),
    ...(await anyOperator(dice)(root, desk)),
  ];
}

export const restartingOperator: Operator = async (root, { world }) =>
  listActions(world, root).filter(({ name, order }) => name === "restart" && order === root.order);

/**
 * Take at most one action for each of these families.
 *
 * @param cross - returns what happens between the plan and the commit of an action, if anything
 * @returns whether any was taken
 */
export async function playTurn(
  desk: Desk,
  operator: Operator,
  roots: readonly Report[],
  cross?: (action: Taken) => Meanwhile | undefined,
): Promise<boolean> {
  const { world, taken } = desk;
  const queues = new Map<Order, Action[]>();
  for (const root of roots) queues.set(root.order, [...(await operator(root, desk))]);
  const takenBefore = taken.length;
  for (let size = FIRST_DRY_RUNS; queues.size > 0; size *= 2) {
    const tried: { readonly root: Order; readonly action: Action; readonly id: string }[] = [];
    for (const [root, queue] of queues) {
      if (queue.length === 0) queues.delete(root);
      for (const action of queue.splice(0, size))
        tried.push({ root, action, id: await request(world, action.command, true) });
    }
    if (tried.length > 0) await desk.runCommands();
    for (const { root, action, id } of tried) {
      if (!queues.has(root)) continue;
      const report = await readDryRun(world, id);
      if (isRefused(report) || !isTruthful(action, report)) continue;
      queues.delete(root);
      for (const entry of action.undoes ?? []) world.providers.undoByHand(entry);
      for (const entry of action.repeats ?? []) world.providers.repeatByHand(entry);
      const one: Taken = {
        ...action,
        queued: world.providers.queued(),
        wasWarned: report.checks.some(({ code }) => code === "open_request"),
        restartsChild: restartsChild(report),
        requestCount: world.providers.requests.filter(({ order }) => rootOf(order) === root).length,
        lookupCount: world.providers.lookups.filter(({ order }) => rootOf(order) === root).length,
      };
      taken.push(one);
      const meanwhile = cross?.(one);
      const commandId = await request(world, action.command, false);
      one.commandId = commandId;
      if (meanwhile) await desk.beforeCommit(commandId, meanwhile);
    }
  }
  if (taken.length > takenBefore) await desk.runCommands();
  const turn = taken.slice(takenBefore);
  // Two commands that cross end in either order, so the later one need not do what its dry run said.
  for (const one of turn.some(({ crossedBy }) => crossedBy) ? turn : []) {
    const report = await readDryRun(world, one.commandId ?? "");
    one.restartsChild &&= !isRefused(report) && restartsChild(report);
  }
  return taken.length > takenBefore;
}

/**
 * Ask for a dry run of each piece of advice for these families, with each answer that it offers.
 *
 * @param checked - the requests that need no dry run. Those that get one are added.
 * @returns a violation for each refusal, and for each answer that is not bound to the facts that its dry run names
 */
export async function checkAdvice(
  { world, runCommands }: Desk,
  roots: readonly Report[],
  checked: Set<string>,
): Promise<readonly string[]> {
  const causes = await Promise.all(roots.map((root) => readCauses(world, root)));
  const ids = new Map<string, string>();
  const unbound = new Set<string>();
  for (const advice of causes.flat().flatMap(({ actions }) => actions)) {
    const answered = advice.answers?.map((answer) => withAnswer(advice, answer));
    for (const command of answered ?? [withResult(advice, null)]) {
      const text = JSON.stringify(command);
      if (!checked.has(text)) ids.set(text, await request(world, command, true));
      checked.add(text);
      if (answered && command.target.seen === undefined) unbound.add(text);
    }
  }
  if (ids.size > 0) await runCommands();
  const violations: string[] = [];
  for (const [text, id] of ids) {
    const report = await readDryRun(world, id);
    if (isRefused(report))
      violations.push(`adviceIsAllowed: ${text} is refused: ${report.refusals}`);
    if (report.seen !== undefined && unbound.has(text))
      violations.push(`adviceIsBound: ${text} would also be allowed after its facts have changed`);
  }
  return violations;
}

type DryRun = Pick<ReplayReport, "outcome" | "refusals" | "checks" | "cause" | "seen">;

async function readDryRun({ backend }: World, id: string): Promise<DryRun> {
  const command = await backend.findCommand(id);
  return { outcome: "refused", refusals: [], checks: [], ...Object(command?.result) };
}

function restartsChild({ checks }: DryRun): boolean {
  return checks.some(({ detail }) => /runs again from its first/.test(detail));
}

function isRefused({ outcome, refusals }: DryRun): boolean {
  return outcome === "refused" || refusals.length > 0;
}

function isTruthful(
  { order, about, rows, isInEffect }: Action,
  { checks, cause }: DryRun,
): boolean {
  const { subject } = cause ?? order;
  // An answer that is passed on to a descendant may be for another of its steps than the one that was checked.
  const named = cause && checks.find(({ code }) => code === "original_call")?.detail;
  if (named && rows?.every(({ key }) => !named.includes(`'${key}'`))) return false;
  return (about?.subject ?? subject) === subject && (isInEffect || !asksForEffect(checks));
}

/** Only the provider knows whether a late success came before or after the compensation, so the dry run asks. */
function asksForEffect(checks: DryRun["checks"]): boolean {
  return checks.some(({ code }) => code === "earlier_compensation");
}
