import { withContradiction } from "../../planner/saga/contradicted-step.ts";
import type { InstanceKey } from "../../ports/engine-store.ts";
import type { CommandRecord } from "../../ports/records.ts";
import { checkTarget, roleFindings } from "../commands/check-target.ts";
import { OperationRefusedError } from "../errors.ts";
import { finding } from "../findings.ts";
import type { Planning } from "../operation-dependencies.ts";
import {
  type CheckedTarget,
  type InstancePlan,
  refusedPlan,
  reportOf,
  type Situation,
} from "./action-context.ts";
import { causesOfResume } from "./deepest-cause.ts";
import { familyOf } from "./family.ts";
import {
  failedCallOf,
  passedSkipFindings,
  planContinuedParent,
  resumeAfterChild,
  withFollowUps,
} from "./family-commands.ts";
import {
  type InstanceAction,
  type InstanceActionKind,
  parseInstanceAction,
} from "./instance-action.ts";
import { emptyInstanceReport } from "./instance-report.ts";
import { isCallInFlight, planAction } from "./plan-action.ts";

const SEVERAL_CAUSES =
  "several child sagas have stopped, and an answer is for one: use the command that the diagnosis gives for each";

/**
 * Plan a command on an instance. Nothing is written.
 *
 * @param checked - given if the command is for a dead letter, whose target has been checked
 * @throws {StoreUnavailableError} if the store cannot be reached
 */
export async function planInstanceCommand(
  deps: Planning,
  command: CommandRecord,
  kind: InstanceActionKind,
  checked?: CheckedTarget,
): Promise<InstancePlan> {
  const { machineId = "", subject = "" } = command.target;
  const key: InstanceKey = { machineId, subject };
  const action = actionOf(command, kind);
  if (typeof action === "string") return refuse(deps, command, kind, action);
  const loaded = situationOf(deps, command, key);
  if (loaded === undefined) {
    return refuse(deps, command, kind, `machine '${machineId}' has no instance '${subject}'`);
  }
  const { afterChild } = command.parameters;
  if (typeof afterChild === "string") return planAfterChild(deps, loaded, afterChild);
  const target = checked ?? (await checkTarget(deps, command, key, action));
  const situation = { ...loaded, target };
  const causes = causesOf(deps, situation, action);
  const [cause, ...further] = causes;
  const ofCause = cause && situationOf(deps, command, cause);
  if (ofCause === undefined) {
    const plan =
      (await planContinuedParent(deps, { ...situation, action })) ??
      (await planAction(deps, situation, action));
    return withFollowUps(situation, plan, []);
  }
  const refusals = [
    ...target.findings,
    ...roleFindings(command, causes),
    ...(action.kind === "skip"
      ? passedSkipFindings({ ...situation, action }, ofCause, causes)
      : []),
    ...(action.kind === "resume" && action.answer && further.length > 0
      ? [finding("Child", "refusal", SEVERAL_CAUSES)]
      : []),
  ];
  // The report describes the instance that was named, because the operator may not be allowed to see the other.
  if (refusals.length > 0 && !isCallInFlight(ofCause))
    return refusedPlan(command, reportOf({ ...situation, action }, refusals));
  const passed = { ...ofCause, target };
  if (action.kind === "skip") {
    const skip = { kind: action.kind, answer: action.answer };
    return withFollowUps(ofCause, await planAction(deps, passed, skip), []);
  }
  const call = ofCause.work.calls.find(({ status }) => status === "dead")?.ref;
  const plan = await planAction(
    deps,
    { ...passed, furtherCauses: further.length },
    { kind: "resume", call },
  );
  return withFollowUps(ofCause, plan, further);
}

function situationOf(
  { env, facts }: Planning,
  command: CommandRecord,
  key: InstanceKey,
): Situation | undefined {
  const member = facts.member(key);
  if (member?.instance === undefined) return undefined;
  const { instance, lookup, work, past, read } = member;
  const hasRecords = facts.members.some((one) => one.past?.undoneByHand !== undefined);
  return {
    env: { ...withContradiction(env, instance, read?.ledger, read?.records.letters), hasRecords },
    command,
    instance,
    lookup,
    work,
    past,
    read,
    family: familyOf(facts, instance, work),
  };
}

/** The descendants that the action is passed on to. A skip without an answer passes over the instance's own call. */
function causesOf(
  { facts }: Planning,
  situation: Situation,
  action: InstanceAction,
): readonly InstanceKey[] {
  const { instance, lookup, past } = situation;
  const isAnswer =
    action.kind === "skip" && action.answer !== undefined && instance.status !== "active";
  const hasNoChildren =
    lookup.kind === "found" && lookup.runtime.definition.logic.children === undefined;
  const isOutdated = (action.ifRevision ?? instance.revision) !== instance.revision;
  if (!(action.kind === "resume" || isAnswer) || hasNoChildren || isOutdated || !past) return [];
  if (action.kind === "resume") return causesOfResume({ ...situation, action }, past);
  const resume = { ...situation, action: { kind: "resume" } } as const;
  const through = causesOfResume(resume, past, action.call);
  if (through.length > 0 || action.call === undefined) return through;
  // The call may also be the compensation that has failed in a descendant.
  return causesOfResume(resume, past).filter(
    (one) => failedCallOf(facts.member(one)?.instance) === action.call,
  );
}

/** A follow-up command that finds nothing to do is not audited. */
async function planAfterChild(
  deps: Planning,
  situation: Situation,
  step: string,
): Promise<InstancePlan> {
  const resume = situation.past && resumeAfterChild(situation, step, situation.past);
  if (resume !== undefined)
    return withFollowUps(situation, await planAction(deps, situation, resume), []);
  const report = emptyInstanceReport(situation.command, "resume", deps.env.clock.now());
  const isUnderWay = isCallInFlight(situation);
  return {
    report: { ...report, outcome: "ignored" },
    commit: undefined,
    ...(isUnderWay && { isUnderWay }),
  };
}

/** @returns the action, or a validation error message */
function actionOf(command: CommandRecord, kind: InstanceActionKind): InstanceAction | string {
  try {
    const { jobId: _job, afterChild: _step, ...parameters } = command.parameters;
    return parseInstanceAction(kind, parameters);
  } catch (error) {
    if (error instanceof OperationRefusedError) return error.message;
    throw error;
  }
}

function refuse(
  { env }: Planning,
  command: CommandRecord,
  kind: InstanceActionKind,
  why: string,
): InstancePlan {
  const report = emptyInstanceReport(command, kind, env.clock.now());
  return refusedPlan(command, { ...report, refusals: [why] });
}
