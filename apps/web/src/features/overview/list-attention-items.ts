import { PAUSED_SUFFIX } from "@sagascope/core/internal/sagas";
import { formatDuration } from "@/lib/format-duration.ts";
import { formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { stateStyle } from "@/ui/state-table.ts";
import { type AttentionItem, weightOf } from "./attention-item.ts";
import { failureAttentionItems, retryAttentionItems } from "./failure-attention.ts";
import { heldInstancesPhrase } from "./held-phrase.ts";
import { inputAttentionItems } from "./input-attention.ts";
import { alertAttentionItems, lateAttentionItems } from "./late-attention.ts";
import type { Overview } from "./overview.ts";

const STUCK_GROUPS_MAX = 3;
const GROWING_MIN = 3; // the fewest dead letters in this hour and the previous one for a cause to count as growing; fewer are isolated failures
const BACKLOG_LATE_MS = 10_000; // a delivery pending this long is reported, because a burst no longer explains it
/** The reasons for an event that its instance no longer needed. No instance waits for such a dead letter. */
const UNUSED_REASONS: readonly string[] = ["unused_event", "instance_done", "too_late"];

/** Problems that need an operator, most severe first: every failure precedes every warning, and groups rank by weight. */
export function listAttentionItems(overview: Overview): AttentionItem[] {
  const backlog = backlogItems(overview);
  const causes = causeItems(overview);
  return [
    ...workerItems(overview),
    ...inputAttentionItems(overview),
    ...heldItems(overview),
    ...backlog,
    ...unknownOutcomeItems(overview),
    ...[
      ...causes.filter(isFailure),
      ...failureAttentionItems(overview),
      ...stuckItems(overview),
    ].sort(heaviestFirst),
    ...moreStuckItems(overview),
    ...lateAttentionItems(overview, backlog.length > 0),
    ...causes.filter((cause) => !isFailure(cause)).sort(heaviestFirst),
    ...moreCausesItems(overview),
    ...retryAttentionItems(overview),
    ...overdueItems(overview),
    ...alertAttentionItems(overview),
    ...approvalItems(overview),
  ].sort((one, other) => Number(isFailure(other)) - Number(isFailure(one)));
}

function heaviestFirst(one: AttentionItem, other: AttentionItem): number {
  return (other.weight ?? 0) - (one.weight ?? 0);
}

function isFailure({ state, isWarning }: AttentionItem): boolean {
  return !isWarning && stateStyle(state).tone === "red";
}

/**
 * Reports that no worker is alive, even before a backlog has built up. Once there is a backlog, the backlog's item
 * gives this as its cause instead.
 */
function workerItems(overview: Overview): AttentionItem[] {
  if (overview.workersAlive > 0 || backlogItems(overview).length > 0) return [];
  const action = { label: "Workers", href: `${paths.pipes()}#workers` };
  return [
    {
      key: "workers",
      state: "failed",
      what: "No live worker:",
      detail: "events and timers are not processed",
      since: undefined,
      action,
    },
  ];
}

function approvalItems({ approvalsPending: count = 0 }: Overview): AttentionItem[] {
  if (count === 0) return [];
  return [
    {
      key: "approvals",
      state: "waiting",
      what: formatPlural(count, "request"),
      detail: `${count === 1 ? "is" : "are"} waiting for a second person’s approval`,
      since: undefined,
      action: { label: "Review", href: paths.replayJobs() },
    },
  ];
}

function heldItems({ held }: Overview): AttentionItem[] {
  return held.map((group) => {
    const { what, verb } = heldInstancesPhrase([group]);
    return {
      key: `held ${group.chartId} ${group.why}`,
      state: "failed",
      what,
      detail: `${verb} held because ${group.why}`,
      since: undefined,
      action: {
        label: group.count === 1 ? "Open" : "Open one",
        href: paths.instance(group.machineId, group.example),
      },
    };
  });
}

function backlogItems({ queue, workersAlive, held, at }: Overview): AttentionItem[] {
  if (queue.oldestMs === null || queue.oldestMs < BACKLOG_LATE_MS) return [];
  const cause = held.length > 0 ? ", possibly because its instance is held" : "";
  const why =
    workersAlive === 0 ? "no worker is alive" : `the oldest has not been picked up${cause}`;
  return [
    {
      key: "queue",
      state: workersAlive === 0 ? "failed" : "overdue",
      what: formatPlural(queue.waiting, "envelope"),
      detail: `${queue.waiting === 1 ? "is" : "are"} pending: ${why}`,
      since: new Date(at.getTime() - queue.oldestMs),
      action: { label: "Outbox", href: `${paths.pipes()}#outbox` },
    },
  ];
}

/** Unknown outcomes have their own item, because only the largest causes are listed. */
function unknownOutcomeItems({ unresolved }: Overview): AttentionItem[] {
  const { unknownCalls, outcomeUnknown } = unresolved;
  // A saga whose child has not finished compensating has no such dead letter.
  const count = unknownCalls || outcomeUnknown;
  if (count === 0) return [];
  return [
    {
      key: "unknown outcomes",
      state: "dead",
      what: formatPlural(count, unknownCalls ? "call" : "instance"),
      detail: `${count === 1 ? "has" : "have"} an unknown outcome, and may still be in effect`,
      since: undefined,
      action: {
        label: "List",
        href: unknownCalls
          ? paths.deadLetters({ reason: "unknown_outcome" })
          : paths.instances({ is: "outcome_unknown" }),
      },
    },
  ];
}

function causeItems({ causes, at }: Overview): AttentionItem[] {
  return causes.map((cause) => ({
    key: cause.fingerprint,
    state: "dead",
    isWarning: cause.reasons?.every((reason) => UNUSED_REASONS.includes(reason)) ?? false,
    what: cause.title,
    detail: isGrowing(cause)
      ? `in ${cause.consumer} is growing: ${formatPlural(cause.lately, "dead letter")} in the last two hours`
      : `in ${cause.consumer}: ${formatPlural(cause.letters, "dead letter")}`,
    since: cause.lastAt,
    weight: Math.max(weightOf(cause.letters, at, cause), isGrowing(cause) ? cause.lately : 0),
    action: { label: "Open cause", href: paths.deadLetters({ cause: cause.fingerprint }) },
  }));
}

function moreCausesItems({ causes, causeCount }: Overview): AttentionItem[] {
  const count = causeCount - causes.length;
  if (count <= 0) return [];
  return [
    {
      key: "more causes",
      state: "dead",
      isWarning: true,
      what: formatPlural(count, "more cause"),
      detail: "of dead letters",
      since: undefined,
      action: { label: "List", href: paths.deadLetters() },
    },
  ];
}

/** Whether a significant share of the cause's dead letters is recent. */
function isGrowing({ letters, lately }: Overview["causes"][number]): boolean {
  return lately >= GROWING_MIN && lately * 4 > letters;
}

function stuckItems({ stuckGroups, at }: Overview): AttentionItem[] {
  return stuckGroups.slice(0, STUCK_GROUPS_MAX).map((group) => ({
    key: `${group.chartId} ${group.states.join()} ${group.gaveUp}`,
    state: "stuck",
    what: `${formatPlural(group.count, "instance")} of ${group.machineId}`,
    detail: `${group.count === 1 ? "is" : "are"} stuck in ${group.stateLabels.join(", ")}: ${whyStuck(group)}`,
    since: group.oldestAt,
    weight: weightOf(group.count, at, { firstAt: group.oldestAt }),
    action: {
      label: "List",
      href: paths.instances({
        is: "stuck",
        machine: group.machineId,
        // The list must not include the machine's other groups.
        state: stuckGroups.some((other) => other !== group && other.machineId === group.machineId)
          ? group.states[0]
          : undefined,
      }),
    },
  }));
}

function whyStuck({ gaveUp, stateLabels }: Overview["stuckGroups"][number]): string {
  if (gaveUp) return "a service call failed permanently";
  const isRequest = stateLabels.some((label) => label.endsWith(PAUSED_SUFFIX));
  return isRequest ? "its request got no successful reply" : "no timer or event can advance it";
}

function moreStuckItems({ stuck, stuckGroups }: Overview): AttentionItem[] {
  if (stuckGroups.length <= STUCK_GROUPS_MAX) return [];
  const listed = stuckGroups.slice(0, STUCK_GROUPS_MAX);
  const count = listed.reduce((left, group) => left - group.count, stuck.count);
  return [
    {
      key: "more stuck",
      state: "stuck",
      what: formatPlural(count, "more instance"),
      detail: `${count === 1 ? "is" : "are"} stuck`,
      since: undefined,
      action: { label: "List", href: paths.instances({ is: "stuck" }) },
    },
  ];
}

function overdueItems({ overdueByMachine, at }: Overview): AttentionItem[] {
  return overdueByMachine.map(({ machineId, count, byMs }) => ({
    key: `overdue ${machineId}`,
    state: "overdue",
    what: `${formatPlural(count, "instance")} of ${machineId}`,
    detail: `${count === 1 ? "is" : "are"} past due by up to ${formatDuration(byMs)}`,
    since: new Date(at.getTime() - byMs),
    action: { label: "List", href: paths.instances({ is: "overdue", machine: machineId }) },
  }));
}
