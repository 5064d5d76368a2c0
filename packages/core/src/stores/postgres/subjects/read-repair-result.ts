import { isLookupOutcome } from "../../../dead-letters/lookups.ts";
import { shownCausesOf } from "../../../operations/diagnosis/late-events.ts";
import type { Position } from "../../../operations/diagnosis/place.ts";
import {
  isCancellation,
  judgeReply,
  type RepairResult,
  type RequestedLetter,
  scopeOf,
} from "../../../operations/diagnosis/repair-result.ts";
import { lastErrorText } from "../../../operations/diagnosis/saga-facts.ts";
import { isSuccess } from "../../../operations/jobs/count-job.ts";
import type { EffectCall } from "../../../ports/step-commit.ts";
import type { CommandView } from "../operations/find-command.ts";
import { readDisplayRedaction } from "../projects/read-redaction.ts";
import { JUDGES } from "../replay-jobs/judge-commands.ts";
import type { Sql } from "../sql.ts";
import { diagnoseSubject } from "./diagnose-subject.ts";
import { judgeRepairs } from "./judge-repairs.ts";

const READ_LETTER = `
  SELECT CASE WHEN l.resolved_at IS NOT NULL THEN l.resolution END AS resolution, l.errors, l.machine_id AS "machineId",
         (SELECT count(*)::int FROM sagascope.dead_letter_occurrence o, sagascope.operator_command c
          WHERE o.letter_id = l.id AND c.id = $2 AND o.at > c.finished_at) AS "occurrencesSince"
  FROM sagascope.dead_letter l WHERE l.id = $1`;

/** The compensation that replay `$2` called, and the occurrences that dead letter `$1` had when it ended. */
const READ_COMPENSATION = `
  SELECT sagascope.whole(e.call) AS call,
         (SELECT max(o.number) FROM sagascope.dead_letter_occurrence o WHERE o.letter_id = l.id AND o.at <= e.finished_at) AS occurrences
  FROM sagascope.dead_letter l
  JOIN sagascope.effect e ON e.machine_id = l.consumer AND e.subject = l.subject AND e.command_id = $2
  WHERE l.id = $1 AND l.reason = 'unknown_outcome' AND (l.resolved_at IS NULL OR l.resolved_at > e.finished_at)`;

const LEFT_OPEN =
  "the compensation ran, but left the dead letter open, because the step may have taken effect after it: check whether the step is still in effect";

interface CompensationRow {
  readonly call: Pick<EffectCall, "replays"> | null;
  readonly occurrences: number | null;
}

interface LetterRow {
  readonly resolution: string | null;
  readonly errors: unknown;
  readonly machineId: string | null;
  readonly occurrencesSince: number;
}

/**
 * How the work of an operator's command has ended, in the whole family. Undefined for a dry run, for a lookup, whose
 * report says what it found, and for an imported message that was sent, because only its consumer knows whether that worked.
 */
export async function readRepairResult(
  sql: Sql,
  command: CommandView,
): Promise<RepairResult | undefined> {
  const { id, kind, status, target, dryRun, result: report } = command;
  if (dryRun) return undefined;
  if (status === "waiting" || status === "running") return { status: "running" };
  if (report === null) return { status: "failed" };
  if (isLookupOutcome(report.outcome)) return undefined;
  const instance = scopeOf(target, report)?.target;
  if (!isSuccess(command, { status, outcome: report.outcome })) {
    const error = report.error?.message ?? (await readLetter(sql, command))?.error;
    if (report.refusals.length > 0) return { status: "failed", detail: report.refusals.join("; ") };
    const found = await explain(sql, instance);
    return { status: "failed", error: error ?? found.error, detail: found.detail };
  }
  if ("delivery" in report && report.delivery !== undefined) return undefined;
  if (report.outcome === "pending") return undefined;
  if (report.outcome === "requested") return judgeReply(await readLetter(sql, command));
  if (await hasLeftLetterOpen(sql, command))
    return { status: "failed", detail: LEFT_OPEN, isLeftOpen: true };
  if (kind === "restart" || kind === "retry") {
    const [{ outcome } = { outcome: "lost" }] = (await JUDGES[kind]?.(sql, [id])) ?? [];
    if (outcome === undefined) return { status: "running" };
    if (outcome === "ignored" || isSuccess(command, { status, outcome }))
      return { status: "succeeded" };
    const { error, detail } = await explain(sql, instance);
    return { status: "failed", error, detail };
  }
  const [judged] = await judgeRepairs(sql, [id]);
  if (judged === undefined || judged.status === "succeeded") return { status: "succeeded" };
  if (judged.detail !== undefined) {
    const { detail, isDeferred } = judged;
    return { status: judged.status, detail, ...(isDeferred && { isDeferred }) };
  }
  const found = await explain(sql, judged.root, isCancellation(kind));
  return judged.status === "failed"
    ? { status: "failed", ...found }
    : { status: "running", detail: found.detail };
}

/** A replayed compensation resolves its dead letter only if it covers every occurrence. */
async function hasLeftLetterOpen(
  sql: Sql,
  { id, kind, result: report }: CommandView,
): Promise<boolean> {
  if (kind !== "replay" || report === null || !("letterId" in report)) return false;
  const values = [report.letterId, id];
  const rows = await sql.query<CompensationRow>(
    "read replayed compensation",
    READ_COMPENSATION,
    values,
  );
  return rows.some(
    ({ call, occurrences }) => call?.replays && call.replays.occurrences < (occurrences ?? 0),
  );
}

async function readLetter(
  sql: Sql,
  { id, result: report }: CommandView,
): Promise<RequestedLetter | undefined> {
  if (report === null || !("letterId" in report)) return undefined;
  const { letterId, checks } = report;
  const [row] = await sql.query<LetterRow>("read replayed dead letter", READ_LETTER, [
    letterId,
    id,
  ]);
  if (row === undefined) return undefined;
  const redactor = (await readDisplayRedaction(sql)).of(row.machineId ?? undefined);
  // A forced replay reopens a resolved dead letter, which counts as an occurrence.
  const isReopened = checks.some(({ code, forcible }) => code === "dead_letter" && forcible);
  return {
    resolution: row.resolution,
    hasFailedAgain: row.occurrencesSince > Number(isReopened),
    error: lastErrorText(row.errors, redactor),
  };
}

/** @param isCancellation - leaves out a step's own error, which would read as that of its compensation */
async function explain(
  sql: Sql,
  at: Position | undefined,
  isCancelled = false,
): Promise<Omit<RepairResult, "status">> {
  if (at === undefined) return {};
  const { instances } = await diagnoseSubject(sql, at.subject, {
    isPartial: true,
    machineId: at.machineId,
  });
  const { diagnosis } = instances.find(({ machineId }) => machineId === at.machineId) ?? {};
  const problem = shownCausesOf(diagnosis)[0]?.problem;
  const ofReplay = problem?.kind === "unknown-outcome" ? problem.replayError : undefined;
  const paths = diagnosis && shownCausesOf(diagnosis).map(({ path }) => path);
  const isEarlier = isCancelled && problem?.kind === "unknown-outcome";
  const isCancelledInDoubt =
    isEarlier &&
    shownCausesOf(diagnosis).every(
      (cause) =>
        cause.problem.kind === "unknown-outcome" &&
        [cause, ...cause.links].some((one) => one.at.ending?.kind === "cancelled"),
    );
  return {
    ...(isCancelledInDoubt && { isCancelledInDoubt }),
    error: ofReplay ?? (isEarlier ? undefined : problem?.error),
    detail: diagnosis?.summary,
    paths,
  };
}
