// The rules for pivots, tolerated failures and child sagas.

import { isDeepStrictEqual } from "node:util";
import { keyOfChild } from "../../../packages/core/src/kernel/share.ts";
import {
  type Case,
  caseOf,
  isDismissed,
  isHiddenByError,
  itemsOf,
  nameOfRow,
  rowOf,
} from "./case.ts";
import type { Entry } from "./providers.ts";
import { stepsOf } from "./scenario.ts";
import type { Report } from "./world.ts";

/** Whether the providers' books have the saga's pivot, or that of the child that is its pivot. */
export function hasPassedPivot(report: Report): boolean {
  const { entries, children } = report;
  return (
    entries.some(
      (entry) =>
        entry.step.isPivot &&
        (!isHiddenByError(report, entry) || entry.step.name in caseOf(report).context.results),
    ) || children.some((child) => child.order.parent?.step.isPivot && hasPassedPivot(child))
  );
}

export function* nothingIsUndoneAfterThePivot(one: Case): Iterable<string> {
  if (!hasPassedPivot(one)) return;
  if (["failed", "cancelled"].includes(one.result)) yield `the result is '${one.result}'`;
  for (const { id, step, isUndone } of one.entries)
    if (isUndone && one.context.results[step.name]?.id === id) yield `${id} was undone`;
}

export function* toleratedItemsAreTrue(one: Case): Iterable<string> {
  const items = itemsOf(one.order.saga);
  const failed = items.filter(({ name }) => one.passedOver.has(name));
  const { share = 0, count = share * items.length } = items[0]?.tolerate ?? {};
  if (failed.length > count) yield `${failed.length} failed items were tolerated`;
  for (const { id, step } of remainingOf(one))
    if (one.passedOver.get(step.name) === "failed")
      yield `${id} is in effect, but reported as failed`;
}

/** Once the workers are idle, a saga that has not ended must have a dead letter, or a child that is itself waiting. */
export function* nothingWaitsInVain(one: Case): Iterable<string> {
  if (isRunning(one) && one.letters.length === 0 && !one.children.some(isRunning))
    yield `it waits in ${JSON.stringify(one.state?.value)} without a dead letter or a running child`;
}

export function* noChildIsOrphaned(one: Case): Iterable<string> {
  for (const child of one.children) {
    const row = one.ledger.find(({ key }) => key === keyOfChild(child.order.subject));
    if (row === undefined) yield `${child.order.subject} is not in the ledger`;
    else if (isRunning(child) && !row.isPending && row.state !== "declared")
      yield `${row.key} is running, and no call waits for it`;
  }
}

export function* ledgerMatchesTheChildren(one: Case): Iterable<string> {
  for (const { name } of stepsOf(one.order.saga).filter(({ child }) => child)) {
    const children = one.children.filter(({ order }) => order.parent?.step.name === name);
    const kept = children.filter(({ result }) => result === "completed");
    const isExpected = one.result === "completed" && !one.passedOver.has(name);
    if (isExpected && !(kept.length === 1 && kept.every((child) => hasResultOf(one, child))))
      yield `completed without the results of exactly one child of ${name}`;
    for (const { key, state } of one.ledger.filter((row) => nameOfRow(row) === name)) {
      const child = children.find(({ order }) => keyOfChild(order.subject) === key);
      // A child whose compensation has failed is still in effect.
      const isInEffect =
        child?.result === "completed" ||
        (child !== undefined && familyOf(child).flatMap(remainingOf).length > 0);
      if (state === "applied" && !isInEffect && !(child && familyOf(child).some(hasHiddenUndo)))
        yield `${key} is 'applied', and the child's result is '${child?.result}'`;
      if (child === undefined || !["undone", "refused", "assumed"].includes(state)) continue;
      for (const { id } of familyOf(child).flatMap(remainingOf))
        yield `${key} is '${state}', but ${id} is in effect`;
    }
  }
}

/** Require an XState machine to end, and each of its sagas to stay completed exactly if the machine has its results. */
export function* invokedSagasAreKeptOrUndone(one: Case): Iterable<string> {
  if (one.result !== "completed") yield `the result is '${one.result}'`;
  for (const child of one.children) {
    const isReported = child.letters.some(({ reason }) => reason === "too_late");
    if (
      hasResultOf(one, child)
        ? child.result !== "completed"
        : child.result === "completed" && !isReported
    )
      yield `${child.order.subject} is '${child.result}', which the machine does not know`;
  }
}

function hasResultOf({ context }: Case, { order, state }: Report): boolean {
  return isDeepStrictEqual(
    context.results[order.parent?.step.name ?? ""],
    Object(state?.context).results,
  );
}

/** Whether a step is still `applied`, because its compensation took effect and then reported that it had none. */
function hasHiddenUndo(one: Case): boolean {
  return one.entries.some(
    (entry) => rowOf(one, entry)?.state === "applied" && isHiddenByError(one, entry, true),
  );
}

function isRunning({ state }: Report): boolean {
  return state?.status === "active";
}

function familyOf(report: Report): readonly Case[] {
  return [caseOf(report), ...report.children.flatMap(familyOf)];
}

/** The standing effects that the saga could know of when it ended. The other rules require a dead letter for later ones. */
function remainingOf(one: Case): readonly Entry[] {
  return one.entries.filter(
    (entry) =>
      !(entry.isUndone || entry.followsCompensation) &&
      !(isHiddenByError(one, entry) || isDismissed(one, entry)),
  );
}
