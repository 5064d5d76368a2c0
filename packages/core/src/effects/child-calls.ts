import type { ChildCall } from "../charts/logic.ts";
import { inputJson } from "../client/requests.ts";
import { readLine } from "../dispatcher/batches/read-line.ts";
import { encodeEnvelope } from "../envelope/encode-envelope.ts";
import { readEnvelope } from "../envelope/read-envelope.ts";
import { atEngineTime } from "../kernel/engine-time.ts";
import { unawaited } from "../kernel/ignoring-rejections.ts";
import type { JsonValue } from "../kernel/json.ts";
import { loggingLosses } from "../kernel/lost-values.ts";
import { isPromise } from "../kernel/realm.ts";
import { ownSubject } from "../kernel/share.ts";
import { ChildStartError, withChildReport } from "../planner/errors.ts";
import { type MachineCatalog, versionOf } from "../planner/machines/machine-runtime.ts";
import type { PlanEnvironment } from "../planner/plan-environment.ts";
import { childCommand } from "../planner/saga/child-commands.ts";
import { findChild } from "../planner/saga/child-links.ts";
import { refuseInvalidTime } from "../planner/saga/invalid-time.ts";
import { mustStop } from "../planner/saga/stop-steps.ts";
import { parseInput, takeStep } from "../planner/take-step.ts";
import type { EffectOutcome } from "../planner/work/work.ts";
import { isWithdrawn } from "../ports/call-limits.ts";
import {
  awaitedChildOf,
  type ChildSettlement,
  isChildErased,
  type ParentLink,
} from "../ports/child-calls.ts";
import { isEnding } from "../ports/ending-calls.ts";
import type { EffectStore, InstanceKey, LaneStore } from "../ports/engine-store.ts";
import { CALL_INTERRUPTED, CommitConflictError, WORKER_DIED } from "../ports/errors.ts";
import { ifUnchanged } from "../ports/family-members.ts";
import { groupRefOf } from "../ports/item-groups.ts";
import type { LedgerEntry } from "../ports/ledger-entry.ts";
import type { EffectRecord, InstanceRecord, ReadMember } from "../ports/records.ts";
import { type EventWrite, type StepCommit, settleOnly } from "../ports/step-commit.ts";
import { pausesOnBugs } from "../sagas/error-policies.ts";
import { hasAcceptedUndo } from "../sagas/saga-state.ts";
import { DataMismatchError } from "../schemas/errors.ts";
import type { CallControl } from "./call-control.ts";
import { outcomeOfChild } from "./child-outcome.ts";
import { CallNotMadeError, ChildSagaError } from "./errors.ts";
import { findService } from "./find-service.ts";
import { argumentsOf, type ItemCallDependencies } from "./item-calls.ts";
import { asksForRestart, canRestart, planChildRestart } from "./restart-child.ts";
import { whenAvailable } from "./when-available.ts";

interface ChildCallDependencies
  extends Pick<ItemCallDependencies, "env" | "onResult" | "onRescheduled"> {
  readonly lanes: Pick<LaneStore, "load" | "commit" | "findLedger" | "findMembers">;
  readonly store: Pick<EffectStore, "releaseEffects">;
  readonly prepareCharts: (chartIds: readonly number[]) => Promise<void>;
  readonly heldDelayMs: () => number;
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
    if (!(error instanceof CommitConflictError)) throw error;
    // Either this worker no longer holds the call's lease, or the facts on which it would restart the child have changed.
    if (["instance", "family member"].includes(error.what))
      await runChildCall(deps, effect, declared, control);
  }
}

/** Undefined for the compensation of a step that recorded no idempotency key. */
function childKeyOf(
  { share }: PlanEnvironment,
  { machineId, isUndo }: ChildCall,
  effect: EffectRecord,
): InstanceKey | undefined {
  const key = isUndo ? effect.call.stepIdempotencyKey : effect.idempotencyKey;
  return key === undefined ? undefined : { machineId, subject: ownSubject(share, key) };
}

function missingChild(machineId: string): EffectOutcome {
  return {
    kind: "failed",
    error: new ChildSagaError(machineId, "was deleted or never started", true),
  };
}

/**
 * The outcome of a call that is stopped before it has started its child. The start is committed with the call's
 * progress, so an interrupted attempt had no effect. That is certain only if the call was created to run a child.
 */
function unstartedChild({ src, call, errors }: EffectRecord): EffectOutcome {
  const isCertain =
    call.child !== undefined &&
    errors.every(({ name, code }) => name === WORKER_DIED || code === CALL_INTERRUPTED.code);
  const report = isCertain ? { isReported: false } : undefined;
  return { kind: "failed", error: withChildReport(new CallNotMadeError(src), report) };
}

/** @returns undefined if the call now waits for the child */
async function advance(
  deps: ChildCallDependencies,
  effect: EffectRecord,
  declared: ChildCall,
): Promise<EffectOutcome | undefined> {
  const { env, lanes } = deps;
  const { call } = effect;
  const awaited = awaitedChildOf(call.progress);
  const key = awaited ?? childKeyOf(env, declared, effect);
  if (key === undefined) return missingChild(declared.machineId);
  const child = (await lanes.load([key], [])).instance(key);
  const isStopped = await isCallStopped(env, lanes, effect);
  if (child !== undefined && child.status !== "active") {
    if (child.phase !== "completed") {
      const isAsked = !declared.isUndo && !isStopped && asksForRestart(effect, child);
      const line = isAsked ? await readLine(lanes, key) : undefined;
      const ledger = await lanes.findLedger(key);
      if (line && ledger && canRestart(child, ledger))
        return restart(deps, effect, child, ledger, line);
      return outcomeOfChild(declared, child, ledger, call.replays !== undefined);
    }
    if (awaited || !declared.isUndo) return outcomeOfChild(declared, child, []);
  }
  const action = declared.isUndo ? "undo" : isStopped ? "cancel" : "start";
  if (child === undefined) {
    if (action === "cancel" && !awaited) return unstartedChild(effect);
    if (action === "undo" || (action === "start" && awaited) || isChildErased(call.progress))
      return missingChild(key.machineId);
  }
  const correlationId =
    (child ?? call).correlationId ??
    (await lanes.load([effect], [])).instance(effect)?.correlationId ??
    effect.causeEventId;
  const cause = {
    ...effect,
    correlationId,
    traceparent: call.traceparent,
    priority: call.priority,
  };
  const parent = linkOf(env, effect);
  const isRootUndo =
    action !== "start" &&
    hasAcceptedUndo((await lanes.load([effect], [])).instance(effect)?.snapshot);
  let command: EventWrite;
  try {
    command = childCommand(
      env,
      key,
      { action, parent, ...(isRootUndo && { isRootUndo }) },
      cause,
      action === "start" ? inputOf(env, effect, key.machineId) : undefined,
    );
    if (action === "start" && child === undefined)
      loggingLosses(env.lossLog, key, () => checkStart(env, key, command, parent));
  } catch (thrown) {
    const error = new ChildStartError(key.machineId, thrown, child !== undefined);
    return { kind: "failed", error };
  }
  await lanes.commit([
    settleOnly(effect, [parkingOf(effect, key, action !== "start")], { events: [command] }),
  ]);
  return undefined;
}

/** Run a failed child again, and park the call. If the child cannot start, it stays as it was. */
async function restart(
  { env, lanes, store, prepareCharts, heldDelayMs }: ChildCallDependencies,
  effect: EffectRecord,
  instance: InstanceRecord,
  ledger: readonly LedgerEntry[],
  line: readonly ReadMember[],
): Promise<EffectOutcome | undefined> {
  const { machineId, subject, chartId } = instance;
  await prepareCharts([chartId]);
  const lookup = env.machines.version(machineId, chartId);
  if (lookup.kind === "missing") {
    await store.releaseEffects([effect.id], heldDelayMs());
    return undefined;
  }
  const records = (await lanes.findMembers([{ machineId, subject }]))[0]?.past;
  let commit: StepCommit;
  try {
    const given = inputOf(env, effect, machineId);
    const input = atEngineTime(env.clock, () => parseInput(lookup.runtime.compiled, given)) ?? null;
    const parent = linkOf(env, effect);
    const rerun = { instance, ledger, records, input, parent };
    commit = planChildRestart(env, lookup.runtime, effect, rerun);
  } catch (thrown) {
    return { kind: "failed", error: new ChildStartError(machineId, thrown, false) };
  }
  const settlements = [...commit.settlements, parkingOf(effect, { machineId, subject }, false)];
  await lanes.commit([ifUnchanged({ ...commit, settlements }, line)]);
  return undefined;
}

function linkOf({ machines }: PlanEnvironment, effect: EffectRecord): ParentLink {
  const { id, machineId, subject, ref, call } = effect;
  const lookup = versionOf(machines, effect);
  const logic = lookup.kind === "found" ? lookup.runtime.compiled.logic : {};
  const distrusts = logic.unrecognizedErrors === "unknown" || call.distrustsErrors;
  const pauses = pausesOnBugs(logic, groupRefOf(ref)) || call.pausesOnBugs;
  return {
    machineId,
    subject,
    ref,
    effectIds: [id],
    ...(distrusts && { distrustsErrors: true }),
    ...(pauses && { pausesOnBugs: true }),
  };
}

function parkingOf(
  { id: effectId, token, call }: EffectRecord,
  sagascopeChild: InstanceKey,
  isCancelling: boolean,
): ChildSettlement {
  const groupId = call.forEach?.groupId;
  return {
    kind: "child-awaited",
    effectId,
    token,
    progress: { sagascopeChild },
    isCancelling,
    groupId,
  };
}

/** Whether the parent no longer wants the child's result. A call that was a dead letter at the time was not withdrawn. */
async function isCallStopped(
  { machines }: PlanEnvironment,
  lanes: ChildCallDependencies["lanes"],
  effect: EffectRecord,
): Promise<boolean> {
  if (isWithdrawn(effect) || isEnding(effect) || effect.call.forEach?.isStopped) return true;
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
  if (!isPromise(unawaited(input))) return inputJson(input);
  throw new TypeError("its input function must be synchronous; load the data in an earlier step");
}

/** Throw what would otherwise dead-letter the child's start, and leave the parent waiting for a child that does not exist. */
function checkStart(
  env: PlanEnvironment,
  { machineId, subject }: InstanceKey,
  { envelope, topic }: EventWrite,
  parent: ParentLink,
): void {
  readEnvelope(encodeEnvelope(envelope));
  const lookup = env.machines.current(machineId);
  if (lookup.kind === "missing") return;
  const { compiled, definition } = lookup.runtime;
  const { type, data } = envelope;
  const mismatch = env.dataCheck(machineId, topic, type, definition)?.(data ?? {});
  if (mismatch !== undefined) throw new DataMismatchError(type, mismatch.field, mismatch.problem);
  const parse = env.dataParser?.(machineId, topic, type);
  const step = atEngineTime(env.clock, () =>
    takeStep(compiled, undefined, { type, payload: parse ? parse(data) : data }, subject),
  );
  refuseInvalidTime(lookup.runtime, step, type, parent);
}
