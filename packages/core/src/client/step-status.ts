/** The statuses of a step in `client.watch`. `docs/how-to/show-live-progress.md` explains each. */
export const STEP_STATUSES = [
  "not_started",
  "running",
  "waiting",
  "pending",
  "retrying",
  "paused",
  "succeeded",
  "skipped",
  "failed",
  "stopped",
  "compensating",
  "compensated",
  "compensation_failed",
] as const;

/** How far a step of a saga, or its compensation, has come. */
export type StepStatus = (typeof STEP_STATUSES)[number];
