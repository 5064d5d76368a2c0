import { formatDuration } from "@/lib/format-duration.ts";
import { formatCount, formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import type { AttentionItem } from "./attention-item.ts";
import type { Situation } from "./overview.ts";

type Kind = Situation["lateWork"][number]["kind"];

const NAMES_MAX = 3;

const KINDS: Readonly<Record<Kind, { readonly items: string; readonly href: string }>> = {
  delivery: { items: "Envelopes for", href: `${paths.pipes()}#outbox` },
  relay: { items: "Events of relay", href: `${paths.pipes()}#outbox` },
  timer: { items: "Timers of", href: `${paths.pipes()}#timers` },
  call: { items: "Service calls of", href: `${paths.pipes()}#workers` },
  "limited-call": { items: "Calls behind the limit of", href: `${paths.pipes()}#limits` },
  "scheduled-event": { items: "Scheduled events on", href: paths.pipes() },
  schedule: { items: "Runs of schedule", href: `${paths.pipes()}#schedules` },
  feed: { items: "Events of feed", href: `${paths.pipes()}#feeds` },
  command: { items: "Operator commands of type", href: `${paths.pipes()}#workers` },
  job: { items: "Bulk jobs of type", href: paths.replayJobs() },
  outbox: { items: "Outbox messages on", href: `${paths.pipes()}#outbox` },
};

/** One item for each kind of late work, except work that is already listed as a backlog, or as held or overdue. */
export function lateAttentionItems(
  { lateWork = [], held, overdueByMachine }: Situation,
  isBacklogListed: boolean,
): AttentionItem[] {
  const listedMachines = [...held, ...overdueByMachine].map(({ machineId }) => machineId);
  const unlisted = lateWork.filter(({ kind, name }) => {
    if (kind === "timer" || kind === "call") return !listedMachines.includes(name);
    return kind !== "delivery" || !isBacklogListed;
  });
  return [...new Set(unlisted.map(({ kind }) => kind))].map((kind) => {
    const group = unlisted.filter((work) => work.kind === kind);
    const names = group.slice(0, NAMES_MAX).map(({ name }) => name);
    const more =
      group.length > NAMES_MAX ? ` and ${formatCount(group.length - NAMES_MAX)} more` : "";
    return {
      key: `late ${kind}`,
      state: "overdue",
      what: `${KINDS[kind].items} ${names.join(", ")}${more}`,
      detail: `have waited up to ${formatDuration((group[0]?.oldestSeconds ?? 0) * 1_000)}`,
      since: undefined,
      action: { label: "Status", href: KINDS[kind].href },
    };
  });
}

/** An alert rule can have a lower threshold than the overview, or a signal that the overview does not show. */
export function alertAttentionItems({ activeAlertCount: count = 0 }: Situation): AttentionItem[] {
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
