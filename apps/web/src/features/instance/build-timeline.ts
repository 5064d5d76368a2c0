import {
  awaitsCancellation,
  type Call,
  type CallState,
  callStateOf,
  type Instance,
  type Moment,
  type Step,
} from "./instance.ts";

export type TimelineEntry =
  | { readonly kind: "note"; readonly at: Date; readonly note: Instance["notes"][number] }
  | {
      readonly kind: "step";
      readonly at: Date;
      readonly step: Step;
      readonly failed: boolean;
      /** Time since the previous step; undefined for the first loaded step. */
      readonly afterMs: number | undefined;
    }
  | {
      readonly kind: "call";
      readonly at: Date;
      readonly call: Call;
      readonly state: CallState;
      readonly attempt: number;
      readonly error: string | undefined;
      /** The attempt's duration, if known. */
      readonly tookMs: number | undefined;
    };

/** A transition that may happen next. */
export interface NextEntry {
  readonly id: string;
  readonly event: string;
  readonly to: readonly string[];
  readonly guard: string | undefined;
  /** The due time, if the transition is a timer. */
  readonly dueAt: Date | undefined;
}

/**
 * Steps, service call attempts and notes in chronological order. If older steps exist but are not loaded, calls from before
 * the first loaded step are omitted, because they would appear to have caused that step.
 */
export function buildTimeline(
  { steps, instance }: Moment,
  now: Date,
  moreSteps = false,
): TimelineEntry[] {
  const from = moreSteps ? (steps[0]?.revision ?? 0) : 0;
  const entries = [
    ...steps.map((step, at) => stepEntry(step, steps[at - 1])),
    ...instance.calls
      .filter(({ revision }) => revision >= from)
      .flatMap((call) => callEntries(call, now)),
    ...instance.notes.map((note) => ({ kind: "note" as const, at: note.at, note })),
  ];
  return entries.sort(
    (one, other) => one.at.getTime() - other.at.getTime() || rank(one) - rank(other),
  );
}

/** Tie-breaker for equal timestamps: a call's result causes the step, and the step starts the next call. */
function rank(entry: TimelineEntry): number {
  if (entry.kind === "step") return 1;
  if (entry.kind === "note") return 3;
  return ["running", "waiting", "accepted"].includes(entry.state) ? 2 : 0;
}

function stepEntry(step: Step, before: Step | undefined): TimelineEntry {
  const failed =
    step.event.startsWith("error.platform.") ||
    step.transitions.some(({ event }) => event.startsWith("error.platform."));
  const afterMs = before && step.at.getTime() - before.at.getTime();
  return { kind: "step", at: step.at, step, failed, afterMs };
}

/** One entry per failed attempt, then one for the call's current or final state. */
function callEntries(call: Call, now: Date): TimelineEntry[] {
  const state = callStateOf(call, now);
  const failures = call.errors.map((error, index) => ({
    kind: "call" as const,
    at: error.at ?? call.finishedAt ?? call.createdAt,
    call,
    state: "failed" as const,
    attempt: error.attempt || index + 1,
    error: `${error.message || error.name}${error.code === undefined ? "" : ` [${error.code}]`}`,
    tookMs: undefined,
  }));
  if (state === "failed" || state === "dead") return failures;
  if (state === "cancelled" && failures.length > 0) return failures;
  const startedAt = call.startedAt ?? call.createdAt;
  return [
    ...failures,
    {
      kind: "call",
      at: call.finishedAt ?? startedAt,
      call,
      state,
      attempt: call.attempts,
      error: undefined,
      tookMs: call.finishedAt ? call.finishedAt.getTime() - startedAt.getTime() : undefined,
    },
  ];
}

/** The transitions that the chart allows next, with the due times of their timers. */
export function buildNext({ reachability, instance, isLive }: Moment): NextEntry[] {
  if (!isLive || instance.status !== "active" || awaitsCancellation(instance)) return [];
  return reachability.possibleNext.map(({ id, event, to, guard, kind, from }) => ({
    id,
    event,
    to,
    guard,
    dueAt:
      kind === "after"
        ? instance.timers.find((timer) => timer.label === event && timer.state === from)?.dueAt
        : undefined,
  }));
}
