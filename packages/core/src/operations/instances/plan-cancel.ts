import { deferredEventsOf } from "../../instances/deferred-events.ts";
import { isNotSent, remainsInEffect } from "../../ledger/ledger-standing.ts";
import { unusedEventLetters } from "../../planner/events/unused-events.ts";
import { positionOf } from "../../planner/instance-letter.ts";
import { endRequestPause } from "../../planner/saga/paused-request.ts";
import { parentOf, wakeParent } from "../../ports/child-calls.ts";
import { settleOnly } from "../../ports/step-commit.ts";
import { type Finding, finding } from "../findings.ts";
import { acceptedFindings, isFollowUp } from "./accepted-calls.ts";
import {
  type ActionContext,
  activeFinding,
  causeOf,
  commonFindings,
  donePlan,
  type InstancePlan,
  refusedPlan,
  reportOf,
} from "./action-context.ts";
import { cutCalls } from "./cut-calls.ts";
import { endingFindings, orphanFindings } from "./family.ts";
import type { CancelAction } from "./instance-action.ts";
import { waitedFor } from "./instance-report.ts";

const NOT_FOLLOWED = "and after this nothing asks or reports how it ends: check it at the provider";

/**
 * Terminate an instance in its current state: the snapshot is kept, and its calls, side effects and timers are
 * cancelled. No step runs and no user code is needed, so this works even if no worker has the chart's version any more.
 */
export function planCancel(situation: ActionContext<CancelAction>): InstancePlan {
  const { command, instance, work } = situation;
  const { revision, chartId, states, snapshot, correlationId } = instance;
  if (instance.status !== "active" && work.calls.some(isFollowUp)) return planUnfollow(situation);
  const report = reportOf(situation, [
    ...commonFindings(situation),
    activeFinding(situation),
    ...acceptedFindings(situation, work.calls, NOT_FOLLOWED),
    ...remainingFindings(situation),
    ...orphanFindings(situation.family, work.calls, "warning"),
    ...endingFindings(situation.family),
  ]);
  if (report.refusals.length > 0) return refusedPlan(command, report);
  const next = revision + 1;
  const cut = cutCalls(work.calls, work.letters, "cancelled");
  const cause = causeOf(situation, "operator.cancel");
  const { lookup } = situation;
  const settlements = [
    ...cut.settlements,
    ...wakeParent(parentOf(snapshot)),
    ...(lookup.kind === "found" ? endRequestPause(lookup.runtime, instance, "cancelled") : []),
  ];
  const commit = settleOnly(instance, settlements, {
    instance: {
      expectedRevision: revision,
      revision: next,
      chartId,
      status: "cancelled",
      phase: "cancelled",
      states,
      snapshot,
      correlationId,
    },
    history: {
      revision: next,
      chartId,
      causeKind: cause.kind,
      causeId: cause.id,
      event: cause.event,
      transitions: [],
      entered: [],
      states,
      phase: "cancelled",
      snapshot,
    },
    previousSnapshot: snapshot,
    cancelledTimers: work.timers.map(({ ref }) => ref),
    deadLetters: unusedEventLetters(
      situation.env,
      lookup.kind === "found" ? lookup.runtime : instance,
      { ...positionOf(instance), revision: next, status: "cancelled" },
      deferredEventsOf(snapshot),
      "an operator terminated the instance",
    ),
  });
  const done = {
    ...report,
    outcome: "processed" as const,
    after: { states, status: "cancelled" as const },
    ended: waitedFor(work.calls, work.timers),
    resolves: cut.letters,
  };
  return donePlan(command, done, commit);
}

/** A warning that names the steps which a cancellation would have compensated or reported. */
function remainingFindings({ instance, read }: ActionContext<CancelAction>): readonly Finding[] {
  const ledger = instance.status === "active" ? (read?.ledger ?? []) : [];
  const steps = ledger
    .filter((entry) => remainsInEffect(entry) && !isNotSent(entry))
    .filter(({ isIrreversible, state }) => !isIrreversible || state === "unknown")
    .map(({ step }) => step);
  const detail = `this compensates nothing, so whatever '${[...new Set(steps)].join("', '")}' did stays in effect: to undo that, cancel the saga instead`;
  return steps.length === 0 ? [] : [finding("Not compensated", "warning", detail)];
}

/** Stop following the keys of a saga that has ended. This is the way out for a key that its provider never decides. */
function planUnfollow(situation: ActionContext<CancelAction>): InstancePlan {
  const { command, instance, work } = situation;
  const followUps = work.calls.filter(isFollowUp);
  const report = reportOf(situation, [
    ...commonFindings(situation),
    finding("Instance", "fine", "the saga has ended, so this only stops its remaining lookups"),
    ...acceptedFindings(situation, followUps, NOT_FOLLOWED),
  ]);
  if (report.refusals.length > 0) return refusedPlan(command, report);
  const done = { ...report, outcome: "processed" as const, ended: waitedFor(followUps, []) };
  const commit = settleOnly(instance, cutCalls(followUps, [], "cancelled").settlements);
  return donePlan(command, done, commit, { keys: followUps.map((one) => one.idempotencyKey) });
}
