// The rules for a family. They judge by the providers' books, and use none of the engine's own predicates.
import type { LedgerEntry } from "../../../ports/ledger-entry.ts";
import { isHiddenByError, isUnknowable } from "../case.ts";
import { placeOf, rootOf } from "../children.ts";
import type { Entry } from "../providers.ts";
import { isIrreversible, type Order } from "../scenario.ts";
import type { Report } from "../world.ts";
import type { Action } from "./actions.ts";
import { entriesOf, membersOf, placesOf, standingPlacesOf } from "./findings.ts";

type FamilyRule = (root: Report, taken: readonly Action[]) => Iterable<string>;

/** These hold whenever the workers and the providers are at rest, whatever an operator has done. */
export const SAFETY: readonly FamilyRule[] = [
  noEffectIsDoubled,
  noEffectIsUndoneTwice,
  noEffectIsHidden,
  completedSagasHaveEveryEffect,
];

export function judge(
  rules: readonly FamilyRule[],
  roots: readonly Report[],
  actions: readonly Action[],
): readonly string[] {
  return roots.flatMap((root) => {
    const taken = actions.filter(({ order }) => rootOf(order) === root.order);
    const story = taken.map(({ name, order }) => `${name} on ${order.subject}`).join(", ");
    return rules.flatMap((rule) =>
      [...rule(root, taken)].map(
        (what) => `${rule.name}: ${root.order.subject}: ${what}, after ${story || "no action"}`,
      ),
    );
  });
}

/** Whether a request that was in flight took effect after its compensation. No engine can prevent that. */
function overtookCompensation({ followsCompensation, request }: Entry): boolean {
  return (
    followsCompensation && (request?.timing === "lateEffect" || request?.caller.isRemote === true)
  );
}

function* noEffectIsDoubled(root: Report): Iterable<string> {
  const entries = entriesOf(root).filter((entry) => !overtookCompensation(entry));
  for (const { id, doubles } of entries)
    for (const earlier of entries.filter((entry) => doubles.includes(entry.id)))
      yield `${id} took effect while ${earlier.id} was in effect`;
}

function* noEffectIsUndoneTwice(root: Report): Iterable<string> {
  for (const { id, undoCount } of entriesOf(root))
    if (undoCount > 1) yield `${id} was undone ${undoCount} times`;
}

/** Require every saga above a standing effect to list it, and not as cleared. */
function* noEffectIsHidden(root: Report): Iterable<string> {
  const requests = membersOf(root).flatMap((member) => member.requests);
  for (const member of membersOf(root)) {
    const { order, state } = member;
    if (order.saga.isXState) continue;
    for (const entry of entriesOf(member)) {
      if (entry.isUndone || isUnknowable(entry)) continue;
      const row = state?.ledger?.findLast(({ key }) => key === keyAt(order, entry));
      if (row === undefined)
        yield `${entry.id} is in effect, and not in the ledger of ${order.subject}`;
      else if (
        isCleared(row) ||
        (row.state === "assumed" && !isHiddenByError({ ...entry, requests }, entry))
      )
        yield `${entry.id} is in effect, and ${order.subject} says '${row.answer ?? row.state}'`;
    }
  }
}

/** The key under which a saga lists an effect: its own, or the subject of the child that leads to it. */
function keyAt(saga: Order, { id, order }: Pick<Entry, "id" | "order">): string {
  return order === saga
    ? id
    : keyAt(saga, { id: order.subject, order: order.parent?.order as Order });
}

function isCleared({ state, answer }: LedgerEntry): boolean {
  return ["undone", "refused"].includes(state) || answer === "no-effect" || answer === "undone";
}

/** A reused key that a provider has already undone would complete a saga without its effect. */
function* completedSagasHaveEveryEffect(root: Report, taken: readonly Action[]): Iterable<string> {
  const { order, result } = root;
  if (result !== "completed" || order.saga.isXState) return;
  if (taken.some(({ name }) => name === "skip child")) return;
  const standing = standingPlacesOf(root);
  for (const place of placesOf(order))
    if (!standing.includes(place)) yield `it completed without '${place}'`;
}

/** Whether every saga of the family has ended, has finished compensating, and has no open dead letter. */
function isSettled(root: Report): boolean {
  return membersOf(root).every(
    ({ state, letters }) =>
      state?.status !== "active" && state?.value !== "compensationFailed" && letters.length === 0,
  );
}

export function* everySagaIsSettled(root: Report): Iterable<string> {
  if (isSettled(root)) return;
  const open = membersOf(root).filter((member) => !isSettled({ ...member, children: [] }));
  yield open
    .map(
      ({ order, state, letters }) =>
        `${order.subject} is in ${JSON.stringify(state?.value)} with [${letters.map(({ reason }) => reason)}]`,
    )
    .join("; ");
}

/**
 * Require the same result and the same standing effects as in the flat saga. The documented difference is excepted: a
 * child that has taken an irreversible step is not undone as a flat saga would be. So is an effect that an error hid from
 * both, if the operator found it in the books while a pivot child was paused, and undid it by hand.
 */
export function wrappingChangesNothing(flatRoots: readonly Report[]): FamilyRule {
  return function* wrappingChangesNothing(root, taken) {
    const flat = flatRoots.find(({ order }) => order.subject === root.order.subject) as Report;
    const isIrrevocable = entriesOf(root).some(
      ({ order, step }) => order.parent && isIrreversible(step),
    );
    if (isIrrevocable && [flat, root].some(({ result }) => result !== "completed")) return;
    const requests = membersOf(root).flatMap((member) => member.requests);
    const found = taken
      .flatMap(({ undoes = [] }) => undoes)
      .filter((entry) => isHiddenByError({ ...entry, requests }, entry))
      .map(({ order, step }) => placeOf(order, step));
    const [was, is] = [flat, root].map(
      (one) => `[${standingPlacesOf(one).filter((place) => !found.includes(place))}]`,
    );
    if (was !== is) yield `flat it leaves ${was}, and nested ${is}`;
  };
}
