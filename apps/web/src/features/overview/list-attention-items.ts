import { PAUSED_SUFFIX } from "@sagascope/core/internal/sagas";
import { formatDuration } from "@/lib/format-duration.ts";
import { formatPlural } from "@/lib/format-number.ts";
import { groupBy } from "@/lib/group-by.ts";
import { paths } from "@/lib/paths.ts";
import type { AttentionItem } from "./attention-item.ts";

import { inputAttentionItems } from "./input-attention.ts";
import { alertAttentionItems, lateAttentionItems } from "./late-attention.ts";
import type { Situation } from "./overview.ts";

const BACKLOG_LATE_MS = 10_000; // a delivery pending this long is reported, because a burst no longer explains it

/** The problems that are no incidents, most severe first. */
export function listAttentionItems(overview: Situation): AttentionItem[] {
  const backlog = backlogItems(overview);
  return [
    ...workerItems(overview),
    ...stalledItems(overview),
    ...inputAttentionItems(overview),
    ...undeliveredItems(overview),
    ...heldItems(overview),
    ...backlog,
    ...hiddenItems(overview),
    ...stuckItems(overview),
    ...lateAttentionItems(overview, backlog.length > 0),
    ...moreCausesItems(overview),
    ...overdueItems(overview),
    ...alertAttentionItems(overview),
    ...approvalItems(overview),
    ...approvedItems(overview),
  ].sort((one, other) => Number(isBlocking(other)) - Number(isBlocking(one)));
}

/** Whether it stops work that has no fault of its own. */
export function isBlocking(item: AttentionItem): boolean {
  return item.isBlocking ?? item.state === "failed";
}

/** Without a live worker, another item gives that as the cause. */
function stalledItems({ stalled, workersAlive, at }: Situation): AttentionItem[] {
  return (workersAlive === 0 ? [] : stalled).map(({ project, subjects, oldestSeconds }) => ({
    key: `stalled ${project}`,
    state: "failed",
    what: `Work is stalled in project ${project}:`,
    detail: `no worker is processing ${formatPlural(subjects, "subject")}. Check the worker logs.`,
    since: new Date(at.getTime() - oldestSeconds * 1_000),
    action: { label: "Workers", href: `${paths.pipes()}#workers` },
  }));
}

/**
 * Reports that no worker is alive, even before a backlog has built up. Once there is a backlog, the backlog's item
 * gives this as its cause instead.
 */
function workerItems(overview: Situation): AttentionItem[] {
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

function approvalItems({ approvalsPending: count = 0 }: Situation): AttentionItem[] {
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

function approvedItems({ approvalsUnused: count = 0 }: Situation): AttentionItem[] {
  if (count === 0) return [];
  return [
    {
      key: "approved",
      state: "waiting",
      what: formatPlural(count, "approved request"),
      detail:
        count === 1
          ? "has not been started by its requester"
          : "have not been started by their requesters",
      since: undefined,
      action: { label: "Open", href: paths.replayJobs() },
    },
  ];
}

function undeliveredItems({ undelivered = [] }: Situation): AttentionItem[] {
  return undelivered.map(({ channel, count, since, error }) => ({
    key: `undelivered ${channel}`,
    state: "failed",
    what: `${formatPlural(count, "notification")} to ${channel}`,
    detail: `${count === 1 ? "was" : "were"} not delivered: ${error}`,
    since,
    action: { label: "Alerts", href: paths.alerts() },
  }));
}

function heldItems({ held }: Situation): AttentionItem[] {
  return held.map((group) => {
    const { count, isLowerBound, machineId } = group;
    return {
      key: `held ${group.chartId} ${group.why}`,
      state: "stuck",
      isBlocking: true,
      what: `${isLowerBound ? "At least " : ""}${formatPlural(count, "instance")} of ${machineId}`,
      detail: `${count === 1 ? "is" : "are"} held because ${group.why}`,
      since: undefined,
      action: {
        label: "View cause and fix",
        href: paths.instance(group.machineId, group.example),
      },
    };
  });
}

function backlogItems({ queue, workersAlive, held, at }: Situation): AttentionItem[] {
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

function moreCausesItems({ unlisted }: Situation): AttentionItem[] {
  if (unlisted === 0) return [];
  return [
    {
      key: "more causes",
      state: "dead",
      what: "Smaller causes",
      detail: "of dead letters are not listed here",
      since: undefined,
      action: { label: "Dead letters", href: paths.deadLetters() },
    },
  ];
}

/** Stuck instances by state, unless each of them has an open dead letter and so is in an incident. */
function stuckItems({ stuckGroups }: Situation): AttentionItem[] {
  const byState = groupBy(stuckGroups, ({ machineId, states }) => `${machineId} ${states[0]}`);
  return [...byState].flatMap(([key, groups]) => {
    const [first] = groups;
    if (first === undefined || groups.every(({ unreported }) => !unreported)) return [];
    const {
      machineId,
      states: [state = ""],
      stateLabels,
      oldestAt,
    } = first;
    // The list matches the state in any version, and in any region of a parallel state.
    const count = stuckGroups
      .filter((group) => group.machineId === machineId && group.states.includes(state))
      .reduce((total, group) => total + group.count, 0);
    return {
      key: `stuck ${key}`,
      state: "stuck",
      what: `${formatPlural(count, "instance")} of ${machineId}`,
      detail: `${count === 1 ? "is" : "are"} stuck in ${stateLabels[0]}: ${whyStuck(first)}`,
      since: oldestAt,
      action: { label: "List", href: paths.instances({ is: "stuck", machine: machineId, state }) },
    };
  });
}

function hiddenItems({ hiddenProblems = [] }: Situation): AttentionItem[] {
  return hiddenProblems.map(({ machineId, stop, count, example }) => {
    const [are, have] = count === 1 ? ["is", "has"] : ["are", "have"];
    return {
      key: `hidden ${machineId} ${stop}`,
      state: "stuck",
      what: `${formatPlural(count, "instance")} of ${machineId}`,
      detail: `${stop ? `${are} ${stop}` : `${have} an open problem`} in a child saga that your role cannot see. Ask an operator who can see it.`,
      since: undefined,
      action: stop
        ? { label: "List", href: paths.instances({ is: stop, machine: machineId }) }
        : { label: count === 1 ? "Open" : "Open one", href: paths.instance(machineId, example) },
    };
  });
}

function whyStuck({ gaveUp, stateLabels }: Situation["stuckGroups"][number]): string {
  if (gaveUp) return "a call is no longer retried";
  const isRequest = stateLabels.some((label) => label.endsWith(PAUSED_SUFFIX));
  return isRequest ? "its request got no successful reply" : "no timer or event can advance it";
}

function overdueItems({ overdueByMachine, at }: Situation): AttentionItem[] {
  return overdueByMachine.map(({ machineId, count, byMs }) => ({
    key: `overdue ${machineId}`,
    state: "overdue",
    what: `${formatPlural(count, "instance")} of ${machineId}`,
    detail: `${count === 1 ? "is" : "are"} past due by up to ${formatDuration(byMs)}`,
    since: new Date(at.getTime() - byMs),
    action: { label: "List", href: paths.instances({ is: "overdue", machine: machineId }) },
  }));
}
