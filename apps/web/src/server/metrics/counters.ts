import type { WorkCounted } from "@sagascope/core/postgres";

/** A Prometheus counter and the engine counts that feed it, each with its labels. */
export interface CounterSpec {
  readonly name: string;
  readonly help: string;
  readonly counts: readonly (readonly [WorkCounted, Readonly<Record<string, string>>])[];
}

/** Monotonic counters, per machine. */
export const COUNTERS: readonly CounterSpec[] = [
  {
    name: "sagascope_instances_started_total",
    help: "Instances started",
    counts: [["started", {}]],
  },
  {
    name: "sagascope_instances_ended_total",
    help: "Finished instances, by outcome; sagascope_instances says whether the effects of aborted ones were undone",
    // The phase `compensated` is labelled `aborted`. An effect may later turn out to remain, and a counter cannot be
    // corrected, so the label must not claim that effects were undone.
    counts: [
      ["completed", { outcome: "completed" }],
      ["compensated", { outcome: "aborted" }],
      ["failed", { outcome: "failed" }],
      ["cancelled", { outcome: "cancelled" }],
    ],
  },
  {
    name: "sagascope_instances_undone_total",
    help: "Completed sagas whose undo has begun; they do not count as finished a second time",
    counts: [["undone", {}]],
  },
  {
    name: "sagascope_instances_retried_total",
    help: "Completed instances in which a step was retried",
    counts: [["retriedRuns", {}]],
  },
  { name: "sagascope_steps_total", help: "Transitions committed", counts: [["steps", {}]] },
  {
    name: "sagascope_published_total",
    help: "Envelopes that machines published",
    counts: [["published", {}]],
  },
  {
    name: "sagascope_deliveries_ended_total",
    help: "Finished deliveries, with any outcome",
    counts: [["consumed", {}]],
  },
  {
    name: "sagascope_deliveries_retried_total",
    help: "Deliveries rescheduled for a retry",
    counts: [["retried", {}]],
  },
  {
    name: "sagascope_dead_letters_total",
    help: "Dead letters written, including repeat failures",
    counts: [["deadLettered", {}]],
  },
  { name: "sagascope_calls_total", help: "Service calls requested", counts: [["calls", {}]] },
  {
    name: "sagascope_calls_retried_total",
    help: "Failed service call attempts that were retried",
    counts: [["callsRetried", {}]],
  },
  {
    name: "sagascope_calls_failed_total",
    help: "Service calls that ended with an error",
    counts: [["callsFailed", {}]],
  },
];
