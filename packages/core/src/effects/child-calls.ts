import type { ChildCall } from "../charts/logic.ts";
import { inputJson } from "../client/requests.ts";
import { encodeEnvelope } from "../envelope/encode-envelope.ts";
import { readEnvelope } from "../envelope/read-envelope.ts";
import { atEngineTime } from "../kernel/engine-time.ts";
import type { JsonValue } from "../kernel/json.ts";
import { isPromise } from "../kernel/realm.ts";
import { ChildStartError } from "../planner/errors.ts";
import { type MachineCatalog, versionOf } from "../planner/machines/machine-runtime.ts";
import type { PlanEnvironment } from "../planner/plan-environment.ts";
import { childCommand } from "../planner/saga/child-commands.ts";
import { findChild } from "../planner/saga/child-links.ts";
import { mustStop } from "../planner/saga/stop-steps.ts";
import { takeStep } from "../planner/take-step.ts";
import type { EffectOutcome } from "../planner/work/work.ts";
import { isWithdrawn } from "../ports/call-limits.ts";
import { awaitedChildOf, type ChildSettlement, isChildErased } from "../ports/child-calls.ts";
import type { InstanceKey, LaneStore } from "../ports/engine-store.ts";
import { CommitConflictError } from "../ports/errors.ts";
import type { EffectRecord } from "../ports/records.ts";
import { type EventWrite, settleOnly } from "../ports/step-commit.ts";
import { DataMismatchError } from "../schemas/errors.ts";
import type { CallControl } from "./call-control.ts";
import { outcomeOfChild } from "./child-outcome.ts";
import { CallNotMadeError, ChildSagaError } from "./errors.ts";
import { findService } from "./find-service.ts";
import { argumentsOf, type ItemCallDependencies } from "./item-calls.ts";
import { whenAvailable } from "./when-available.ts";

interface ChildCallDependencies
  extends Pick<ItemCallDependencies, "env" | "onResult" | "onRescheduled"> {
  readonly lanes: Pick<LaneStore, "load" | "commit" | "findLedger">;
}

/** The child saga that a call runs or undoes, if any. What the call has stored takes precedence over the code. */
export function childCallOf(
  { machines }: PlanEnvironment,
  effect: EffectRecord,
): ChildCall | undefined {
  const { child, progress, stepIdempotencyKey } = effect.call;
  if (child !== undefined) return child;
  const awaited = awaitedChildOf(progress);
  if (awaited === undefined) return declaredChildOf(machines, effect);
  const { machineId } = awaited;
  return stepIdempotencyKey === undefined ? { machineId } : { machineId, isUndo: true };
}

function declaredChildOf(machines: MachineCatalog, effect: EffectRecord): ChildCall | undefined {
  if (effect.kind === "action" && effect.call.replays === undefined) return undefined;
  const lookup = versionOf(machines, effect);
  return lookup.kind === "found" ? findChild(lookup.runtime, effect.src) : undefined;
}

/** Pass on the outcome of a child that has ended. Otherwise send the child a command, and park the call. */
export async function runChildCall(
  deps: ChildCallDependencies,
  effect: EffectRecord,
  declared: ChildCall,
  control: CallControl,
): Promise<void> {
  try {
    const outcome = await whenAvailable(control.signal, () => advance(deps, effect, declared));
    if (outcome === undefined) deps.onRescheduled(0);
    else if (control.reason === undefined) deps.onResult(effect, outcome);
  } catch (error) {
    // A conflict means that this worker no longer holds the call's lease.
    if (!(error instanceof CommitConflictError)) throw error;
  }
}

/** Undefined for the compensation of a step that recorded no idempotency key. */
function childKeyOf(
  { machineId, isUndo }: ChildCall,
  effect: EffectRecord,
): InstanceKey | undefined {
  const subject = isUndo ? effect.call.stepIdempotencyKey : effect.idempotencyKey;
  return subject === undefined ? undefined : { machineId, subject };
}

function missingChild(machineId: string): EffectOutcome {
  return {
    kind: "failed",
    error: new ChildSagaError(machineId, "was deleted or never started", true),
  };
}

/** @returns undefined if the call now waits for the child */
async function advance(
  { env, lanes }: ChildCallDependencies,
  effect: EffectRecord,
  declared: ChildCall,
): Promise<EffectOutcome | undefined> {
  const { id: effectId, token, machineId, subject, ref, call } = effect;
  const awaited = awaitedChildOf(call.progress);
  const key = awaited ?? childKeyOf(declared, effect);
  if (key === undefined) return missingChild(declared.machineId);
  const child = (await lanes.load([key], [])).instance(key);
  if (child !== undefined && child.status !== "active") {
    if (child.phase !== "completed")
      return outcomeOfChild(declared, child, await lanes.findLedger?.(key));
    if (awaited || !declared.isUndo) return outcomeOfChild(declared, child, []);
  }
  const isStopped = await isCallStopped(env, lanes, effect);
  const action = declared.isUndo ? "undo" : isStopped ? "cancel" : "start";
  if (child === undefined) {
    if (action === "cancel" && !awaited)
      return { kind: "failed", error: new CallNotMadeError(effect.src) };
    if (action === "undo" || (action === "start" && awaited) || isChildErased(call.progress))
      return missingChild(key.machineId);
  }
  const { correlationId = effect.causeEventId } =
    child ?? (await lanes.load([effect], [])).instance(effect) ?? {};
  const cause = { ...effect, correlationId, traceparent: call.traceparent };
  const parent = { machineId, subject, ref, effectIds: [effectId] };
  let command: EventWrite;
  try {
    command = childCommand(
      env,
      key,
      { action, parent },
      cause,
      action === "start" ? inputOf(env, effect, key.machineId) : undefined,
    );
    if (action === "start" && child === undefined) checkStart(env, key, command);
  } catch (thrown) {
    const error = new ChildStartError(key.machineId, thrown, child !== undefined);
    return { kind: "failed", error };
  }
  const parked: ChildSettlement = {
    kind: "child-awaited",
    effectId,
    token,
    progress: { sagascopeChild: key },
    isCancelling: action !== "start",
    groupId: call.forEach?.groupId,
  };
  await lanes.commit([settleOnly(effect, [parked], { events: [command] })]);
  return undefined;
}

/** Whether the parent no longer wants the child's result. A call that was a dead letter at the time was not withdrawn. */
async function isCallStopped(
  { machines }: PlanEnvironment,
  lanes: ChildCallDependencies["lanes"],
  effect: EffectRecord,
): Promise<boolean> {
  if (isWithdrawn(effect) || effect.call.forEach?.isStopped) return true;
  const lookup = versionOf(machines, effect);
  if (effect.commandId === undefined || lookup.kind === "missing") return false;
  const parent = (await lanes.load([effect], [])).instance(effect);
  return parent !== undefined && mustStop(lookup.runtime, parent, effect.ref);
}

function inputOf(
  { machines, clock }: PlanEnvironment,
  effect: EffectRecord,
  childId: string,
): JsonValue | undefined {
  const { machineId, subject, idempotencyKey, call } = effect;
  if (call.actor !== undefined) return call.actor.hasNoInput ? undefined : call.input;
  // Releases before 0.5 could migrate the instance to a version in which this name is a service.
  if (declaredChildOf(machines, effect)?.machineId !== childId)
    throw new Error(
      `'${effect.src}' does not run it in the version that the instance was moved to`,
    );
  const select = findService(machines, effect) as (call: object) => unknown;
  const input = atEngineTime(clock, () =>
    select({ machineId, subject, idempotencyKey, attempt: 1, ...argumentsOf(call) }),
  );
  if (!isPromise(input)) return inputJson(input);
  input.catch(() => undefined); // An unhandled rejection would crash the worker.
  throw new TypeError("its input function must be synchronous; load the data in an earlier step");
}

/** Throw what would otherwise dead-letter the child's start, and leave the parent waiting for a child that does not exist. */
function checkStart(
  env: PlanEnvironment,
  { machineId, subject }: InstanceKey,
  { envelope, topic }: EventWrite,
): void {
  readEnvelope(encodeEnvelope(envelope));
  const lookup = env.machines.current(machineId);
  if (lookup.kind === "missing") return;
  const { compiled, definition } = lookup.runtime;
  const { type, data } = envelope;
  const mismatch = env.dataCheck(machineId, topic, type, definition)?.(data ?? {});
  if (mismatch !== undefined) throw new DataMismatchError(type, mismatch.field, mismatch.problem);
  atEngineTime(env.clock, () => takeStep(compiled, undefined, { type, payload: data }, subject));
}
