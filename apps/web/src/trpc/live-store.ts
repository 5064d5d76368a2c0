import type { LiveFilter, LiveNotification } from "@/server/live/live-filter.ts";

/** `stale` means that the stream is broken or was given to another tab, and pages fall back to polling. */
export type LiveState = "connecting" | "live" | "paused" | "stale";

export interface Watcher {
  readonly filter: LiveFilter;
  readonly onChange: () => void;
}

export function unionOfFilters(filters: readonly LiveFilter[]): LiveFilter {
  return {
    instances: namesOf(filters, (filter) => filter.instances),
    anyInstance: filters.some((filter) => filter.anyInstance === true),
    correlations: namesOf(filters, (filter) => filter.correlations),
    anyCorrelation: filters.some((filter) => filter.anyCorrelation === true),
    commands: namesOf(filters, (filter) => filter.commands),
    deadLetters: filters.some((filter) => filter.deadLetters === true),
    audit: filters.some((filter) => filter.audit === true),
    workers: filters.some((filter) => filter.workers === true),
  };
}

/**
 * Whether a notification matches a watcher's filter. A filter that names instances ignores the catch-all flags
 * `everything` and `again`, because the server checks named instances for changes itself.
 */
export function concerns(notification: LiveNotification, filter: LiveFilter): boolean {
  if (filter.instances)
    return notification.resync || shareName(notification.instances, filter.instances);
  return (
    notification.everything ||
    notification.again ||
    (notification.anyInstance && filter.anyInstance === true) ||
    (notification.anyCorrelation && filter.anyCorrelation === true) ||
    (notification.deadLetters && filter.deadLetters === true) ||
    (notification.audit && filter.audit === true) ||
    (notification.workers && filter.workers === true) ||
    shareName(notification.correlations, filter.correlations) ||
    shareName(notification.commands, filter.commands)
  );
}

/** Merge two notifications, for a paused page. */
export function mergeLiveNotifications(
  one: LiveNotification,
  other: LiveNotification,
): LiveNotification {
  const names = (pick: (notification: LiveNotification) => readonly string[]) => [
    ...new Set([...pick(one), ...pick(other)]),
  ];
  return {
    everything: one.everything || other.everything,
    again: one.again || other.again,
    resync: one.resync || other.resync,
    instances: names((notification) => notification.instances),
    anyInstance: one.anyInstance || other.anyInstance,
    correlations: names((notification) => notification.correlations),
    anyCorrelation: one.anyCorrelation || other.anyCorrelation,
    commands: names((notification) => notification.commands),
    deadLetters: one.deadLetters || other.deadLetters,
    audit: one.audit || other.audit,
    workers: one.workers || other.workers,
  };
}

/** Labels for the changes in a notification. Empty if it only asks for a refetch. */
export function changeLabels(notification: LiveNotification): readonly string[] {
  if (notification.everything) return ["everything"];
  const kinds = [
    ["instances", notification.anyInstance || notification.instances.length > 0],
    ["conversations", notification.anyCorrelation || notification.correlations.length > 0],
    ["dead letters", notification.deadLetters],
    ["commands", notification.commands.length > 0],
    ["audit", notification.audit],
    ["workers", notification.workers],
  ] as const;
  return kinds.filter(([, changed]) => changed).map(([words]) => words);
}

function namesOf(
  filters: readonly LiveFilter[],
  pick: (filter: LiveFilter) => readonly string[] | undefined,
): string[] {
  return [...new Set(filters.flatMap((filter) => pick(filter) ?? []))].sort();
}

function shareName(changed: readonly string[], watched: readonly string[] | undefined): boolean {
  return watched?.some((name) => changed.includes(name)) ?? false;
}
