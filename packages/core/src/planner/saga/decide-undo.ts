// The only place that decides whether a saga is undone. Clients, operators, dry runs and the diagnosis all ask here.

import {
  hasPassedPivot,
  mayOverruleCancellation,
  whyTooLate,
} from "../../instances/cancel-saga.ts";
import { exactDurationText } from "../../kernel/time-units.ts";
import { wasCompensatedBefore } from "../../ledger/compensated-before.ts";
import { progressOf } from "../../ledger/entries/saga-progress.ts";
import { keyFactsOfCall } from "../../ledger/key-facts.ts";
import { remainsInEffect } from "../../ledger/ledger-standing.ts";
import type { InstanceKey } from "../../ports/engine-store.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import type { InstanceRecord, PastCall } from "../../ports/records.ts";
import { type KeyFactsByCall, keyFactsByCallOf } from "../../projects/declared-keys.ts";
import { DEFAULT_KEY_LIFETIME_MS } from "../../sagas/key-lifetime.ts";
import {
  findStep,
  isIrreversible,
  type SagaModel,
  stepsThatMayRemain,
} from "../../sagas/saga-model.ts";
import { hasAcceptedCancellation, hasAcceptedUndo, isTerminated } from "../../sagas/saga-state.ts";
import type { MachineCatalog } from "../machines/machine-runtime.ts";

export const NOT_A_SAGA = "only a saga can be undone: cancel the instance, or send it an event";
export const UNDO_NEEDS_UPGRADE =
  "workers of an earlier release may still be running: stop them, and run 'sagascope migrate --require 0.12.0'";

/** A saga that an undo would compensate: the one that it names, or a descendant. */
export interface UndoMember {
  readonly instance: Pick<InstanceRecord, "status" | "phase" | "states" | "snapshot">;
  /** What its code declares, or why no code can run it. */
  readonly code: SagaCode | string;
}

interface SagaCode {
  readonly saga: SagaModel;
  readonly keys: KeyFactsByCall;
  /** The steps that need no compensation according to the machine's current version. Omit it if the ledger already marks them. */
  readonly mayRemain?: readonly string[];
}

/** Everything that {@link decideUndo} needs to know. */
export interface UndoFacts extends UndoMember {
  readonly ledger: readonly LedgerEntry[];
  /** Its own calls, which give the age of each key and the compensations of its waits. */
  readonly calls: readonly PastCall[];
  /** The time since the saga ended; 0 while it runs. */
  readonly finishedMsAgo: number;
  /** Its topmost ancestor, if it is a child saga. */
  readonly root: InstanceKey | undefined;
  descendant(key: InstanceKey): UndoMember | undefined;
}

/** Why an undo is refused. An operator can force it only if the cause is `window`. */
interface UndoRefusal {
  readonly kind: "refused";
  readonly cause: "child" | "terminated" | "code" | "pivot" | "step" | "window";
  readonly why: string;
}

/** An idempotency key that a compensation would refer to. A child saga's keys are aged from the step that started the child. */
interface StepKey extends Pick<LedgerEntry, "step" | "key"> {
  readonly lifetimeMs: number;
}

export type UndoDecision =
  | { readonly kind: "undo" }
  /** The saga has failed, was cancelled, or is being undone. */
  | { readonly kind: "unneeded" }
  | UndoRefusal;

/** An instance with the code that this worker has for it. */
export function undoMemberOf(machines: MachineCatalog, instance: InstanceRecord): UndoMember {
  const lookup = machines.version(instance.machineId, instance.chartId);
  if (lookup.kind === "missing") return { instance, code: lookup.why };
  const { saga, definition } = lookup.runtime;
  if (saga === undefined) return { instance, code: NOT_A_SAGA };
  const current = machines.current(instance.machineId);
  const mayRemain =
    current.kind === "found" ? stepsThatMayRemain(current.runtime.compiled.chart) : [];
  return { instance, code: { saga, keys: keyFactsByCallOf(definition), mayRemain } };
}

/** Decide an undo. The first rule that matches applies. */
export function decideUndo(facts: UndoFacts): UndoDecision {
  const { instance, code, ledger, root, finishedMsAgo } = facts;
  if (root !== undefined)
    return refusal("child", `it is a child saga: undo its root, ${root.machineId}/${root.subject}`);
  if (isTerminated(instance, true))
    return refusal("terminated", "the saga was terminated, so its compensations no longer run");
  if (isRollingBack(facts)) return { kind: "unneeded" };
  const found = findObstacle(facts, facts, ledger, []);
  if ("kind" in found) return found;
  if (instance.status === "active") return { kind: "undo" };
  const declaredMs = typeof code === "string" ? undefined : code.saga.undoWithinMs;
  const windowMs =
    declaredMs ?? found.reduce((ms, one) => Math.min(ms, one.lifetimeMs), DEFAULT_KEY_LIFETIME_MS);
  const limit =
    declaredMs === undefined
      ? "a provider may have forgotten its idempotency keys; declare undoWithinMs to allow longer"
      : "its undoWithinMs has passed";
  const tooLongAgo = (what: string, ms: number): UndoRefusal =>
    refusal("window", `${what} more than ${exactDurationText(ms)} ago, so ${limit}`);
  if (finishedMsAgo > windowMs) return tooLongAgo("the saga completed", windowMs);
  // A saga that has waited or was paused has keys that are much older than its completion.
  const expired = declaredMs === undefined ? findExpiredKey(facts, found) : undefined;
  return expired
    ? tooLongAgo(`step '${expired.step}' began`, expired.lifetimeMs)
    : { kind: "undo" };
}

function findExpiredKey({ calls }: UndoFacts, keys: readonly StepKey[]): StepKey | undefined {
  const agesMs = new Map<string | undefined, number>();
  for (const { idempotencyKey, ageMs = 0 } of calls)
    agesMs.set(idempotencyKey, Math.max(ageMs, agesMs.get(idempotencyKey) ?? 0));
  return keys.find(({ key, lifetimeMs }) => (agesMs.get(key) ?? 0) > lifetimeMs);
}

/** Whether a saga has been compensated, or is certain to be. */
function isRollingBack({ instance: { phase, states, snapshot }, code }: UndoMember): boolean {
  if (phase !== "running") return phase !== "completed";
  if (!hasAcceptedCancellation(snapshot)) return false;
  return (
    hasAcceptedUndo(snapshot) ||
    (typeof code !== "string" && !mayOverruleCancellation(code.saga, states))
  );
}

/**
 * Search a saga and the children that it would compensate for an effect that would remain, or be compensated twice.
 *
 * @param path - the steps that lead to this saga from the one that is undone
 * @returns the refusal, or else the keys that the compensations refer to
 */
function findObstacle(
  facts: UndoFacts,
  { instance, code }: UndoMember,
  ledger: readonly LedgerEntry[],
  path: readonly string[],
): UndoRefusal | readonly StepKey[] {
  const quote = (...steps: readonly string[]): string => `'${[...path, ...steps].join(" › ")}'`;
  const owner = path.length === 0 ? "the saga" : `the child saga of step ${quote()}`;
  if (typeof code === "string") return refusal("code", `the code of ${owner} is gone: ${code}`);
  const { saga, keys, mayRemain = [] } = code;
  const { pivot } = saga;
  if (pivot && (progressOf(pivot, instance).isAtStep || hasPassedPivot(saga, instance.snapshot)))
    return refusal(
      "pivot",
      `the pivot ${quote(pivot.name)} has begun, so the saga only goes forward`,
    );
  const calls = path.length === 0 ? facts.calls : [];
  const repeated = ledger.find((entry) => wasCompensatedBefore(saga, instance, calls, entry));
  if (repeated)
    return refusal(
      "step",
      `step ${quote(repeated.step)} has been, or may have been, compensated before, and an undo could compensate it twice`,
    );
  const stepKeys: StepKey[] = [];
  for (const entry of ledger) {
    const step = findStep(saga, entry.step);
    if (!step || entry.isSuperseded || !(remainsInEffect(entry) || entry.isPending)) continue;
    if (isIrreversible(step) && !entry.mayRemain && !mayRemain.includes(step.name))
      return refusal(
        "step",
        `step ${quote(step.name)} has no compensation, so its effect would remain; if that is intended, declare compensate: false`,
      );
    if (step.compensation === undefined) continue;
    if (entry.isChildMissing)
      return refusal("step", `the child saga of step ${quote(step.name)} was erased`);
    const child = entry.child && facts.descendant(entry.child);
    const below =
      entry.child && child && !isRollingBack(child)
        ? findObstacle(facts, child, entry.child.ledger, [...path, step.name])
        : "src" in step
          ? [keyFactsOfCall(keys, saga, { ref: step.name, src: step.src })]
          : [];
    if ("kind" in below) return below;
    for (const { lifetimeMs = DEFAULT_KEY_LIFETIME_MS } of below)
      stepKeys.push({ step: step.name, key: entry.key, lifetimeMs });
  }
  // A child saga checks its parent's undo with `whyTooLate`, without its ledger, so apply the same check here.
  const ofChild = path.length > 0 && whyTooLate(saga, instance.snapshot, true);
  return ofChild ? refusal("step", `${owner} cannot be undone: ${ofChild}`) : stepKeys;
}

function refusal(cause: UndoRefusal["cause"], why: string): UndoRefusal {
  return { kind: "refused", cause, why };
}
