import { z } from "zod";
import type { Change } from "./change.ts";

const NAMES_MAX = 200; // the most names per list; a page that watches more should use the `any…` flags
const names = z.array(z.string().max(2_100)).max(NAMES_MAX).optional();

/** The changes that a browser subscribes to; none by default. */
export const liveFilterSchema = z.object({
  /**
   * Instances as `<machine>/<subject>`. Covers everything on these instances' pages, so a subscriber that sets this
   * needs no other field.
   */
  instances: names,
  anyInstance: z.boolean().optional(),
  correlations: names,
  anyCorrelation: z.boolean().optional(),
  commands: names,
  deadLetters: z.boolean().optional(),
  audit: z.boolean().optional(),
  workers: z.boolean().optional(),
});

export type LiveFilter = z.infer<typeof liveFilterSchema>;

/** The part of a change that matches a filter. For the `any…` flags the names are omitted to save bandwidth. */
export function narrowChange(change: Change, filter: LiveFilter): LiveNotification {
  return {
    everything: change.everything,
    again: change.again,
    resync: false,
    instances: common(change.instancePages, filter.instances),
    anyInstance: filter.anyInstance === true && change.instances.length > 0,
    correlations: common(change.correlations, filter.correlations),
    anyCorrelation: filter.anyCorrelation === true && change.correlations.length > 0,
    commands: common(change.commands, filter.commands),
    deadLetters: filter.deadLetters === true && change.deadLetters,
    audit: filter.audit === true && change.audit,
    workers: filter.workers === true && change.workers,
  };
}

/** A notification that tells a browser which data to refetch. */
export interface LiveNotification {
  readonly everything: boolean;
  readonly again: boolean;
  /**
   * Whether changes to the watched instances may have been missed. Instance pages need this flag because they ignore
   * `everything` and `again`.
   */
  readonly resync: boolean;
  readonly instances: readonly string[];
  readonly anyInstance: boolean;
  readonly correlations: readonly string[];
  readonly anyCorrelation: boolean;
  readonly commands: readonly string[];
  readonly deadLetters: boolean;
  readonly audit: boolean;
  readonly workers: boolean;
}

/** Whether a notification requires no refetch. */
export function isEmptyNotification(notification: LiveNotification): boolean {
  return Object.values(notification).every((each) =>
    Array.isArray(each) ? each.length === 0 : each === false,
  );
}

function common(moved: readonly string[], watched: readonly string[] | undefined): string[] {
  if (!watched || moved.length === 0) return [];
  const set = new Set(watched);
  return moved.filter((name) => set.has(name));
}
