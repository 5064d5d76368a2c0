// The operators' work once no fault or deploy is in progress. The simulation and the fault test share it.
import { rootOf } from "../children.ts";
import type { Request } from "../providers.ts";
import type { Dice, Order } from "../scenario.ts";
import type { Report } from "../world.ts";
import type { Action, Taken } from "./actions.ts";
import { advisedOperator, followAll, readCauses } from "./advised-operator.ts";
import type { Desk, Meanwhile, Operator } from "./desk.ts";
import { judge, SAFETY, SETTLED } from "./family-rules.ts";
import { membersOf } from "./findings.ts";
import { anyOperator, checkAdvice, playTurn, shuffle } from "./operators.ts";
import { harmIsReported, noStepFollowsARefund } from "./queue-rules.ts";

/** The most actions that settling a family may take. */
const SETTLING_TURNS_MAX = 30;

export interface FamilyRun {
  readonly violations: readonly string[];
  readonly taken: readonly Taken[];
  readonly roots: readonly Report[];
}

/**
 * In a turn, one operator takes `any` action, or `two` follow different parts of the same diagnosis. If they are
 * `crossing`, the second also acts between the plan and the commit of the first one's command.
 */
export type Turn = "any" | "two" | "crossing";

/**
 * Check the books after each turn, and whenever the providers have worked through a queue. Then the advice must settle
 * every family.
 */
export async function operateAtRest(
  desk: Desk,
  dice: Dice,
  turns: readonly Turn[],
  operator: Operator = anyOperator(dice),
): Promise<FamilyRun> {
  const { world, taken } = desk;
  const { providers } = world;
  const violations: string[] = [];
  const checkedAdvice = new Set<string>();
  let roots: readonly Report[] = [];

  const inspect = async (): Promise<void> => {
    const before = roots;
    roots = await desk.rest();
    if (violations.length > 0) return;
    violations.push(
      ...judge([...SAFETY, noStepFollowsARefund(before)], roots, taken),
      ...(await checkAdvice(desk, roots, checkedAdvice)),
    );
  };

  /** The requests that have left their queues since the books were last checked for their harm. */
  const released: Request[] = [];
  const release = (families: readonly Order[]): void => {
    const queued = providers.queued().filter(({ order }) => families.includes(rootOf(order)));
    for (const request of shuffle(dice, queued)) providers.release(request);
    released.push(...queued);
  };

  const inspectReleased = async (): Promise<void> => {
    const landed = released.splice(0);
    const families = landed.map(({ order }) => rootOf(order));
    await inspect();
    const shown = new Map<Order, readonly unknown[]>();
    for (const member of roots.flatMap(membersOf))
      if (member.children.length > 0 && families.includes(rootOf(member.order)))
        shown.set(
          member.order,
          (await readCauses(world, member)).map(({ letterId }) => letterId),
        );
    violations.push(...judge([harmIsReported(landed, shown)], roots, taken));
  };

  const releaseQueues = async (families: readonly Order[]): Promise<void> => {
    release(families);
    if (released.length > 0) await inspectReleased();
  };

  /** A restart relies on all earlier answers, so it is crossed most often. */
  const crossWithAnswers = (action: Taken): Meanwhile | undefined => {
    const root = rootOf(action.order);
    const isQueued = action.queued.some(({ order }) => rootOf(order) === root);
    const rate = action.name.endsWith("restart") ? 0.5 : 0.1;
    if (!isQueued || !dice.chance(rate) || !isByCommand(action)) return undefined;
    return async () => {
      action.crossedBy = "late answer";
      release([root]);
    };
  };

  /** The second operator acts on what it read before the first one acted, and before any late reply. */
  const playTwoOperators = async (turn: Turn): Promise<void> => {
    const choices = new Map<Order, readonly Action[]>();
    for (const root of roots)
      choices.set(root.order, followAll(root, await readCauses(world, root), world));
    const choose = async ({ order }: Report) => shuffle(dice, choices.get(order) ?? []).slice(0, 1);
    const stale = async (root: Report) =>
      (await choose(root)).map((one) => ({ ...one, isStale: true }));
    const crossWithOperator = (action: Taken): Meanwhile | undefined => {
      if (turn !== "crossing" || !isByCommand(action)) return crossWithAnswers(action);
      const second = async (root: Report) => (await stale(root)).filter(isByCommand);
      const family = roots.filter(({ order }) => order === rootOf(action.order));
      return async () => {
        if (await playTurn(desk, second, family)) action.crossedBy = "second operator";
      };
    };
    await playTurn(desk, choose, roots, crossWithOperator);
    await releaseQueues([...choices.keys()].filter(() => dice.chance(0.2)));
    await playTurn(desk, stale, roots);
  };

  await inspect();
  for (const turn of turns) {
    if (violations.length > 0) break;
    if (turn === "any") await playTurn(desk, operator, roots, crossWithAnswers);
    else await playTwoOperators(turn);
    await inspectReleased();
  }
  providers.recover();
  if (violations.length === 0) await releaseQueues(roots.map(({ order }) => order));
  await settle(desk, roots, async () => {
    await inspect();
    return violations.length > 0 ? [] : roots;
  });
  if (violations.length === 0) violations.push(...judge(SETTLED, roots, taken));
  return { violations, taken, roots };
}

/**
 * Only these actions are crossed. If an operator undoes a step by hand and a refund overtakes the answer, the step is
 * undone twice before the engine has heard of the first time.
 */
function isByCommand({ undoes = [], repeats = [] }: Action): boolean {
  return undoes.length + repeats.length === 0;
}

/**
 * Follow the advice until none is left.
 *
 * @param rest - waits after each turn, and reports on the families to go on with
 */
export async function settle(
  desk: Desk,
  first: readonly Report[],
  rest: Desk["rest"] = desk.rest,
): Promise<readonly Report[]> {
  let roots = first;
  for (
    let turn = 0;
    turn < SETTLING_TURNS_MAX && (await playTurn(desk, advisedOperator, roots));
    turn += 1
  )
    roots = await rest();
  return roots;
}
