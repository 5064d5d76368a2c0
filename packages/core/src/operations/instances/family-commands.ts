// How one operator command repairs a family: it acts on the deepest cause, and follow-up commands do the rest.

import type { CheckName } from "../../dead-letters/check-codes.ts";
import { contextOf } from "../../ledger/entries/saga-progress.ts";
import { continueAfterChild } from "../../planner/saga/continue-parent.ts";
import { parentOf } from "../../ports/child-calls.ts";
import type { InstanceKey } from "../../ports/engine-store.ts";
import { groupRefOf } from "../../ports/item-groups.ts";
import type { InstanceRecord, SagaRecords } from "../../ports/records.ts";
import { type Settlement, settleOnly } from "../../ports/step-commit.ts";
import { COMPENSATION_PREFIX } from "../../sagas/saga-names.ts";
import { hasFailedToCompensate } from "../../sagas/saga-state.ts";
import type { SagaContext } from "../../sagas/saga-types.ts";
import { failureIn } from "../failures/step-failure.ts";
import { type Finding, finding } from "../findings.ts";
import type { Planning } from "../operation-dependencies.ts";
import {
  type ActionContext,
  commonFindings,
  donePlan,
  type InstancePlan,
  reportOf,
  type Situation,
} from "./action-context.ts";
import { isOfStep } from "./deepest-cause.ts";
import type { ResumeAction, SkipAction } from "./instance-action.ts";
import { isCallInFlight } from "./plan-action.ts";
import { resumeTarget } from "./resume-target.ts";

/**
 * Add the follow-up commands to a plan that is applied: for the parent of a child that the plan sets going again, and for
 * the further causes of a resume.
 */
export function withFollowUps(
  { env, command, instance }: Situation,
  plan: InstancePlan,
  further: readonly InstanceKey[],
): InstancePlan {
  const { commit, report } = plan;
  if (commit === undefined || report.outcome === "refused" || report.outcome === "failed")
    return plan;
  const { actor, reason = "" } = command;
  const parent = instance.status !== "active" && commit.instance && parentOf(instance.snapshot);
  const followUps: readonly Settlement[] = [
    ...(parent ? [continueAfterChild(env, parent, groupRefOf(parent.ref), command)] : []),
    ...further.map((target) => ({
      kind: "resume-requested" as const,
      commandId: env.newId(),
      target,
      parameters: {},
      actor,
      reason,
    })),
  ];
  return { ...plan, commit: { ...commit, settlements: [...commit.settlements, ...followUps] } };
}

/** The resume that continues a parent which has stopped at `step`; undefined unless that step's children are repaired. */
export function resumeAfterChild(
  { instance, work, family }: Situation,
  step: string,
  { calls, children }: SagaRecords,
): ResumeAction | undefined {
  if (hasFailedToCompensate(instance)) {
    const isBlocked = calls.some(
      ({ ref, child }) =>
        isOfStep(ref, step) && children?.get(child?.subject ?? "")?.phase === "failed",
    );
    return failureIn(instance.snapshot)?.step === step && !isBlocked
      ? { kind: "resume" }
      : undefined;
  }
  const paused = work.calls.find(({ id, ref, status }) => {
    const phase = children?.get(family?.children.get(id)?.subject ?? "")?.phase;
    return (
      status === "dead" &&
      groupRefOf(ref) === step &&
      (phase === "running" || phase === "completed")
    );
  });
  return paused && { kind: "resume", call: paused.ref };
}

/**
 * The plan for a resume of a parent that the repair of its child has set going already; undefined for any other command.
 *
 * @throws {StoreUnavailableError} if the store cannot be reached
 */
export async function planContinuedParent(
  { commands }: Planning,
  situation: ActionContext,
): Promise<InstancePlan | undefined> {
  const { command, action, instance } = situation;
  if (action.kind !== "resume" || action.letterId !== undefined || isCallInFlight(situation))
    return undefined;
  if (resumeTarget({ ...situation, action }).kind !== "none") return undefined;
  const actions = await commands.listLastActions([instance]);
  const isContinued = actions.some(
    (one) => one.isFollowUp && one.commandId === actions[0]?.commandId,
  );
  const detail =
    "it has continued by itself since its child saga was repaired, so this changes nothing";
  const report = reportOf(situation, [
    ...commonFindings(situation),
    finding("Child", "warning", detail),
  ]);
  if (!isContinued || report.refusals.length > 0) return undefined;
  const after = { states: instance.states, status: instance.status };
  return donePlan(command, { ...report, outcome: "processed", after }, settleOnly(instance, []));
}

/** The ref of the compensation at which a saga has stopped, if any. */
export function failedCallOf(
  instance: Pick<InstanceRecord, "status" | "phase" | "states" | "snapshot"> | undefined,
): string | undefined {
  const step = instance && hasFailedToCompensate(instance) && failureIn(instance.snapshot)?.step;
  return step ? COMPENSATION_PREFIX + step : undefined;
}

/** Check that an answer which is passed on to a descendant can be meant for only one step. */
export function passedSkipFindings(
  { action, instance }: ActionContext<SkipAction>,
  { instance: child }: Situation,
  causes: readonly InstanceKey[],
): readonly Finding[] {
  const refuse = (name: CheckName, why: string): Finding[] => [finding(name, "refusal", why)];
  if (causes.length > 1)
    return refuse(
      "Child",
      `${causes.length} child sagas have stopped, and an answer is for one: use the command that the diagnosis gives for each`,
    );
  const { error } = contextOf(instance.snapshot) as Partial<SagaContext<unknown, unknown>>;
  const reported = error?.child;
  const isOutdated = reported && !reported.path.includes(failureIn(child.snapshot)?.step ?? "");
  return action.ifRevision !== undefined && isOutdated
    ? refuse(
        "Revision",
        `revision ${action.ifRevision} stopped at the compensation of '${reported.step}', and its child saga has moved on since: use the command that the diagnosis gives now`,
      )
    : [];
}
