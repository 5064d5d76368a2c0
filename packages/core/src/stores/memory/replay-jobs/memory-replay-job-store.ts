import { burstMsOf } from "../../../operations/jobs/decide-job.ts";
import { jobAudit } from "../../../operations/jobs/job-request.ts";
import { PAUSED_REVIEW_MS } from "../../../operations/jobs/review-items.ts";
import type {
  JobAdvance,
  JobDecision,
  ReplayJobRecord,
  ReplayJobStore,
} from "../../../ports/replay-jobs.ts";
import { appendAudit } from "../audit/append-audit.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { MemoryWorker } from "../memory-worker.ts";
import type { JobRow } from "../rows.ts";
import { handOut } from "./dispatch-items.ts";
import { endItems } from "./end-items.ts";
import { findExhausted } from "./review-items.ts";

/** {@link ReplayJobStore} in process memory. */
export function memoryReplayJobStore(
  db: MemoryDatabase,
  { project }: MemoryWorker,
): ReplayJobStore {
  return {
    advanceJob: async (exceptIds, decide) =>
      db.transaction(() => {
        const [job] = db.jobs
          .rows()
          .filter((row) => row.project === project && !exceptIds.includes(row.id))
          .filter((row) => isDue(row, db.nowMs()))
          .sort((first, second) => first.lookedAtMs - second.lookedAtMs);
        return job === undefined ? undefined : advance(db, job, decide);
      }),
  };
}

function isDue({ state, counts, dryRun, lookedAtMs }: JobRow, nowMs: number): boolean {
  if (state === "running" || counts.open > 0) return true;
  return state === "paused" && !dryRun && nowMs - lookedAtMs > PAUSED_REVIEW_MS;
}

function advance(
  db: MemoryDatabase,
  row: JobRow,
  decide: (job: ReplayJobRecord) => JobDecision,
): JobAdvance {
  const before: ReplayJobRecord = { ...row, unusedRateMs: db.nowMs() - row.rateAtMs };
  const seen = endItems(db, before);
  const exhausted = findExhausted(db, seen.job);
  const decision = decide(exhausted ? { ...exhausted, state: "done" } : seen.job);
  const given = handOut(db, exhausted ?? seen.job, decision.handOut);
  const { unusedRateMs: _unused, ...job } = given.job;
  const { state, why = row.why, canaryPassed } = decision;
  db.jobs.put(row.id, {
    ...row,
    ...job,
    state,
    ...(why === undefined ? {} : { why }),
    canaryPassed,
    lookedAtMs: db.nowMs(),
    rateAtMs: rateAtMs(db.nowMs(), row, given.handedOut),
  });
  if (state !== row.state && !row.dryRun) {
    const detail = { ...job.counts, outcomes: job.outcomes, ...(why === undefined ? {} : { why }) };
    appendAudit(db, [jobAudit(row, { actor: "sagascope", outcome: state }, detail)]);
  }
  if (given.handedOut > 0) db.wake(row.project);
  return { id: row.id, ended: seen.ended, handedOut: given.handedOut, state };
}

function rateAtMs(nowMs: number, row: JobRow, handedOut: number): number {
  if (row.ratePerSecond === undefined) return row.rateAtMs;
  const from = Math.max(row.rateAtMs, nowMs - burstMsOf(row.ratePerSecond));
  return from + (handedOut * 1_000) / row.ratePerSecond;
}
