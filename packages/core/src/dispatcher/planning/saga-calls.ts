import type { StepResult } from "../../instances/step-result.ts";
import type { JsonObject, JsonValue } from "../../kernel/json.ts";
import type { InstanceRecord } from "../../ports/records.ts";
import type { CallStep } from "../../sagas/saga-model.ts";
import { attemptField } from "../../sagas/saga-step.ts";
import type { MachineRuntime } from "../machine-runtime.ts";
import type { AbandonedCall } from "./unknown-outcome-letter.ts";

/** The latest call of a saga step that can be retried or compensated. */
type StepCall = {
  /** The instance revision in the call's idempotency key, which all its attempts share. */
  readonly revision: number;
  /**
   * The error of an attempt that may have taken effect. Only a later success with the same idempotency key clears it.
   */
  readonly unconfirmed?: string;
  /** For a request step: the id that its reply must carry. */
  readonly requestId?: string;
};

/**
 * The latest call of each saga step, by step name. Stored in the snapshot as `stepCalls`. Calls made by releases before
 * 0.3 are missing.
 */
type StepCalls = Readonly<Record<string, StepCall>>;

/** Facts about a step that its `StepResult` lacks. */
export interface CallFacts {
  readonly revision: number;
  /** The failed call that led to the step, if it may have taken effect. */
  readonly unconfirmed?: {
    readonly ref: string;
    readonly attempts: number;
    readonly message: string;
  };
  /** The refs of calls that repeat an earlier call and reuse its idempotency key. */
  readonly repeatedRefs?: readonly string[];
}

/** How a step changes a saga's tracked calls. */
export interface TrackedCalls {
  /** The step's snapshot, with `stepCalls` updated. */
  readonly snapshot: JsonValue;
  readonly abandoned: readonly AbandonedCall[];
}

const TIMED_OUT = "no answer came before the step's timeout";

/** The calls recorded in a snapshot. */
export function stepCallsOf(snapshot: JsonValue | undefined): StepCalls | undefined {
  return (snapshot as { readonly stepCalls?: StepCalls } | undefined)?.stepCalls;
}

/**
 * A copy of the snapshot without the recorded calls of unfinished steps, so that those steps get new idempotency keys.
 * Request steps are kept, because their compensations refer to their request ids.
 */
export function withoutOpenCalls(snapshot: JsonValue): JsonValue {
  const calls = stepCallsOf(snapshot);
  if (calls === undefined) return snapshot;
  const finished = Object.entries(calls).filter(
    ([name, { requestId }]) => requestId !== undefined || hasResult(snapshot, name),
  );
  return { ...(snapshot as JsonObject), stepCalls: Object.fromEntries(finished) };
}

/** Whether the saga has the step's result, or is still trying to get it. */
export function isKept(
  step: CallStep,
  { snapshot, states }: Pick<StepResult, "snapshot" | "states">,
): boolean {
  const isActive = states.some((state) => state === step.state || state === step.retryState);
  return isActive || hasResult(snapshot, step.name);
}

function hasResult(snapshot: JsonValue, step: string): boolean {
  const { context } = snapshot as { readonly context: { readonly results?: JsonObject } };
  return Object.hasOwn(context.results ?? {}, step);
}

/** Record the idempotency keys of a saga's steps, and find the calls that it abandons although they may have taken effect. */
export function trackCalls(
  runtime: MachineRuntime,
  instance: InstanceRecord | undefined,
  step: StepResult,
  facts: CallFacts,
): TrackedCalls {
  const { saga } = runtime;
  if (saga === undefined) return { snapshot: step.snapshot, abandoned: [] };
  const before = stepCallsOf(instance?.snapshot) ?? {};
  // Start from the previous snapshot's calls. The step's snapshot has its own `stepCalls` only if an operator restored
  // it.
  const calls = new Map(Object.entries(stepCallsOf(step.snapshot) ?? before));
  for (const { ref } of step.effects) {
    const declared = saga.calls.get(ref);
    if (declared?.retryState === undefined && declared?.compensation === undefined) continue;
    const isRetry = isRetryWithSameKey(runtime, declared, step) && calls.has(ref);
    if (!isRetry && !facts.repeatedRefs?.includes(ref))
      calls.set(ref, { revision: facts.revision });
  }

  const abandoned: AbandonedCall[] = [];
  for (const declared of saga.calls.values()) {
    const { name, compensation } = declared;
    const own = Object.hasOwn(before, name) ? before[name] : undefined;
    const unconfirmed = newDoubt(name, step, facts) ?? own?.unconfirmed;
    if (unconfirmed === undefined || compensation === undefined) continue;
    const revision = own?.revision ?? instance?.revision ?? facts.revision;
    const hasSameKey = own !== undefined && calls.get(name)?.revision === revision;
    const isOpen = hasSameKey && isKept(declared, step) && !hasResult(step.snapshot, name);
    if (hasSameKey) calls.set(name, isOpen ? { revision, unconfirmed } : { revision });
    if (hasSameKey && (isKept(declared, step) || compensation.isOnFailure)) continue;
    const running = facts.unconfirmed?.ref === name ? facts.unconfirmed.attempts : 1;
    const attempts = instance ? attemptsOf(runtime, declared, instance, running) : running;
    const error = mayHaveTakenEffect(name, unconfirmed);
    abandoned.push({ step: declared, revision, attempts, error });
  }
  if (calls.size === 0) return { snapshot: step.snapshot, abandoned };
  const stepCalls = Object.fromEntries(calls);
  return { snapshot: { ...(step.snapshot as JsonObject), stepCalls }, abandoned };
}

/**
 * The number of attempts that a step has made with its latest idempotency key.
 *
 * @param running - the attempts of the step's current or last call, which the machine's `services` may have retried
 */
export function attemptsOf(
  runtime: MachineRuntime,
  declared: CallStep,
  { snapshot, states }: Pick<InstanceRecord, "snapshot" | "states">,
  running: number,
): number {
  if (!sharesKey(runtime, declared)) return running;
  const failures = failuresOf(declared, snapshot);
  return states.includes(declared.state) ? failures + running : Math.max(failures, running);
}

function failuresOf(declared: CallStep, snapshot: JsonValue): number {
  const failures = (snapshot as { readonly context: JsonObject }).context[attemptField(declared)];
  return typeof failures === "number" ? failures : 0;
}

function sharesKey({ compiled }: MachineRuntime, { name }: CallStep): boolean {
  return compiled.logic.keyPerAttempt?.includes(name) !== true;
}

function isRetryWithSameKey(
  runtime: MachineRuntime,
  declared: CallStep,
  { exited }: StepResult,
): boolean {
  if (declared.retryState === undefined || !exited.includes(declared.retryState)) return false;
  return sharesKey(runtime, declared);
}

function newDoubt(name: string, step: StepResult, { unconfirmed }: CallFacts): string | undefined {
  if (unconfirmed?.ref === name) return unconfirmed.message;
  return step.stoppedEffects.includes(name) ? TIMED_OUT : undefined;
}

function mayHaveTakenEffect(step: string, why: string): AbandonedCall["error"] {
  const message = `step '${step}' may have taken effect and was not compensated: ${why}`;
  return { name: "UnknownOutcome", message };
}

/** What a saga's call inherits from earlier calls. */
export interface CallLineage {
  /** The instance revision to use in the call's idempotency key. */
  readonly keyRevision?: number;
  /** The number of failed attempts that the call's step has already made. */
  readonly earlierAttempts?: number;
  /** For a compensation: its step, and the revision in that step's idempotency key. */
  readonly compensates?: { readonly step: string; readonly revision?: number };
}

/**
 * Compute what a saga's new call inherits from earlier calls.
 *
 * @param snapshot - the snapshot that {@link trackCalls} returned
 */
export function lineageOf(runtime: MachineRuntime, snapshot: JsonValue, ref: string): CallLineage {
  const { saga } = runtime;
  if (saga === undefined) return {};
  const revisionOf = (step: string) => stepCallsOf(snapshot)?.[step]?.revision;
  const declared = saga.calls.get(ref);
  if (declared === undefined) {
    const step = saga.compensations.find((one) => one.ref === ref)?.step;
    return step === undefined ? {} : { compensates: { step, revision: revisionOf(step) } };
  }
  if (declared.retryState === undefined) return {};
  const failures = failuresOf(declared, snapshot);
  return { keyRevision: revisionOf(ref), earlierAttempts: failures > 0 ? failures : undefined };
}
