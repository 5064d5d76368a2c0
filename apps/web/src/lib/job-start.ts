/** To start a job with more items than this, the user must confirm by typing the item count. */
export const TYPED_ABOVE = 100;
/** A dry run must cover this many items, or all if there are fewer, before the job can start. */
export const DRY_RUN_ITEMS_MIN = 1_000;

interface Numbers {
  readonly canary: number;
  readonly canaryWaitMs?: number;
  readonly ratePerSecond?: number;
  readonly pauseShare: number;
}

/** Parse the pacing fields of the job form. Returns undefined if any is invalid. The server enforces the limits. */
export function parseJobPacing(pace: {
  readonly canary: string;
  readonly rate: string;
  readonly pauseAt: string;
  /** How long to wait after the canary, in seconds. */
  readonly canaryWait?: string;
}): Numbers | undefined {
  const canary = Number(pace.canary);
  const rate = pace.rate.trim() === "" ? undefined : Number(pace.rate);
  const pauseAt = Number(pace.pauseAt);
  const isWhole = pace.canary.trim() !== "" && Number.isInteger(canary) && canary >= 0;
  const isRate = rate === undefined || (Number.isFinite(rate) && rate > 0);
  const isShare = pace.pauseAt.trim() !== "" && pauseAt >= 0 && pauseAt <= 100;
  const wait =
    pace.canaryWait === undefined ? undefined : Number(pace.canaryWait.trim() || Number.NaN);
  const isWait = wait === undefined || (Number.isFinite(wait) && wait >= 0);
  if (!isWhole || !isRate || !isShare || !isWait) return undefined;
  return {
    canary,
    pauseShare: pauseAt / 100,
    ...(wait === undefined ? {} : { canaryWaitMs: Math.round(wait * 1_000) }),
    ...(rate === undefined ? {} : { ratePerSecond: rate }),
  };
}

/** The number of a job's items that have finished, with any outcome. */
export function countFinishedItems(
  job: Readonly<Record<"letters" | "open" | "waiting", number>>,
): number {
  return job.letters - job.open - job.waiting;
}
