import { contextOf } from "../../ledger/entries/saga-progress.ts";
import { findPausedRequest } from "../../planner/saga/paused-request.ts";
import { keyOfStepCall } from "../../planner/saga/saga-calls.ts";
import { willRetry } from "../../planner/saga/saga-events.ts";
import { awaitedChildOf } from "../../ports/child-calls.ts";
import { type Settlement, settleOnly } from "../../ports/step-commit.ts";
import { callLabel } from "../../sagas/call-labels.ts";
import { attemptField } from "../../sagas/saga-names.ts";
import { type Finding, finding } from "../findings.ts";
import type { ReportedCall } from "../letters/replay-report.ts";
import { isFollowUp } from "./accepted-calls.ts";
import {
  type ActionContext,
  commonFindings,
  donePlan,
  type InstancePlan,
  refusedPlan,
  reportOf,
  runningFindings,
  versionFinding,
} from "./action-context.ts";

/** A call that waits for its next attempt, and the write that ends the wait. */
interface Backoff {
  readonly call: ReportedCall;
  readonly settlement: Settlement;
  /** Whether a step's `retry` allows no attempt after the next one. Unknown for a service's own retries. */
  readonly isLast?: boolean;
  /** Whether the call is pending, so that only its lookup runs. */
  readonly isPending?: boolean;
}

/** The idempotency keys of the attempts that a retry starts. */
export function keysOfRetry(situation: ActionContext): readonly string[] {
  return [...stepBackoffs(situation), ...callBackoffs(situation)].flatMap(
    ({ call }) => call.idempotencyKey ?? [],
  );
}

/**
 * End the backoff of an instance's steps, calls and lookups of pending calls. This only moves due times: the engine makes
 * each attempt as it would have later, under the same limits, and after any event that was stored before.
 */
export function planRetry(situation: ActionContext): InstancePlan {
  const { command, action, instance, lookup } = situation;
  const backoffs = [...stepBackoffs(situation), ...callBackoffs(situation)];
  const hasMoved = (action.ifRevision ?? instance.revision) !== instance.revision;
  // A job's instances keep retrying by themselves, so one that no longer waits is not a failure of the job.
  if (
    command.parameters.jobId !== undefined &&
    lookup.kind === "found" &&
    (hasMoved || backoffs.length === 0)
  ) {
    const why = hasMoved
      ? "the instance has taken a transition since it was selected: select it again"
      : whyNothingWaits(situation);
    const report = reportOf(situation, [finding("Retry", "warning", why)]);
    return donePlan(command, { ...report, outcome: "ignored" }, settleOnly(instance, []));
  }
  // A saga that has ended may still follow a key.
  const isFollowing = instance.status !== "active" && situation.work.calls.some(isFollowUp);
  const report = reportOf(situation, [
    ...(isFollowing
      ? [...commonFindings(situation), versionFinding(lookup)]
      : runningFindings(situation)),
    ...(lookup.kind === "found" && (instance.status === "active" || isFollowing)
      ? [retryFinding(situation, backoffs)]
      : []),
  ]);
  if (report.refusals.length > 0) return refusedPlan(command, report);
  const effects = backoffs.map(({ call }) => call);
  const commit = settleOnly(
    instance,
    backoffs.map(({ settlement }) => settlement),
  );
  return donePlan(command, { ...report, outcome: "processed", effects }, commit, {
    calls: effects.map(({ ref }) => ref),
  });
}

/** The timer after a step's last attempt is left alone, because it starts the compensation. */
function stepBackoffs({ instance, lookup, work }: ActionContext): readonly Backoff[] {
  if (lookup.kind === "missing") return [];
  const { runtime } = lookup;
  const position = { states: instance.states, context: contextOf(instance.snapshot) };
  return [...(runtime.saga?.calls.values() ?? [])].flatMap((step): Backoff[] => {
    const timer = work.timers.find(({ ref }) => ref === step.retryTimer);
    if (timer === undefined || !willRetry(runtime, step, position)) return [];
    const hasNewKey = runtime.compiled.logic.keyPerAttempt?.includes(step.name);
    const idempotencyKey = hasNewKey ? undefined : keyOfStepCall(instance, step.name);
    const counter = attemptField(step);
    const context = { ...position.context, [counter]: Number(position.context[counter]) + 1 };
    return [
      {
        isLast: !willRetry(runtime, step, { ...position, context }),
        call: { kind: "invoke", src: step.src, ref: step.name, idempotencyKey },
        settlement: { kind: "timer-due", ref: timer.ref, revision: timer.revision },
      },
    ];
  });
}

function callBackoffs({ work }: ActionContext): readonly Backoff[] {
  return work.calls
    .filter(({ isInBackoff, waitsFor }) => (waitsFor ? waitsFor === "outage" : isInBackoff))
    .filter(({ kind, pending }) => kind === "invoke" || pending)
    .map(({ id: effectId, token, kind, src, ref, idempotencyKey, pending }) => ({
      isPending: pending !== undefined,
      call: { kind, src, ref, idempotencyKey },
      settlement: { kind: "effect-due", effectId, token },
    }));
}

function retryFinding(situation: ActionContext, backoffs: readonly Backoff[]): Finding {
  const last = backoffs
    .filter(({ isLast }) => isLast)
    .map(({ call }) => `'${callLabel(call.ref)}'`);
  if (last.length > 0)
    return finding("Retry", "warning", `this starts the last attempt of ${last.join(", ")}`);
  if (backoffs.length === 0) return finding("Retry", "refusal", whyNothingWaits(situation));
  if (backoffs.every(({ isPending }) => isPending))
    return finding("Pending call", "fine", "this asks the provider now, and sends nothing again");
  if (situation.work.calls.some(({ waitsFor }) => waitsFor === "outage"))
    return finding(
      "Retry",
      "fine",
      "this tests the unavailable service now, with one call at a time",
    );
  const detail = "the next attempt starts early, and counts towards the limit of attempts";
  return finding("Retry", "fine", detail);
}

function whyNothingWaits({ lookup, instance, work: { calls, timers } }: ActionContext): string {
  const steps = lookup.kind === "found" ? lookup.runtime.saga?.steps : undefined;
  const exhausted = steps?.find(({ retryTimer }) => timers.some(({ ref }) => ref === retryTimer));
  if (exhausted !== undefined)
    return `step '${exhausted.name}' has no attempt left: wait until it fails or pauses`;
  const dead = calls.find(({ status }) => status === "dead");
  if (dead !== undefined)
    return `'${callLabel(dead.ref)}' has stopped retrying: resume the instance`;
  const held = calls.find(({ waitsFor }) => waitsFor === "pause");
  if (held !== undefined)
    return `the service of '${callLabel(held.ref)}' is paused: resume the service`;
  const paused = lookup.kind === "found" && findPausedRequest(lookup.runtime, instance)?.request;
  if (paused) return `'${paused.step}' has stopped retrying: resume the instance`;
  const [child] = calls.flatMap(({ call }) => awaitedChildOf(call.progress) ?? []);
  if (child !== undefined)
    return `it waits for the child saga '${child.machineId}': retry that instead`;
  const open = calls.find(({ kind, pending }) => kind === "invoke" || pending);
  return open === undefined
    ? "no call is waiting for a retry: diagnose the instance to see what would help"
    : `${open.pending ? "the lookup of " : ""}'${callLabel(open.ref)}' is already running or due: wait for it`;
}
