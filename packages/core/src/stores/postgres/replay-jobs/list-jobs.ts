import type { SendStatus } from "../../../dead-letters/send-status.ts";
import type { JsonObject } from "../../../kernel/json.ts";
import type { JobKind, JobState } from "../../../ports/replay-jobs.ts";
import { maskTexts } from "../dead-letters/mask-texts.ts";
import {
  COVERING_REPLAY_FAILED,
  readSendJudge,
  WITHOUT_CONSUMER,
} from "../dead-letters/read-send-status.ts";
import type { Sql } from "../sql.ts";
import { type JobSends, readWithSends, SEND_COLUMNS, type SendRow } from "./job-sends.ts";
import { type DryRunSummary, summarizeDryRun } from "./summarize-dry-run.ts";

const VIEW_COLUMNS = `
  j.id, j.project, j.kind, j.state, j.why, j.dry_run AS "dryRun", j.force, j.include_old_keys AS "includeOldKeys", j.reason, j.actor, j.approved_by AS "approvedBy", j.canary,
  j.canary_passed AS "canaryPassed", j.rate AS "ratePerSecond", j.parallel, j.pause_share AS "pauseShare", j.letters,
  j.open, j.succeeded, j.failed, j.held, j.skipped,
  j.letters - j.open - j.succeeded - j.failed - j.held - j.skipped AS waiting, j.outcomes,
  j.handed_out AS "handedOut", j.created_at AS "createdAt", j.finished_at AS "finishedAt", s.id AS "selectionId", s.hash, s.filter,
  s.cut_off_at AS "cutOffAt", s.subjects, s.left_out AS "leftOut", s.machine_id AS "machineId", s.action,
  j.resumed_at AS "resumedAt", ${SEND_COLUMNS}`;
const FROM =
  "FROM sagascope.replay_job j JOIN sagascope.letter_selection s ON s.no = j.selection_no";

/** `$2` is the id of the job after which the page starts. */
const LIST_JOBS = `
  SELECT ${VIEW_COLUMNS} ${FROM}
  WHERE ($2::text IS NULL OR (j.created_at, j.id) < (SELECT created_at, id FROM sagascope.replay_job WHERE id = $2))
    AND ($3::text IS NULL OR s.id = $3)
    AND ($4::text IS NULL OR NOT j.dry_run) AND ($4::text IS DISTINCT FROM 'unfinished' OR j.state IN ('running', 'paused'))
  ORDER BY j.created_at DESC, j.id DESC LIMIT $1`;
const FIND_JOB = `SELECT ${VIEW_COLUMNS} ${FROM} WHERE j.id = $1`;

const WITH_SENDS = `SELECT project, canary_wait_ms AS "waitMs" FROM sagascope.replay_job WHERE id = $1 AND sent > 0 AND NOT dry_run`;

const MACHINE_OF_JOB = `SELECT s.machine_id ${FROM} WHERE j.id = $1`;
const WHY_OF_INSTANCE = `
  CASE WHEN i.subject IS NULL THEN NULL
       WHEN i.state = 'skipped' AND i.outcome = 'ignored' THEN coalesce(c.result -> 'warnings' ->> 0, 'no attempt was made')
       WHEN i.outcome = 'old_key' THEN NULL
       WHEN i.state = 'skipped' THEN 'the instance changed or was deleted after it was selected'
       WHEN i.outcome = 'ignored' THEN c.result -> 'warnings' ->> 0
       WHEN i.outcome IN ('failed_again', 'became_unknown') THEN (
         SELECT 'latest failure, at ' || f.step || ': ' || f.error FROM sagascope.saga_failure f
         WHERE f.subject = i.subject AND f.machine_id = c.target ->> 'machineId')
       WHEN i.outcome IN ('dead_lettered', 'compensation_failed') THEN (
         SELECT d.errors -> -1 ->> 'message' FROM sagascope.dead_letter d
         WHERE d.subject = i.subject AND d.machine_id = c.target ->> 'machineId' AND d.last_seen_at >= c.requested_at
         ORDER BY d.last_seen_at LIMIT 1) END`;

/** For a successful item: its compensation details and all warnings. */
const NOTES = `
  SELECT string_agg(k ->> 'detail', '; ') FROM json_array_elements(c.result -> 'checks') k
  WHERE i.state = 'succeeded' AND (k ->> 'name' = 'Compensation' OR k ->> 'ok' = 'false')`;

/**
 * Whether an item's message has failed again. True even before the job has counted the failure, and also for a
 * duplicate item whose message was sent by another item.
 */
const HAS_FAILED_AGAIN = `(i.failed_again_at IS NOT NULL OR i.sent_at IS NOT NULL AND NOT c.dry_run
  AND (l.sent_command_id = i.command_id OR i.outcome = 'duplicate')
  AND (l.occurrences > l.sent_occurrence OR ${COVERING_REPLAY_FAILED})) IS TRUE`;

/**
 * Lists a job's items in the order of the selection. An item's failure comes from its command's report or, for a
 * retried service call, from the dead letter's next occurrence.
 */
const itemsText = (condition: string) => `
  SELECT i.ordinal, coalesce(i.letter_id, '') AS "letterId", coalesce(l.subject, i.subject) AS subject, l.consumer,
         coalesce(l.machine_id, CASE WHEN i.subject IS NOT NULL THEN (${MACHINE_OF_JOB}) END) AS "machineId",
         l.event_type AS "eventType", l.cause_title AS "causeTitle", i.state, i.outcome, i.command_id AS "commandId",
         l.reason, l.source, (${NOTES}) AS notes, i.sent_at AS "sentAt",
         ${HAS_FAILED_AGAIN} AS "hasFailedAgain", ${WITHOUT_CONSUMER} AS "withoutConsumer",
         CASE WHEN coalesce(i.outcome, '') NOT IN ('repaired_elsewhere', 'resolved_without_replay') THEN coalesce(c.result -> 'error' ->> 'message',
           CASE WHEN i.outcome IS DISTINCT FROM 'dead_lettered' THEN c.result -> 'refusals' ->> 0 END, ${WHY_OF_INSTANCE}, (
           SELECT o.errors -> -1 ->> 'message' FROM sagascope.dead_letter_occurrence o
           WHERE (i.outcome = 'dead_lettered' OR ${HAS_FAILED_AGAIN}) AND o.letter_id = i.letter_id AND o.at >= c.requested_at
           ORDER BY o.number LIMIT 1)) END AS why
  FROM sagascope.replay_item i
  LEFT JOIN sagascope.dead_letter l ON l.id = i.letter_id
  LEFT JOIN sagascope.operator_command c ON c.id = i.command_id
  WHERE i.job_no = (SELECT no FROM sagascope.replay_job WHERE id = $1) AND i.ordinal > $2 AND ${condition}
  ORDER BY i.ordinal LIMIT $3`;

/** Each condition matches the predicate of one of the table's partial indexes. */
const ITEM_CONDITIONS = {
  all: "true",
  notThrough: "(i.state IN ('failed', 'held', 'skipped') OR i.failed_again_at IS NOT NULL)",
  succeeded: "i.state = 'succeeded'",
  failed: "i.state IN ('failed', 'held', 'skipped') AND i.state = 'failed'",
  failedAgain: "i.failed_again_at IS NOT NULL",
  held: "i.state IN ('failed', 'held', 'skipped') AND i.state = 'held'",
  skipped: "i.state IN ('failed', 'held', 'skipped') AND i.state = 'skipped'",
  open: "i.state = 'open'",
  waiting: "i.state IN ('ready', 'blocked')",
} as const;

/** Which items of a job to list; `notThrough` means failed, failed again, held back or skipped. */
export type JobItemFilter = keyof typeof ITEM_CONDITIONS;
export const JOB_ITEM_FILTERS = Object.keys(ITEM_CONDITIONS) as readonly JobItemFilter[];

/** A bulk job for display. */
export interface ReplayJobView extends JobSends {
  readonly id: string;
  readonly project: string;
  readonly kind: JobKind;
  readonly state: JobState;
  readonly why: string | null;
  readonly dryRun: boolean;
  readonly force: boolean;
  readonly includeOldKeys?: boolean;
  readonly reason: string | null;
  readonly actor: string;
  /** The person who approved the job, if approval was required. */
  readonly approvedBy?: string | null;
  readonly canary: number;
  readonly canaryPassed: boolean;
  readonly ratePerSecond: number | null;
  readonly parallel: number;
  readonly pauseShare: number;
  readonly letters: number;
  readonly open: number;
  readonly succeeded: number;
  readonly failed: number;
  readonly held: number;
  readonly skipped: number;
  readonly waiting: number;
  readonly handedOut: number;
  readonly outcomes: Readonly<Record<string, number>>;
  readonly createdAt: Date;
  readonly resumedAt: Date | null;
  readonly finishedAt: Date | null;
  readonly selectionId: string;
  readonly hash: string;
  readonly filter: JsonObject;
  readonly cutOffAt: Date;
  readonly subjects: number;
  readonly leftOut: Readonly<Record<string, number>>;
  /** For a job on instances, where `letters` counts instances: their machine and the masked action. For dead letters, `action` is a `LetterAction`. */
  readonly machineId?: string | null;
  readonly action?: JsonObject | null;
  /** Set only by `findReplayJob`, for a dry run that is no longer running. */
  readonly summary?: DryRunSummary;
}

/** One dead letter or instance of a job. */
export interface ReplayItemView {
  readonly ordinal: number;
  /** The dead letter's id; empty if the item is an instance. */
  readonly letterId: string;
  /** This field and the following ones that describe the dead letter are null once the dead letter is deleted. */
  readonly subject: string | null;
  readonly consumer: string | null;
  readonly machineId: string | null;
  readonly eventType: string | null;
  readonly causeTitle: string | null;
  readonly state: string;
  readonly outcome: string | null;
  readonly commandId: string | null;
  /** Why the item was refused or failed. */
  readonly why: string | null;
  /** The dead letter's reason. */
  readonly reason?: string | null;
  /** What produced the dead letter; `external` for an imported message, whose `consumer` is its source. */
  readonly source?: string | null;
  /** For a successful item: its compensation details and warnings. */
  readonly notes?: string | null;
  /** For an imported message: when it was sent or, in a dry run, checked. */
  readonly sentAt?: Date | null;
  /**
   * The status of an imported message that was sent. The item's `state` stays `succeeded` even if the message fails
   * again.
   */
  readonly replay?: SendStatus;
}

/** Bulk jobs, newest first, optionally after a given job or for one selection. */
export async function listReplayJobs(
  sql: Sql,
  page: {
    readonly limit: number;
    readonly afterId?: string;
    readonly selectionId?: string;
    /** Both values leave out dry runs. */
    readonly only?: "real" | "unfinished";
  },
): Promise<readonly ReplayJobView[]> {
  const { limit, afterId = null, selectionId = null, only = null } = page;
  const jobs = await readWithSends<ReplayJobView>(sql, () =>
    sql.query<ReplayJobView & SendRow>("list replay jobs", LIST_JOBS, [
      limit,
      afterId,
      selectionId,
      only,
    ]),
  );
  return maskTexts(sql, jobs, "reason");
}

/** A job by id, if it exists. */
export async function findReplayJob(sql: Sql, id: string): Promise<ReplayJobView | undefined> {
  const jobs = await readWithSends<ReplayJobView>(sql, () =>
    sql.query<ReplayJobView & SendRow>("find replay job", FIND_JOB, [id]),
  );
  const [row] = await maskTexts(sql, jobs, "reason");
  if (!row?.dryRun || row.state === "running") return row;
  return { ...row, summary: await summarizeDryRun(sql, id) };
}

/** A job's items after a given ordinal; by default those that did not succeed. */
export async function listReplayItems(
  sql: Sql,
  page: {
    readonly jobId: string;
    readonly afterOrdinal?: number;
    readonly which?: JobItemFilter;
    readonly limit: number;
  },
): Promise<readonly ReplayItemView[]> {
  const { jobId, afterOrdinal = 0, which = "notThrough", limit } = page;
  const text = itemsText(ITEM_CONDITIONS[which]);
  const [job] = await sql.query<{ project: string; waitMs: number }>(
    "find job with sends",
    WITH_SENDS,
    [jobId],
  );
  const judge = job && (await readSendJudge(sql));
  type Row = ReplayItemView & {
    readonly hasFailedAgain: boolean;
    readonly withoutConsumer: number;
  };
  const rows = await sql.query<Row>("list dead letters of job", text, [jobId, afterOrdinal, limit]);
  const items = rows.map(({ hasFailedAgain, withoutConsumer, ...item }): ReplayItemView => {
    const { sentAt, consumer } = item;
    if (!job || !judge || !sentAt) return item;
    const sources = consumer === null ? [] : [consumer];
    return { ...item, replay: judge({ ...job, sentAt, hasFailedAgain, withoutConsumer, sources }) };
  });
  return maskTexts(sql, items, "causeTitle", "why", "notes");
}
