/** Labels for a replay's outcome, in a dry run and in a real run. */
export const REPLAY_OUTCOMES = {
  processed: { dry: "would be processed", real: "processed" },
  retrying: { dry: "would call a service again", real: "service called" },
  requested: { dry: "would request a compensation", real: "compensation requested" },
  pending: { dry: "would be pending", real: "pending at its provider" },
  duplicate: { dry: "would change nothing", real: "changed nothing" },
  ignored: { dry: "would be ignored", real: "ignored" },
  dead_lettered: { dry: "would fail again", real: "failed again" },
  refused: { dry: "would be refused", real: "refused" },
  old_key: { dry: "would be left out for an old key", real: "left out for an old key" },
} as const satisfies Readonly<Record<string, { readonly dry: string; readonly real: string }>>;

/** Labels for what a lookup found. */
export const LOOKUP_OUTCOMES: Readonly<Record<string, string>> = {
  found_applied: "took effect",
  found_refused: "had no effect",
  found_pending: "not settled yet",
  found_nothing: "not found",
};

/** The number of a job's items that have finished, with any outcome. */
export function countFinishedItems(job: {
  readonly letters: number;
  readonly open: number;
  readonly waiting: number;
}): number {
  return job.letters - job.open - job.waiting;
}
