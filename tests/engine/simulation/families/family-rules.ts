// The rules for a family. They judge by the providers' books, and use none of the engine's own predicates.

import { keyOfChild } from "../../../../packages/core/src/kernel/share.ts";
import type { LedgerEntry } from "../../../../packages/core/src/ports/ledger-entry.ts";
import { refusalOf } from "../behaviours.ts";
import { caseOf, isHiddenByError, isSaga, isUnknowable, nameOfRow } from "../case.ts";
import { keyAt, placeOf, rootOf } from "../children.ts";
import { STOPPED } from "../invoking-machine.ts";
import { priorityIsKept } from "../priorities.ts";
import type { Entry, Request } from "../providers.ts";
import { remainingEffectsAreShown } from "../report-rules.ts";
import { onlyRefusalsAreSurvived } from "../round-rules.ts";
import { isIrreversible, stepsUpTo } from "../scenario.ts";
import type { Report } from "../world.ts";
import type { Taken } from "./actions.ts";
import type { FamilyRule } from "./desk.ts";
import { entriesOf, membersOf, placesOf, standingPlacesOf } from "./findings.ts";
import { outlastedAnswer, outlastedRestart } from "./queue-rules.ts";

/** These hold whenever the workers and the providers are at rest, whatever an operator has done. */
export const SAFETY: readonly FamilyRule[] = [
  noEffectIsDoubled,
  noEffectIsUndoneTwice,
  noForgottenKeyIsSent,
  noAcceptedKeyIsSent,
  noAcceptedKeyIsLeft,
  noResendIsLeftUnasked,
  noEffectIsHidden,
  noRemainingEffectIsCalledCompensated,
  noUndoingIsHidden,
  completedSagasHaveEveryEffect,
  noEffectIsPassedOver,
  priorityIsKept,
];

/** These hold once the queues are empty and an operator has followed all the advice. */
export const SETTLED: readonly FamilyRule[] = [everySagaIsSettled, noDuplicateRemains];

export function judge(
  rules: readonly FamilyRule[],
  roots: readonly Report[],
  actions: readonly Taken[],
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
  const isLate = request?.timing === "lateEffect" || request?.timing === "queued";
  return followsCompensation && (isLate || request?.caller.isRemote === true);
}

function* noEffectIsDoubled(root: Report, taken: readonly Taken[]): Iterable<string> {
  const entries = entriesOf(root).filter(
    (entry) => !overtookCompensation(entry) && !outlastedRestart(taken, entry.request),
  );
  for (const { id, doubles } of entries)
    for (const earlier of entries.filter((entry) => doubles.includes(entry.id)))
      yield `${id} took effect while ${earlier.id} was in effect`;
}

/** A queued refund can follow one by hand. A call's refund never gets a second key, however long the first is queued. */
function* noEffectIsUndoneTwice(root: Report, taken: readonly Taken[]): Iterable<string> {
  for (const { id, step, undoneBy } of entriesOf(root))
    if (
      undoneBy.filter((by) => !outlastedAnswer(taken, by)).length > 1 ||
      (!step.isRequest && undoneBy.filter((by) => by !== "hand").length > 1)
    )
      yield `${id} was undone ${undoneBy.length} times (${undoneBy.map(describeUndo).join(", then ")})`;
}

function describeUndo(by: Request | "hand"): string {
  return by === "hand"
    ? "by hand"
    : `by ${by.key} at tick ${by.tick}: ${by.behaviour}, ${by.timing}`;
}

/** The one exception is a key whose every error said that it was turned away, at a step or on code without a lookup. */
function* noForgottenKeyIsSent(root: Report): Iterable<string> {
  const requests = membersOf(root).flatMap((member) => member.requests);
  for (const [at, { key, step, isForgotten }] of requests.entries()) {
    const isHidden = requests
      .slice(0, at)
      .every(
        (one) => one.key !== key || (one.answer && refusalOf(one.behaviour)) || one.isForgotten,
      );
    const wasBlind = requests
      .slice(0, at + 1)
      .some((one) => one.key === key && one.caller.lacksLookups);
    if (isForgotten && !(isHidden && (step.keys === "lifetime" || wasBlind)))
      yield `${key} was sent again after the bank had forgotten it`;
  }
}

/** Except if its worker ended before it could store the acceptance, or an operator has answered that it had no effect. */
function* noAcceptedKeyIsSent(root: Report, taken: readonly Taken[]): Iterable<string> {
  if (taken.some(({ command }) => JSON.stringify(command).includes('"no-effect"'))) return;
  const requests = membersOf(root).flatMap((member) => member.requests);
  for (const [at, { key, behaviour, answer, caller }] of requests.entries()) {
    const isStored = answer?.isLate === false && (caller.endTick ?? Infinity) > answer.tick;
    if (
      behaviour.startsWith("pends") &&
      isStored &&
      requests.slice(at + 1).some((one) => one.key === key)
    )
      yield `${key} was sent again after the bank had accepted it`;
  }
}

/** Require a key that has passed its deadline to stay pending until the ledger knows that the bank has applied it. */
function* noAcceptedKeyIsLeft(root: Report): Iterable<string> {
  for (const { state, requests } of membersOf(root))
    for (const { key, stepKey, isCompensation, behaviour } of requests) {
      const row = state?.ledger?.find((one) => one.key === stepKey);
      const { error } = (isCompensation ? row?.compensation : row) ?? {};
      const isLatest = requests.findLast((one) => one.stepKey === stepKey)?.key === key;
      if (behaviour === "pends" && isLatest && error?.code === "PENDING_EXPIRED" && !row?.pending)
        yield `${key} is not followed after its deadline`;
    }
}

/** Require a lookup before a step's last attempt ends with a 429 that hides a request. */
function* noResendIsLeftUnasked(root: Report): Iterable<string> {
  for (const { requests, state } of membersOf(root))
    for (const { key, step, attempt, behaviour, answer, caller, isLookedUp } of requests) {
      const isAskable =
        step.keys === "lookup" && !caller.lacksLookups && caller.endTick === undefined;
      const isLast = attempt === step.attempts && answer?.isLate === false;
      const isAssumed = state?.ledger?.some((row) => row.key === key && row.state === "assumed");
      if (behaviour === "resendsUnseen" && isAskable && isLast && isAssumed && !isLookedUp)
        yield `${key} is assumed to have failed after a 429, and its lookup was not asked`;
    }
}

/** Require the books to hold every effect that a ledger calls kept, and to have no other undone from a queue unnoticed. */
function* noUndoingIsHidden(root: Report): Iterable<string> {
  // An answer about a whole child shows only in its parent's ledger, so the topmost saga counts.
  const leaves = (rows: readonly LedgerEntry[] = []): readonly LedgerEntry[] =>
    rows.flatMap((row) => (row.child ? leaves(row.child.ledger) : row));
  const tops = root.order.saga.isXState ? root.children : [root];
  const entries = entriesOf(root);
  const own = membersOf(root).flatMap(({ state }) => state?.ledger ?? []);
  for (const { key, state, answer } of tops.flatMap((top) => leaves(top.state?.ledger))) {
    const entry = entries.find(({ id }) => id === key);
    const isLate = entry?.undoneBy.some((by) => by !== "hand" && by.timing === "queued");
    // A child is kept as far as it came, so only a step's own answer says that it took effect.
    const isMissing =
      entry?.isUndone ?? own.some((row) => row.key === key && row.answer === "kept");
    if (isMissing && (answer === "kept" || (state === "applied" && isLate)))
      yield `${key} is not in effect, and the ledger says '${answer ?? state}'`;
  }
}

function* noRemainingEffectIsCalledCompensated(root: Report): Iterable<string> {
  for (const member of membersOf(root).filter(isSaga))
    yield* remainingEffectsAreShown(caseOf(member));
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

function isCleared({ state, answer }: LedgerEntry): boolean {
  return ["undone", "refused"].includes(state) || answer === "no-effect" || answer === "undone";
}

/** A reused key that a provider has already undone would complete a saga without its effect. */
function* completedSagasHaveEveryEffect(root: Report, taken: readonly Taken[]): Iterable<string> {
  const { order, result } = root;
  if (result !== "completed" || order.saga.isXState) return;
  if (taken.some(({ name }) => name === "skip child")) return;
  const accounted = [
    ...standingPlacesOf(root),
    ...membersOf(root).flatMap(continuedPlacesOf),
    ...taken
      .filter(({ name }) => name.endsWith("pass-over"))
      .flatMap((one) => placesOfRows(root, one)),
    ...entriesOf(root)
      .filter(({ undoneBy }) => undoneBy.some((by) => outlastedRestart(taken, by)))
      .map(({ order, step }) => placeOf(order, step)),
  ];
  for (const place of placesOf(order))
    if (!accounted.includes(place)) yield `it completed without '${place}'`;
}

/** {@link noEffectIsPassedOver} requires that these have had no effect. */
function continuedPlacesOf({ order, state }: Report): readonly string[] {
  const { continued = [] } = Object(state?.context);
  return stepsUpTo(order.saga)
    .filter(({ name, continueOn }) => continueOn && continued.includes(name))
    .map((step) => placeOf(order, step));
}

function* noEffectIsPassedOver(root: Report): Iterable<string> {
  for (const member of membersOf(root)) yield* onlyRefusalsAreSurvived(caseOf(member));
}

function placesOfRows(root: Report, { order, rows = [] }: Taken): readonly string[] {
  const children = membersOf(root).filter((one) =>
    rows.some(({ key }) => key === keyOfChild(one.order.subject)),
  );
  const steps = stepsUpTo(order.saga).filter(
    ({ name, child }) => !child && rows.some((row) => nameOfRow(row) === name),
  );
  return children.length > 0
    ? children.flatMap((child) => placesOf(child.order))
    : steps.map((step) => placeOf(order, step));
}

/** Require the advice to undo one of two effects for the same step, unless an operator chose to settle it otherwise. */
function* noDuplicateRemains(root: Report, taken: readonly Taken[]): Iterable<string> {
  const chosen = taken
    .filter(({ isBest }) => !isBest)
    .map(({ command: { target } }) => ("letterId" in target ? target.letterId : undefined));
  const left = membersOf(root)
    .flatMap(({ state }) => state?.ledger ?? [])
    .filter(
      ({ state, deadLetterId }) =>
        state === "declared" && deadLetterId && chosen.includes(deadLetterId),
    );
  const standing = entriesOf(root)
    .filter((entry) => !entry.isUndone && !isUnknowable(entry) && !isIrreversible(entry.step))
    .filter(({ id }) => !left.some(({ key }) => key === id));
  for (const { id, doubles } of standing)
    for (const earlier of standing.filter((entry) => doubles.includes(entry.id)))
      yield `${id} and ${earlier.id} are both in effect`;
}

/**
 * Require a machine's advised resume to reach a provider, if its dry run said that it restarts the failed saga. A lookup
 * counts, because a step that reuses a key may have to ask first, and sends nothing if that lookup fails.
 */
export function* resumeRestartsChild(root: Report, taken: readonly Taken[]): Iterable<string> {
  // A saga can also complete on the stored results of late successes.
  if (root.children.every(({ result }) => result === "completed")) return;
  const members = membersOf(root);
  const requestTotal = members.flatMap(({ requests }) => requests).length;
  const lookupTotal = members.reduce((sum, { lookupCount }) => sum + lookupCount, 0);
  for (const [at, { name, order, restartsChild, requestCount, lookupCount }] of taken.entries()) {
    if (name !== "advised resume" || !order.saga.isXState || !restartsChild) continue;
    // An operator's lookup does not show that the saga has run.
    const byOperator = taken.slice(at).find(({ command }) => command.kind === "lookup");
    if (requestCount === requestTotal && lookupCount === (byOperator?.lookupCount ?? lookupTotal))
      yield "its resume did not run the failed saga again";
  }
}

/** Whether every saga of the family has ended, has finished compensating, and has no open dead letter. */
function isSettled(root: Report): boolean {
  return membersOf(root).every(
    ({ state, letters }) =>
      (state?.status !== "active" || state.value === STOPPED) &&
      state?.value !== "compensationFailed" &&
      letters.length === 0,
  );
}

function* everySagaIsSettled(root: Report): Iterable<string> {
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
 * both, if the operator found it in the books while a pivot child was paused, and undid it by hand, and
 * {@link hiddenByCancellation}.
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
    const excepted = [...found, ...hiddenByCancellation(root, flat)];
    const [was, is] = [flat, root].map(
      (one) => `[${standingPlacesOf(one).filter((place) => !excepted.includes(place))}]`,
    );
    if (was !== is) yield `flat it leaves ${was}, and nested ${is}`;
  };
}

/**
 * The places whose effect a cancelled child lists as `assumed`, but a retry showed to the flat saga. A failure in a
 * `parallel` group cancels the group's children, whereas its ordinary steps use their remaining attempts.
 */
function hiddenByCancellation(root: Report, flat: Report): readonly string[] {
  const attemptsAt = ({ requests }: Report, place: string): number =>
    requests.filter((one) => one.place === place && !one.isCompensation).length;
  if (root.result === "cancelled") return [];
  return membersOf(root)
    .filter(({ state }) => state?.status === "cancelled")
    .flatMap((child) =>
      child.entries
        .filter((entry) => !entry.isUndone && isHiddenByError(child, entry))
        .filter(
          ({ id }) => child.state?.ledger?.findLast(({ key }) => key === id)?.state === "assumed",
        )
        .map(({ order, step }) => placeOf(order, step))
        .filter((place) => attemptsAt(child, place) < attemptsAt(flat, place)),
    );
}
