import type { LiveFilter, LiveHint } from "@/server/live/live-filter.ts";

/** `stale` means that the stream is broken, and pages fall back to polling. */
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
 * Whether a notification matches a watcher's filter. The server checks named instances itself, so their watchers ignore
 * the catch-all flags.
 */
export function concerns(hint: LiveHint, filter: LiveFilter): boolean {
  if (filter.instances) return hint.resync || shareName(hint.instances, filter.instances);
  return (
    hint.everything ||
    hint.again ||
    (hint.anyInstance && filter.anyInstance === true) ||
    (hint.anyCorrelation && filter.anyCorrelation === true) ||
    (hint.deadLetters && filter.deadLetters === true) ||
    (hint.audit && filter.audit === true) ||
    (hint.workers && filter.workers === true) ||
    shareName(hint.correlations, filter.correlations) ||
    shareName(hint.commands, filter.commands)
  );
}

/** Merge two notifications, for a paused page. */
export function mergeLiveNotifications(one: LiveHint, other: LiveHint): LiveHint {
  const names = (pick: (hint: LiveHint) => readonly string[]) => [
    ...new Set([...pick(one), ...pick(other)]),
  ];
  return {
    everything: one.everything || other.everything,
    again: one.again || other.again,
    resync: one.resync || other.resync,
    instances: names((hint) => hint.instances),
    anyInstance: one.anyInstance || other.anyInstance,
    correlations: names((hint) => hint.correlations),
    anyCorrelation: one.anyCorrelation || other.anyCorrelation,
    commands: names((hint) => hint.commands),
    deadLetters: one.deadLetters || other.deadLetters,
    audit: one.audit || other.audit,
    workers: one.workers || other.workers,
  };
}

/** Labels for the changes in a notification. Empty if it only asks for a refetch. */
export function changeLabels(hint: LiveHint): readonly string[] {
  if (hint.everything) return ["everything"];
  const kinds = [
    ["instances", hint.anyInstance || hint.instances.length > 0],
    ["conversations", hint.anyCorrelation || hint.correlations.length > 0],
    ["dead letters", hint.deadLetters],
    ["commands", hint.commands.length > 0],
    ["audit", hint.audit],
    ["workers", hint.workers],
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
