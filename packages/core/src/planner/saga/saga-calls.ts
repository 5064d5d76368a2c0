import type { StepResult } from "../../instances/step-result.ts";
import type { JsonObject, JsonValue } from "../../kernel/json.ts";
import type { EndedGroup } from "../../ledger/kept-keys.ts";
import type { UnknownOutcome } from "../../ledger/outcome-reports.ts";
import type { InstanceKey } from "../../ports/engine-store.ts";
import type { InstanceRecord } from "../../ports/records.ts";
import {
  findCallIn,
  findStepCall,
  firstRevisionOf,
  reliesOnOperator,
  reusedKeysOf,
  type SagaRun,
  type StepCall,
  type StepCalls,
  stepCallsOf,
} from "../../ports/saga-snapshot.ts";
import type { EffectCall } from "../../ports/step-commit.ts";
import type { CallStep, SagaModel } from "../../sagas/saga-model.ts";
import { attemptField } from "../../sagas/saga-names.ts";
import { hasResult } from "../../sagas/saga-state.ts";
import type { SagaContext } from "../../sagas/saga-types.ts";
import { idempotencyKeyOf, numberOfKey } from "../idempotency-key.ts";
import type { MachineRuntime } from "../machines/machine-runtime.ts";

/** Facts about a step that its `StepResult` lacks. */
export interface CallFacts {
  readonly revision: number;
  readonly run: SagaRun | undefined;
  readonly keyTag: string | undefined;
  readonly causeEventId: string;
  /** The failed call that led to the step, if it may have taken effect. */
  readonly unconfirmed?: {
    readonly ref: string;
    readonly attempts: number;
    readonly message: string;
    /** Set if the call is known to have succeeded. */
    readonly kind?: "result-lost";
  };
  /** The failed call that led to the step, if a lookup found its key refused. That clears the doubt of earlier attempts. */
  readonly refusedRef?: string | undefined;
  /** The failed call that led to the step, if its service refused it and it has no lookup. Any earlier doubt remains. */
  readonly declinedRef?: string | undefined;
  /** The idempotency keys of the calls that repeat an earlier call, by ref. */
  readonly repeatedKeys?: ReadonlyMap<string, string>;
  /** The `forEach` whose end led to the step. */
  readonly endedGroup?: EndedGroup | undefined;
}

/** How a step changes a saga's tracked calls. */
export interface TrackedCalls {
  /** The step's snapshot, with `stepCalls` updated. */
  readonly snapshot: JsonValue;
  readonly abandoned: readonly UnknownOutcome[];
}

const TIMED_OUT = "no answer came before the step's timeout";

/** The idempotency key of a step's latest call; undefined if the snapshot records none. */
export function keyOfStepCall(
  instance: InstanceKey & { readonly snapshot: JsonValue },
  step: string,
): string | undefined {
  const call = findStepCall(instance.snapshot, step);
  return call && (call.key ?? idempotencyKeyOf(instance, step, call.revision));
}

/** The record of a call with a new key, or with the `key` that a restart carried over. */
export function newStepCall(
  { revision, run }: Pick<CallFacts, "revision" | "run">,
  previous: StepCall | undefined,
  key?: string,
): StepCall {
  if (run === undefined) return { revision };
  const number = numberOfKey(key) ?? Math.max(run.number, (previous?.revision ?? 0) + 1);
  return {
    revision: number,
    ...(number === revision ? {} : { firstRevision: revision }),
    ...(key === undefined ? {} : { key }),
  };
}

/**
 * A copy of the snapshot without the recorded calls of unfinished steps, so that those steps get new idempotency keys.
 * Request steps are kept, because their compensations refer to their request ids.
 *
 * @param replaced - the instance's current snapshot. If `snapshot` has no `stepCalls`, those of its finished steps come from here.
 */
export function withoutOpenCalls(snapshot: JsonValue, replaced: JsonValue): JsonValue {
  const own = stepCallsOf(snapshot);
  const calls = own ?? stepCallsOf(replaced);
  if (calls === undefined) return snapshot;
  const finished = Object.entries(calls).filter(
    ([name, { requestId }]) => (own && requestId !== undefined) || hasResult(snapshot, name),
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

/** Whether the saga is running the step's compensation, has passed it, or has failed in it. */
export function hasReachedCompensation(
  { name, compensation }: CallStep,
  { snapshot, states }: Pick<StepResult, "snapshot" | "states">,
): boolean {
  const { compensated, error } = (snapshot as unknown as { context: SagaContext<unknown, unknown> })
    .context;
  if (compensation === undefined) return false;
  const hasFailed = error?.reason === "compensation" && error.step === name;
  return hasFailed || states.includes(compensation.state) || compensated.includes(name);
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
  let calls = callsAfterStep(runtime, saga, instance, step, facts);
  const abandoned: UnknownOutcome[] = [];
  for (const declared of mayHaveDoubt(instance, step, facts) ? saga.calls.values() : []) {
    const doubt = findDoubt(declared, instance, step, facts);
    if (doubt === undefined) continue;
    const { own, why, revision } = doubt;
    const isLatestCall =
      own !== undefined && firstRevisionOf(findCallIn(calls, declared.name)) === revision;
    if (facts.refusedRef === declared.name && own !== undefined) {
      const { unconfirmed: _cleared, ...settled } = own;
      if (isLatestCall) calls = { ...calls, [declared.name]: settled };
      continue;
    }
    if (isLatestCall) {
      calls = { ...calls, [declared.name]: withDoubtWhileOpen(own, why, declared, step) };
      if (isKept(declared, step) || declared.compensation?.isOnFailure) continue;
    }
    abandoned.push(unknownOutcomeOf(runtime, declared, instance, doubt, facts));
  }
  if (calls === undefined) return { snapshot: step.snapshot, abandoned };
  // `Object.assign`, because Node 20 builds a new hidden class each time that a field is added after a spread.
  return { snapshot: Object.assign({}, step.snapshot, { stepCalls: calls }), abandoned };
}

/** The recorded calls, with a new record for each call that the step starts under a new key. */
function callsAfterStep(
  runtime: MachineRuntime,
  saga: SagaModel,
  instance: InstanceRecord | undefined,
  step: StepResult,
  facts: CallFacts,
): StepCalls | undefined {
  // Start from the previous snapshot's calls. The step's snapshot has its own `stepCalls` only if an operator restored
  // it.
  let calls = stepCallsOf(step.snapshot) ?? stepCallsOf(instance?.snapshot);
  for (const { ref } of step.effects) {
    const declared = saga.calls.get(ref);
    if (declared === undefined || facts.repeatedKeys?.has(ref)) continue;
    const previous = findCallIn(calls, ref);
    if (previous && isRetryWithSameKey(runtime, declared, step)) continue;
    const reused = declared.kind === "call" ? reusedKeysOf(facts.run, ref)?.[0] : undefined;
    calls = { ...calls, [ref]: newStepCall(facts, previous, reused) };
  }
  return calls;
}

/** A call that may have taken effect without a result. */
interface Doubt {
  /** The call's record before the step. */
  readonly own: StepCall | undefined;
  readonly why: string;
  /** The revision at which the call began. */
  readonly revision: number;
}

/** False for most steps, which saves {@link findDoubt} for each of the saga's calls. */
function mayHaveDoubt(
  instance: InstanceRecord | undefined,
  step: StepResult,
  facts: CallFacts,
): boolean {
  if (facts.unconfirmed !== undefined || step.stoppedEffects.length > 0) return true;
  return Object.values(stepCallsOf(instance?.snapshot) ?? {}).some(
    (call) => call.unconfirmed !== undefined,
  );
}

/** The doubt about a step's call, whether it is new or was recorded earlier. */
function findDoubt(
  { name, kind, isReadOnly }: CallStep,
  instance: InstanceRecord | undefined,
  step: StepResult,
  facts: CallFacts,
): Doubt | undefined {
  const own = findStepCall(instance?.snapshot, name);
  const why = newDoubt(name, step, facts) ?? own?.unconfirmed;
  // The call of a `forEach` has no effect of its own, and its items report theirs.
  if (why === undefined || isReadOnly || kind === "forEach") return undefined;
  const revision = firstRevisionOf(own) ?? instance?.revision ?? facts.revision;
  return { own, why, revision };
}

/** A call's record, which carries the doubt only while the saga is still trying to get the result. */
function withDoubtWhileOpen(
  own: StepCall,
  why: string,
  declared: CallStep,
  step: StepResult,
): StepCall {
  const { unconfirmed: _earlier, ...settled } = own;
  const isOpen = isKept(declared, step) && !hasResult(step.snapshot, declared.name);
  return isOpen ? { ...settled, unconfirmed: why } : settled;
}

function unknownOutcomeOf(
  runtime: MachineRuntime,
  declared: CallStep,
  instance: InstanceRecord | undefined,
  { why, revision }: Doubt,
  facts: CallFacts,
): UnknownOutcome {
  const { name, src } = declared;
  const failed = facts.unconfirmed?.ref === name ? facts.unconfirmed : undefined;
  const running = failed?.attempts ?? 1;
  const attempts = instance ? attemptsOf(runtime, declared, instance, running) : running;
  const call = { ref: name, src, revision, attempts, causeEventId: facts.causeEventId };
  const lacksLookup = facts.declinedRef === name && sharesKey(runtime, declared);
  return { call, evidence: { kind: failed?.kind ?? "unconfirmed", why, lacksLookup } };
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

/** A new call's idempotency key, and what the call inherits from a saga's earlier calls. */
export interface CallLineage
  extends Pick<
    EffectCall,
    | "earlierAttempts"
    | "stepIdempotencyKey"
    | "reusedItemKeys"
    | "restartsChild"
    | "repeatsKey"
    | "repeatsRefusal"
    | "undoKeys"
    | "reliesOnOperator"
  > {
  readonly idempotencyKey: string;
}

/**
 * Compute the {@link CallLineage} of any machine's new call.
 *
 * @param step - with the snapshot that {@link trackCalls} returned
 */
export function lineageOf(
  { machineId, saga }: MachineRuntime,
  subject: string,
  { snapshot, status }: Pick<StepResult, "snapshot" | "status">,
  ref: string,
  { revision, run }: CallFacts,
): CallLineage {
  const instance = { machineId, subject, snapshot };
  const keyOf = (number = revision): string => idempotencyKeyOf(instance, ref, number);
  const declared = saga?.calls.get(ref);
  const reliance = reliesOnOperator(run) && ({ reliesOnOperator: true } as const);
  if (declared !== undefined) {
    const earlierAttempts = declared.retryState === undefined ? 0 : failuresOf(declared, snapshot);
    const reusedItemKeys = declared.kind === "forEach" && reusedKeysOf(run, ref);
    const isCarriedOver = findStepCall(snapshot, ref)?.key !== undefined;
    const idempotencyKey = keyOfStepCall(instance, ref) ?? keyOf();
    if (run?.refusedKeys?.includes(idempotencyKey)) return { idempotencyKey, repeatsRefusal: true };
    return {
      idempotencyKey,
      ...(earlierAttempts > 0 && { earlierAttempts }),
      ...(reusedItemKeys && { reusedItemKeys }),
      ...(declared.child && isCarriedOver && { restartsChild: true }),
      ...(!declared.child && isCarriedOver && earlierAttempts === 0 && { repeatsKey: true }),
      ...reliance,
    };
  }
  const undone = saga?.compensations.find((one) => one.ref === ref)?.step;
  // A run ends once, so its `onFailure` actions can share its number.
  if (undone === undefined)
    return { idempotencyKey: keyOf(status === "done" ? run?.number : revision) };
  const stepIdempotencyKey = keyOfStepCall(instance, undone);
  const number = run && Math.max(run.number, findStepCall(snapshot, undone)?.revision ?? 0);
  const undoKeys = run?.undoKeys;
  const isGroup = saga?.calls.get(undone)?.kind === "forEach";
  const repeated = isGroup ? undefined : undoKeys?.[stepIdempotencyKey ?? ""];
  return {
    idempotencyKey: repeated ?? keyOf(number),
    ...(stepIdempotencyKey && { stepIdempotencyKey }),
    ...(repeated && { repeatsKey: true }),
    ...(isGroup && undoKeys && { undoKeys }),
    ...reliance,
  };
}
