// How one operator command repairs a family: it acts on the deepest cause, and follow-up commands do the rest.

import { continueAfterChild } from "../../planner/saga/continue-parent.ts";
import { parentOf } from "../../ports/child-calls.ts";
import type { InstanceKey } from "../../ports/engine-store.ts";
import { groupRefOf } from "../../ports/item-groups.ts";
import type { SagaRecords } from "../../ports/records.ts";
import type { Settlement } from "../../ports/step-commit.ts";
import { hasFailedToCompensate } from "../../sagas/saga-state.ts";
import { failureIn } from "../failures/step-failure.ts";
import type { InstancePlan, Situation } from "./action-context.ts";
import { isOfStep } from "./deepest-cause.ts";
import type { ResumeAction } from "./instance-action.ts";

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
