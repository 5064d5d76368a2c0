/** Labels for a replay's outcome, in a dry run and in a real run. */
export const REPLAY_OUTCOMES = {
  processed: { dry: "would be processed", real: "processed" },
  retrying: { dry: "would call a service again", real: "service called" },
  requested: { dry: "would request a compensation", real: "compensation requested" },
  duplicate: { dry: "would change nothing", real: "changed nothing" },
  ignored: { dry: "would be ignored", real: "ignored" },
  dead_lettered: { dry: "would fail again", real: "failed again" },
  refused: { dry: "would be refused", real: "refused" },
} as const satisfies Readonly<Record<string, { readonly dry: string; readonly real: string }>>;

/** The number of a job's items that have finished, with any outcome. */
export function countFinishedItems(job: {
  readonly letters: number;
  readonly open: number;
  readonly waiting: number;
}): number {
  return job.letters - job.open - job.waiting;
}
