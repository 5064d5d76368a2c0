import {
  endedStateOf,
  isSuccess,
  withEnded,
  withSent,
} from "../../../operations/jobs/count-job.ts";
import type { ReplayJobRecord } from "../../../ports/replay-jobs.ts";
import { WITHOUT_CONSUMER } from "../dead-letters/read-send-status.ts";
import type { Sql } from "../sql.ts";
import { JUDGES } from "./judge-commands.ts";
import { holdBack, releaseNextItems } from "./pass-turns.ts";
import { reviewEnded } from "./review-items.ts";
import { updateItems } from "./update-items.ts";

/**
 * Lists the in-flight items whose commands have ended. If a command was deleted, its outcome is unknown and is recorded
 * as `lost`.
 */
const LIST_ENDED = `
  SELECT i.ordinal, i.command_id AS "commandId", i.lane, i.turn, coalesce(c.status, 'failed') AS status,
         coalesce(c.result ->> 'outcome', c.status, 'lost') AS outcome, ${WITHOUT_CONSUMER} AS "withoutConsumer",
         CASE WHEN c.result -> 'delivery' IS NOT NULL OR c.result ->> 'outcome' = 'duplicate' THEN (
           SELECT l.consumer FROM sagascope.dead_letter l
           WHERE l.id = i.letter_id AND (c.result -> 'delivery' IS NOT NULL OR l.sent_at IS NOT NULL)) END AS source
  FROM sagascope.replay_item i LEFT JOIN sagascope.operator_command c ON c.id = i.command_id
  WHERE i.job_no = $1 AND i.state = 'open' AND (c.id IS NULL OR c.status NOT IN ('waiting', 'running'))`;

const END_ITEMS = updateItems(
  "state = k.state, outcome = k.outcome, sent_at = CASE WHEN k.is_sent THEN clock_timestamp() END",
  "unnest($2::int[], $3::text[], $4::text[], $5::boolean[]) AS k (ordinal, state, outcome, is_sent)",
  "m.ordinal = k.ordinal",
);

interface EndedRow {
  readonly ordinal: number;
  readonly commandId: string;
  readonly lane: number;
  readonly turn: number;
  readonly status: string;
  readonly outcome: string;
  /** The name of the dead-letter source; set only for an imported message. */
  readonly source: string | null;
  readonly withoutConsumer: number;
}

/** Record which in-flight items have ended, and release or hold back the next items of their subjects. */
export async function endItems(
  sql: Sql,
  jobNo: number,
  job: ReplayJobRecord,
): Promise<{
  readonly job: ReplayJobRecord;
  readonly ended: number;
  readonly sources: readonly string[];
  /** Whether every in-flight item is an instance whose outcome has been unknown for several seconds. */
  readonly isWaiting?: boolean;
}> {
  const found =
    job.counts.open === 0
      ? []
      : await sql.query<EndedRow>("list finished items of job", LIST_ENDED, [jobNo]);
  const { ended: judged, isWaiting } = await withOutcomes(sql, job, found);
  const rows = await reviewEnded(sql, jobNo, job, judged);
  if (rows.length === 0)
    return { job, ended: 0, sources: [], isWaiting: isWaiting && found.length === job.counts.open };
  const ended = rows.map((row) => ({
    ...row,
    state: endedStateOf(job, row),
    isSent: job.kind === "replay" && row.source !== null && isSuccess(job, row),
  }));
  await sql.query("finish items of job", END_ITEMS, [
    jobNo,
    ended.map(({ ordinal }) => ordinal),
    ended.map(({ state }) => state),
    ended.map(({ outcome }) => outcome),
    ended.map(({ isSent }) => isSent),
  ]);
  const failed = ended.filter(({ state }) => state === "failed");
  const passing = job.dryRun ? ended : ended.filter(({ state }) => state !== "failed");
  await releaseNextItems(sql, jobNo, passing);
  const held = job.dryRun ? 0 : await holdBack(sql, jobNo, failed);
  const sources = ended.filter(({ isSent }) => isSent).map(({ source }) => source ?? "");
  const withoutConsumer = ended.filter((row) => row.isSent && row.withoutConsumer > 0).length;
  return {
    job: withSent(withEnded(job, ended, held), sources.length, withoutConsumer),
    ended: ended.length,
    sources,
  };
}

/**
 * Of the items whose command has ended, keep those that have an outcome. A resumed, restarted, retried or undone instance stays
 * in flight until then, like a replayed service call, so the canary, the failure limit and the concurrency limit all wait for it.
 */
async function withOutcomes(
  sql: Sql,
  { kind, dryRun }: ReplayJobRecord,
  items: readonly EndedRow[],
): Promise<{ readonly ended: readonly EndedRow[]; readonly isWaiting: boolean }> {
  const judge = dryRun ? undefined : JUDGES[kind];
  const started = items.filter(({ outcome }) => outcome === "processed");
  if (judge === undefined || started.length === 0) return { ended: items, isWaiting: false };
  const judged = await judge(
    sql,
    started.map(({ commandId }) => commandId),
  );
  const outcomes = new Map(judged.map(({ id, outcome }) => [id, outcome]));
  const ended = items.flatMap((item) => {
    const outcome = item.outcome === "processed" ? outcomes.get(item.commandId) : item.outcome;
    return outcome === undefined ? [] : [{ ...item, outcome }];
  });
  return { ended, isWaiting: ended.length === 0 && !judged.some(({ isRecent }) => isRecent) };
}
