// The last phase of a simulation: customers and operators undo the orders that have completed, some under an earlier deploy.

import { applyRules, type Case, caseOf } from "./case.ts";
import { act, clearLetters, type Settle } from "./operator.ts";
import { ALWAYS } from "./oracle.ts";
import { isIrreversible, mayRemain, type Step } from "./scenario.ts";
import { type Report, readReports, type World } from "./world.ts";

/** The violations, and how many orders were undone and refused. */
export interface Undos {
  readonly violations: readonly string[];
  readonly undone: number;
  readonly refused: number;
}

/** Undo every completed order twice, and judge the result by the providers' books. */
export async function undoCompletedOrders(world: World, settle: Settle): Promise<Undos> {
  const roots = world.orders.filter(({ parent, saga }) => !parent && !saga.isXState);
  const before = (await readReports(world, roots)).filter(({ result }) => result === "completed");
  const orders = before.map(({ order }) => order);
  for (const [at, order] of [...orders, ...orders.toReversed()].entries()) {
    if (at % 2 === 0) await act(world, order, { kind: "undo" });
    else await world.backend.client.undo(order.saga.name, order.subject, { waitMs: 0 });
  }
  await settle();
  await clearLetters(world, settle);
  const after = await readReports(world, orders);
  const accepted = after.filter(({ result }) => result !== "completed");
  const violations = [
    ...applyRules(ALWAYS, accepted.flatMap(membersOf).map(caseOf), "after its undo"),
    ...applyRules([undoEndsTheOrderOnce], accepted.map(caseOf), "after its undo"),
    ...before.flatMap((was, at) => judgeDecision(was, after[at] as Report)),
  ];
  return { violations, undone: accepted.length, refused: after.length - accepted.length };
}

function membersOf(report: Report): readonly Report[] {
  return [report, ...report.children.flatMap(membersOf)];
}

function* undoEndsTheOrderOnce({ result, events }: Case): Iterable<string> {
  if (result !== "cancelled") yield `the result is '${result}'`;
  const endings = events.flatMap(
    ({ type }) => /transition\.(completed|failed|undone)$/.exec(type)?.[1] ?? [],
  );
  const last = endings.slice(endings.indexOf("completed"));
  if (`${last}` !== "completed,undone") yield `it published ${endings}`;
}

/** Require a refusal if, and only if, an effect could not be undone. A refused undo makes no call. */
function judgeDecision(before: Report, after: Report): readonly string[] {
  const lead = `undoIsDecidedByTheBooks: ${before.order.subject}:`;
  const members = membersOf(before).filter(({ result }) => result === "completed");
  const isBlocking = (step: Step) => step.isPivot || (isIrreversible(step) && !mayRemain(step));
  if (after.result !== "completed") {
    const left = members
      .flatMap((one) =>
        one.entries.filter(({ id, step }) => caseOf(one).context.results[step.name]?.id === id),
      )
      .find(({ request, step }) => request && isBlocking(step));
    return left ? [`${lead} it was undone, although ${left.id} remains`] : [];
  }
  const callsOf = (report: Report) => membersOf(report).flatMap(({ requests }) => requests).length;
  const calling = members.flatMap(({ order }) =>
    order.saga.stages.flatMap((one) => (["wait", "sleep"].includes(one.kind) ? [] : one.steps)),
  );
  return [
    ...(calling.some(isBlocking)
      ? []
      : [`${lead} it was refused, although every step can be undone`]),
    ...(callsOf(after) === callsOf(before) ? [] : [`${lead} its refused undo made a call`]),
  ];
}
