import type { EffectRecord } from "./records.ts";

/** How many later calls are read. A retry or an undo is among the first. */
export const LATER_CALLS_MAX = 200;

type CallStatus = "waiting" | "pending" | "done" | "failed" | "dead" | "cancelled";

/** A call or action that its instance made after another call. */
export interface LaterCall extends Pick<EffectRecord, "ref" | "src" | "causeEventId"> {
  readonly status: CallStatus;
  /** Set only if both calls have the same service. */
  readonly call: Pick<EffectRecord["call"], "input" | "context" | "keyRevision"> | null;
}

/** What an instance has done since one of its calls, as of one moment, with the errors and crashes of that call. */
export interface LaterWork extends Pick<EffectRecord, "errors" | "deaths"> {
  /** The status of that call itself. */
  readonly status: CallStatus;
  /** Oldest first. */
  readonly calls: readonly LaterCall[];
  /** Whether one of the instance's timers is due within the time that the caller gave. */
  readonly hasTimer: boolean;
}
