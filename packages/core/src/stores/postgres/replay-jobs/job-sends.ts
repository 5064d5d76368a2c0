import type { SendStatus } from "../../../dead-letters/send-status.ts";
import type { JobState } from "../../../ports/replay-jobs.ts";
import { readSendJudge } from "../dead-letters/read-send-status.ts";
import type { Sql } from "../sql.ts";
import { UNCOUNTED } from "./count-failed-again.ts";
import { fromStoredOutcomes } from "./stored-outcomes.ts";

/**
 * Columns of `replay_job j` about the messages it sent. `hasUncounted` is true between the import of a message that
 * failed again and the job's next poll, which counts it.
 */
export const SEND_COLUMNS = `
  j.canary_wait_ms AS "canaryWaitMs", j.sent, j.failed_again AS "failedAgain", j.last_sent_at AS "lastSentAt",
  j.sent_sources AS "sentSources",
  j.sent > 0 AND EXISTS (SELECT FROM sagascope.dead_letter WHERE ${UNCOUNTED} AND sent_job_id = j.id) AS "hasUncounted"`;

/** The status of the imported messages that a job sent. */
export interface JobSends {
  readonly canaryWaitMs?: number;
  /**
   * How many of the `succeeded` items are imported messages. For these, success means only that the broker confirmed
   * the send.
   */
  readonly sent?: number;
  /** How many sent messages failed again and were imported again. */
  readonly failedAgain?: number;
  /** How many messages were sent to a destination that had no consumer at that moment; absent if there are none. */
  readonly withoutConsumer?: number;
  /** The status of the sent messages that have not failed again. */
  readonly replay?: SendStatus;
  /**
   * Set while the job waits to see whether its canary or last messages fail again: the earliest time at which that wait
   * ends.
   */
  readonly waitsUntil?: Date;
}

/** A row with {@link SEND_COLUMNS}. */
export interface SendRow extends Required<Pick<JobSends, "canaryWaitMs" | "sent" | "failedAgain">> {
  readonly project: string;
  readonly state: JobState;
  readonly dryRun: boolean;
  readonly canaryPassed: boolean;
  readonly open: number;
  readonly canary: number;
  readonly handedOut: number;
  readonly lastSentAt: Date | null;
  readonly sentSources: readonly string[] | null;
  readonly hasUncounted: boolean;
  readonly outcomes: Readonly<Record<string, number>>;
}

/** Read jobs, and add the status of the imported messages that each job sent. */
export async function readWithSends<Job>(
  sql: Sql,
  read: () => Promise<readonly (Job & SendRow)[]>,
): Promise<readonly (Job & JobSends)[]> {
  const first = await read();
  // The jobs are read again after the state of the dead-letter sources, so that the counts include everything that the
  // sources had imported by then.
  const judge = first.some(({ sent, dryRun }) => sent > 0 && !dryRun)
    ? await readSendJudge(sql)
    : undefined;
  return (judge === undefined ? first : await read()).map((row) => {
    const { lastSentAt: sentAt, sentSources, hasUncounted, ...rest } = row;
    const { outcomes, withoutConsumer } = fromStoredOutcomes(row.outcomes);
    const job = {
      ...(rest as Job & JobSends),
      outcomes,
      ...(withoutConsumer > 0 && { withoutConsumer }),
    };
    if (judge === undefined || sentAt === null || row.dryRun) return job;
    const { project, state, canaryWaitMs: waitMs } = row;
    const send = {
      project,
      sentAt,
      sources: sentSources ?? [],
      hasFailedAgain: false,
      withoutConsumer,
      messages: row.sent,
    };
    const replay = judge({ ...send, waitMs: hasUncounted ? Number.POSITIVE_INFINITY : waitMs });
    const isCanaryWaiting =
      state === "running" && !row.canaryPassed && row.open === 0 && row.handedOut >= row.canary;
    const isEndWaiting =
      state === "done" && row.failedAgain < row.sent && (hasUncounted || replay.watchedMs < waitMs);
    const isWaiting = waitMs > 0 && (isCanaryWaiting || isEndWaiting);
    return {
      ...job,
      replay,
      ...(isWaiting && { waitsUntil: new Date(sentAt.getTime() + waitMs) }),
    };
  });
}
