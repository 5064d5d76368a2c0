import {
  failsNearlyAll,
  isDown,
  passesMost,
  SAMPLE_SIZE,
  type StepOutcome,
} from "../../../operations/incidents/failing-step.ts";
import type { Sql } from "../sql.ts";

/** The most sagas that are examined for a sample. Some skip the step, or have not left it. */
const EXAMINED_MAX = 1_000;
/** This many successes after the latest failure end any outage. */
const LATER_MAX = 10;
const PHASES = [
  ["active", "running"],
  ["active", "compensating"],
  ["done", "completed"],
  ["done", "compensated"],
] as const;

/** A step, with the saga that failed at it last. */
export interface FailedStep {
  readonly machineId: string;
  readonly subject: string;
  readonly step: string;
  readonly kind: "call" | "request" | "wait";
}

/** `errors`: its provider is down. `all`: it used to succeed, and now fails for nearly every saga. */
export interface StepOutage {
  readonly of: "errors" | "all";
  /** When the oldest saga that shows it started. */
  readonly since: Date;
}

/** A saga from which a sample is taken. The time is text, because a `Date` would lose its microseconds. */
interface Anchor {
  readonly chartId: number;
  readonly at: string;
}

/** A refusal that a saga survived, by another round or by `continueOn`, is no outcome of its step. */
const OUTCOME_OF_CALL = `
  SELECT CASE WHEN bool_or(status = 'done') THEN 'passed'
              WHEN i.phase IN ('running', 'completed') OR count(*) = 0 THEN NULL
              WHEN bool_and((errors -> -1 ->> 'isKeyRefused' = 'true') IS TRUE) AND EXISTS (
                SELECT FROM sagascope.saga_failure WHERE machine_id = i.machine_id AND subject = i.subject AND step <> $4) THEN NULL
              WHEN (array_agg(status = 'cancelled' OR errors -> -1 ->> 'refusal' = 'inconclusive'
                              OR errors -> -1 -> 'outcomeUnknown' IS NOT NULL ORDER BY id DESC))[1] THEN 'error'
              ELSE 'refused' END AS outcome
  FROM sagascope.effect WHERE machine_id = i.machine_id AND subject = i.subject AND ref = $4`;

/** A saga that is still running has passed the step if it is older than one that has failed there. */
const outcomeWithoutCall = (timeout: StepOutcome["outcome"]): string => `
  SELECT CASE WHEN f.step = $4 THEN CASE f.reason WHEN 'timeout' THEN '${timeout}' ELSE 'refused' END
              WHEN f.step <> $4 OR i.phase = 'completed' OR (i.phase = 'running' AND i.started_at < $3::timestamptz) THEN 'passed' END AS outcome
  FROM (SELECT) one LEFT JOIN LATERAL (
    SELECT step, reason FROM sagascope.saga_failure WHERE machine_id = i.machine_id AND subject = i.subject LIMIT 1) f ON true`;

const OUTCOMES = {
  call: OUTCOME_OF_CALL,
  request: outcomeWithoutCall("error"),
  wait: outcomeWithoutCall("refused"),
};

/**
 * The sagas of the anchor's version and of the current one, by their start. Each branch reads `instance_list_idx` in order,
 * so the merge stops as soon as the sample is full. $1 the machine, $2 and $3 the anchor, $4 the step.
 */
function sampleSql(kind: FailedStep["kind"], side: "before" | "after"): string {
  const [isOnSide, order, size] =
    side === "before" ? ["<=", "DESC", SAMPLE_SIZE] : [">", "ASC", LATER_MAX];
  const current =
    "(SELECT chart_id FROM sagascope.machine WHERE machine_id = $1 AND chart_id <> $2::int)";
  const branches = ["$2::int", current].flatMap((chart) =>
    PHASES.map(
      ([status, phase]) => `
      (SELECT machine_id, subject, phase, started_at FROM sagascope.instance
       WHERE chart_id = ${chart} AND status = '${status}' AND phase = '${phase}' AND started_at ${isOnSide} $3::timestamptz
       ORDER BY started_at ${order} LIMIT ${EXAMINED_MAX})`,
    ),
  );
  return `
    SELECT o.outcome, i.started_at AS "startedAt"
    FROM (${branches.join(" UNION ALL ")} ORDER BY started_at ${order} LIMIT ${EXAMINED_MAX}) i
    CROSS JOIN LATERAL (${OUTCOMES[kind]} OFFSET 0) o
    WHERE o.outcome IS NOT NULL ORDER BY i.started_at ${order} LIMIT ${size}`;
}

/**
 * The newest saga that has failed at the step. Sagas that run together end in any order, so it may have started at any time
 * while the one that failed last was running. $1 the machine, $2 the saga that failed last, $3 the step.
 */
const FIND_ANCHOR = `
  SELECT coalesce(newer.chart_id, last.chart_id) AS "chartId", coalesce(newer.started_at, last.started_at)::text AS at
  FROM sagascope.instance last LEFT JOIN LATERAL (
    SELECT i.chart_id, i.started_at
    FROM (SELECT last.chart_id UNION SELECT chart_id FROM sagascope.machine WHERE machine_id = $1) v CROSS JOIN LATERAL (
      SELECT chart_id, started_at FROM (
        SELECT chart_id, subject, started_at FROM sagascope.instance
        WHERE chart_id = v.chart_id AND status = 'done' AND phase = 'compensated' AND started_at > last.started_at
          AND started_at <= (SELECT failed_at FROM sagascope.saga_failure WHERE machine_id = $1 AND subject = $2)
        ORDER BY started_at DESC LIMIT ${EXAMINED_MAX}) ended
      WHERE (SELECT step FROM sagascope.saga_failure WHERE machine_id = $1 AND subject = ended.subject) = $3
      ORDER BY started_at DESC LIMIT 1) i
    ORDER BY i.started_at DESC LIMIT 1) newer ON true
  WHERE last.machine_id = $1 AND last.subject = $2`;

/** The last saga that completed before a time, and before several earlier ones, because a few may complete during an outage. */
const LIST_EARLIER = `
  SELECT DISTINCT last.chart_id AS "chartId", last.started_at::text AS at
  FROM unnest(ARRAY['0', '1 hour', '1 day', '7 days']::interval[]) AS ago CROSS JOIN LATERAL (
    SELECT i.* FROM sagascope.machine_version v CROSS JOIN LATERAL (
      SELECT chart_id, started_at FROM sagascope.instance
      WHERE chart_id = v.id AND status = 'done' AND phase = 'completed' AND started_at < $2::timestamptz - ago
      ORDER BY started_at DESC LIMIT 1) i
    WHERE v.machine_id = $1 ORDER BY i.started_at DESC LIMIT 1) last`;

/** Judge a step by the sagas that started around the newest one that failed there. */
export async function findStepOutage(
  sql: Sql,
  { machineId, subject, step, kind }: FailedStep,
): Promise<StepOutage | undefined> {
  const sample = ({ chartId, at }: Anchor, side: "before" | "after"): Promise<StepOutcome[]> =>
    sql.query("sample a step", sampleSql(kind, side), [machineId, chartId, at, step]);
  const [anchor] = await sql.query<Anchor>("find failed saga", FIND_ANCHOR, [
    machineId,
    subject,
    step,
  ]);
  if (anchor === undefined) return undefined;
  const later = (await sample(anchor, "after")).reverse();
  if (later.filter(({ outcome }) => outcome === "passed").length === LATER_MAX) return undefined;
  const outcomes = [...later, ...(await sample(anchor, "before"))].slice(0, SAMPLE_SIZE);
  const since = outcomes.findLast(({ outcome }) => outcome !== "passed")?.startedAt;
  if (since === undefined) return undefined;
  if (isDown(outcomes)) return { of: "errors", since };
  if (!failsNearlyAll(outcomes)) return undefined;
  for (const earlier of await sql.query<Anchor>("list earlier sagas", LIST_EARLIER, [
    machineId,
    since,
  ]))
    if (passesMost(await sample(earlier, "before"))) return { of: "all", since };
  return undefined;
}
