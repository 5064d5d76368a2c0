import { formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import type { AttentionItem } from "./attention-item.ts";
import type { Situation } from "./overview.ts";
import { problemItems } from "./problem-items.ts";

/** The engine's problems, and those of the console itself, most severe first. */
export function listAttentionItems(overview: Situation): AttentionItem[] {
  return [
    ...problemItems(overview),
    ...undeliveredItems(overview),
    ...hiddenItems(overview),
    ...moreCausesItems(overview),
    ...alertItems(overview),
    ...approvalItems(overview),
    ...approvedItems(overview),
  ].sort((one, other) => Number(isBlocking(other)) - Number(isBlocking(one)));
}

/** Whether it stops work that has no fault of its own. */
export function isBlocking(item: AttentionItem): boolean {
  return item.isBlocking ?? item.state === "failed";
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

/** An alert rule can have a lower threshold than this list, or a signal that it does not show. */
function alertItems({ activeAlertCount: count = 0 }: Situation): AttentionItem[] {
  if (count === 0) return [];
  return [
    {
      key: "alerts",
      state: "overdue",
      what: formatPlural(count, "alert"),
      detail: `${count === 1 ? "is" : "are"} active`,
      since: undefined,
      action: { label: "Alerts", href: paths.alerts() },
    },
  ];
}
