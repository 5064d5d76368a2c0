import { z } from "zod";

const payloadSchema = z.object({
  i: z.array(z.string()).optional(),
  d: z.number().optional(),
  a: z.number().optional(),
  c: z.array(z.string()).optional(),
  w: z.number().optional(),
  e: z.array(z.string()).optional(),
  more: z.number().optional(),
});

/** A change notification. It names the data to refetch and never carries the data itself. */
export interface Change {
  /** `<machine>/<subject>` of the instances that changed. */
  readonly instances: readonly string[];
  /** `<machine>/<subject>` of watched instances whose pages are out of date; see `InstanceWatch`. */
  readonly instancePages: readonly string[];
  /** Correlation ids that have a new envelope. */
  readonly correlations: readonly string[];
  /** Operator commands that changed. */
  readonly commands: readonly string[];
  readonly deadLetters: boolean;
  readonly audit: boolean;
  readonly workers: boolean;
  /** Whether the lists above are incomplete, so that anything may have changed. */
  readonly everything: boolean;
  /**
   * Whether this is a periodic refetch with no known change. Refetches are needed because notifications can be lost.
   */
  readonly again: boolean;
}

export const NO_CHANGE: Change = {
  instances: [],
  instancePages: [],
  correlations: [],
  commands: [],
  deadLetters: false,
  audit: false,
  workers: false,
  everything: false,
  again: false,
};

/**
 * The change that triggers the periodic refetch. All browsers get it at the same time, so that they share cached reads.
 */
export const AGAIN: Change = { ...NO_CHANGE, again: true };

/** Sent after a gap in notifications, when anything may have changed. */
export const EVERYTHING: Change = { ...NO_CHANGE, everything: true };

/** Parse a notification's payload. An invalid payload counts as `EVERYTHING`. */
export function parseChange(payload: string | undefined): Change {
  const parsed = payloadSchema.safeParse(parseJson(payload));
  if (!parsed.success) return EVERYTHING;
  const { i = [], e = [], c = [], d, a, w, more } = parsed.data;
  return {
    instances: i,
    instancePages: [],
    correlations: e,
    commands: c,
    deadLetters: d === 1,
    audit: a === 1,
    workers: w === 1,
    everything: more === 1,
    again: false,
  };
}

export function mergeChanges(one: Change, other: Change): Change {
  return {
    instances: union(one.instances, other.instances),
    instancePages: union(one.instancePages, other.instancePages),
    correlations: union(one.correlations, other.correlations),
    commands: union(one.commands, other.commands),
    deadLetters: one.deadLetters || other.deadLetters,
    audit: one.audit || other.audit,
    workers: one.workers || other.workers,
    everything: one.everything || other.everything,
    again: one.again || other.again,
  };
}

function union(one: readonly string[], other: readonly string[]): readonly string[] {
  if (other.length === 0) return one;
  if (one.length === 0) return other;
  return [...new Set([...one, ...other])];
}

function parseJson(payload: string | undefined): unknown {
  try {
    return JSON.parse(payload ?? "");
  } catch {
    return undefined;
  }
}
