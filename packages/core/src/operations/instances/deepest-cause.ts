import { awaitedChildOf } from "../../ports/child-calls.ts";
import type { InstanceKey } from "../../ports/engine-store.ts";
import { groupRefOf } from "../../ports/item-groups.ts";
import type { ChildLedger, LedgerEntry } from "../../ports/ledger-entry.ts";
import type { PastCall, SagaRecords } from "../../ports/records.ts";
import { COMPENSATION_PREFIX } from "../../sagas/saga-names.ts";
import { hasFailedToCompensate } from "../../sagas/saga-state.ts";
import { failureIn } from "../failures/step-failure.ts";
import type { ActionContext } from "./action-context.ts";
import type { ResumeAction } from "./instance-action.ts";
import { resumeTarget } from "./resume-target.ts";

/**
 * The deepest sagas of a child's family that wait for a resume: those whose compensation has failed, or that are paused.
 *
 * @param isAwaited - whether the child's parent waits for it. A paused saga that nothing waits for is left alone.
 */
export function stoppedIn(
  { machineId, subject, phase, ledger }: ChildLedger,
  isAwaited: boolean,
): readonly InstanceKey[] {
  const below = ledger.flatMap(({ child, isPending }) =>
    child ? stoppedIn(child, isAwaited && isPending === true) : [],
  );
  if (below.length > 0) return below;
  const isPaused =
    isAwaited && (phase === "running" || phase === "compensating") && ledger.some(hasStopped);
  return phase === "failed" || isPaused ? [{ machineId, subject }] : [];
}

/** Whether an entry's call or request waits for a resume. */
export function hasStopped({ isPending, deadLetterId }: LedgerEntry): boolean {
  return isPending === true && deadLetterId !== undefined;
}

/**
 * The descendants that a resume of this instance acts on. Empty if the failure that it names is the instance's own.
 *
 * @param through - only the descendants that this call of the instance leads to
 */
export function causesOfResume(
  situation: ActionContext<ResumeAction>,
  { calls, children }: SagaRecords,
  through?: string,
): readonly InstanceKey[] {
  if (situation.action.revision !== undefined) return [];
  const isMeant = meantCalls(situation);
  const causes = calls.filter(isMeant).flatMap(({ child: key, status, ref }) => {
    const isNamed = [undefined, ref, groupRefOf(ref)].includes(through);
    const child = key && isNamed && children?.get(key.subject);
    return child ? stoppedIn(child, status === "pending") : [];
  });
  return [...new Map(causes.map((key) => [key.subject, key])).values()];
}

/** Which calls can lead to the cause. */
function meantCalls(situation: ActionContext<ResumeAction>): (call: PastCall) => boolean {
  const { action, instance } = situation;
  const target = resumeTarget(situation);
  if (target.kind === "call") {
    const child = awaitedChildOf(target.call.call.progress);
    return (call) => child !== undefined && call.child?.subject === child.subject;
  }
  if (target.kind === "none") {
    const { call: named, letterId } = action;
    return ({ ref }) => letterId === undefined && [undefined, ref, groupRefOf(ref)].includes(named);
  }
  if (target.kind !== "revision") return () => false;
  const step = hasFailedToCompensate(instance) ? failureIn(instance.snapshot)?.step : undefined;
  return ({ ref }) => step === undefined || isOfStep(ref, step);
}

/** Whether a call performs or compensates this step, or one of its items. */
export function isOfStep(ref: string, step: string): boolean {
  return [step, COMPENSATION_PREFIX + step].includes(groupRefOf(ref));
}
