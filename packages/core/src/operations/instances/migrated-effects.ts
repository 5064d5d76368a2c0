// What a migration would do to the effects that an instance already has.

import { ledgerOf } from "../../ledger/entries/ledger-of.ts";
import { progressOf, type StepProgress } from "../../ledger/entries/saga-progress.ts";
import { mostSerious, remainsInEffect, standingOf } from "../../ledger/ledger-standing.ts";
import { findStep, type ModelStep, type SagaModel } from "../../sagas/saga-model.ts";
import { SAGA_STATES } from "../../sagas/saga-names.ts";
import type { ActionContext } from "./action-context.ts";

/** A saga's chart and active states. */
export interface Place {
  readonly saga: SagaModel;
  readonly states: readonly string[];
}

/** The calls that a migration cancels and starts. */
export type ChangedCalls = Readonly<
  Record<"ends" | "starts", readonly { readonly ref: string; readonly src: string }[]>
>;

interface Move {
  readonly from: Place;
  readonly to: Place;
  readonly calls: ChangedCalls;
}

/**
 * Where a step is, seen from a saga's active states.
 *
 * - `passed`: the saga is beyond it, and has not reached its compensation.
 * - `closed`: the saga is compensating, and will not return to the step.
 */
type Position = "ahead" | "running" | "passed" | "compensating" | "closed";

const REPEATED = "would run again with a new idempotency key";
const UNCOMPENSATED = "would never be compensated";

export function hasEffect({ kind, isReadOnly }: ModelStep): boolean {
  return kind !== "wait" && kind !== "sleep" && !isReadOnly;
}

/** Whether the saga treats the step as performed, and so would compensate it. */
export function isBehind(place: Place, step: ModelStep): boolean {
  const position = positionOf(place, step);
  return position === "passed" || position === "compensating";
}

/** Describe each effect of a saga that the migration would repeat or lose track of. */
export function endangeredEffects(
  { instance, read }: ActionContext,
  move: Move,
): readonly string[] {
  const ledger = read?.ledger ?? ledgerOf(move.from.saga, instance, { calls: [], letters: [] });
  const names = new Set([...move.from.saga.steps, ...move.to.saga.steps].map(({ name }) => name));
  return [...names].flatMap((name) => {
    const progress = progressOf(findStep(move.from.saga, name) ?? { name }, instance);
    const entry = mostSerious(ledger.filter(({ step }) => step === name));
    if (progress.hasPassedCompensation && isCompensatedAgain(move, name))
      return `step '${name}' has been compensated, and could be compensated again`;
    if (entry === undefined || standingOf(entry) === "cleared") return [];
    const harm = harmOf(move, name, progress);
    const isOwed =
      remainsInEffect(entry) || findStep(move.from.saga, name)?.compensation?.isOnFailure;
    if (harm === undefined || (harm === UNCOMPENSATED && !isOwed)) return [];
    const known = standingOf(entry) === "in-effect" ? "is in effect" : "may be in effect";
    return `step '${name}' ${entry.pending && !entry.compensation ? "is pending" : known}, and ${harm}`;
  });
}

/** Like {@link endangeredEffects}, for a machine without a ledger. Only its open calls are known. */
export function repeatedCalls({ ends, starts }: ChangedCalls): readonly string[] {
  return ends
    .filter(({ ref, src }) => starts.some((call) => call.ref === ref || call.src === src))
    .map(({ src }) => `the call of '${src}' may be in effect, and ${REPEATED}`);
}

/** What the migration would do to a step that may be in effect; undefined if that is safe. */
function harmOf(move: Move, name: string, progress: StepProgress): string | undefined {
  const { from, to } = move;
  const [step, next] = [findStep(from.saga, name), findStep(to.saga, name)];
  // A step that only the ledger knows was removed by an earlier migration.
  const was = step === undefined ? "closed" : positionOf(from, step);
  const will = next && positionOf(to, next);
  if (was === "ahead") {
    const keepsKeys = next?.kind === step?.kind && next?.child === step?.child;
    return progress.reusedKeys.length === 0 || keepsKeys
      ? undefined
      : "would lose the idempotency key that its restart has kept";
  }
  if (was === "running") {
    if (will === was && !isInterrupted(move, name, next?.state)) return undefined;
    return will === "ahead" || will === "running"
      ? REPEATED
      : "the saga would stop waiting for its outcome, so it could be repeated under another name, or never compensated";
  }
  if (will === "ahead" || will === "running") return REPEATED;
  if (was === "compensating") {
    const { ref, state } = next?.compensation ?? {};
    return will === was && !isInterrupted(move, ref, state)
      ? undefined
      : "the saga would stop waiting for its compensation, which could then be repeated, or fail unnoticed";
  }
  const isCompensable = was === "passed" && step?.compensation !== undefined;
  if (isCompensable && isIn(to, SAGA_STATES.compensating) && !(next && isBehind(to, next)))
    return UNCOMPENSATED;
  return next === undefined ? harmOfRenaming(move, isCompensable) : undefined;
}

/** A chart does not record renames, so any added step may be the one that has gone. */
function harmOfRenaming(move: Move, isCompensable: boolean): string | undefined {
  const { to } = move;
  const added = addedSteps(move).filter((step) => hasEffect(step) || step.compensation);
  const again = added.find((step) => ["ahead", "running"].includes(positionOf(to, step)));
  if (again !== undefined) return `${REPEATED} if '${again.name}' is its new name`;
  const undoing = added.find(({ compensation }) => compensation);
  const isPastPivot = to.saga.pivot !== undefined && isBehind(to, to.saga.pivot);
  return isCompensable && undoing && !isPastPivot
    ? `the compensation of '${undoing.name}' would get neither its result nor its idempotency key`
    : undefined;
}

function isCompensatedAgain(move: Move, name: string): boolean {
  const [step, next] = [findStep(move.from.saga, name), findStep(move.to.saga, name)];
  if (step !== undefined && positionOf(move.from, step) !== "closed") return false;
  return (next ? [next] : addedSteps(move)).some(
    (one) => one.compensation !== undefined && isBehind(move.to, one),
  );
}

function addedSteps({ from, to }: Move): readonly ModelStep[] {
  return to.saga.steps.filter(({ name }) => findStep(from.saga, name) === undefined);
}

/** Whether a call is cancelled or made again, or a request returns to the state that sends its command. */
function isInterrupted({ to, calls }: Move, ref?: string, state?: string): boolean {
  return (
    [...calls.ends, ...calls.starts].some((call) => call.ref === ref) ||
    isIn(to, `${state}.sending`)
  );
}

function positionOf(place: Place, step: ModelStep): Position {
  const { steps, compensations } = place.saga;
  const undoing = compensations.findIndex(({ state }) => isIn(place, state));
  if (undoing >= 0) {
    const own = compensations.findIndex((one) => one.step === step.name);
    if (own === undoing) return "compensating";
    return own > undoing ? "passed" : "closed";
  }
  if (isIn(place, step.state, step.retryState)) return "running";
  if (isIn(place, step.choiceState)) return "ahead";
  const latest = steps.findLastIndex(({ state, retryState, choiceState, group }) =>
    isIn(place, state, retryState, choiceState, group && `${SAGA_STATES.steps}.${group}`),
  );
  return steps.findIndex(({ name }) => name === step.name) <= latest ? "passed" : "ahead";
}

function isIn({ states }: Place, ...paths: readonly (string | undefined)[]): boolean {
  return paths.some((path) => path && states.some((state) => `${state}.`.startsWith(`${path}.`)));
}
