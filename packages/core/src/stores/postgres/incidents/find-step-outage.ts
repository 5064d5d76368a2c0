import {
  failsNearlyAll,
  isDown,
  passesMost,
  SAMPLE_SIZE,
  type StepOutcome,
} from "../../../operations/incidents/failing-step.ts";
import { betweenStepsOf, SAGA_STATES } from "../../../sagas/saga-names.ts";
import { byStartSql } from "../instances/by-start-sql.ts";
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
  /** `rounds`: a call whose sagas wait for an event between its rounds. `survived`: judges only the failures after which sagas went on. */
  readonly kind: "call" | "rounds" | "survived" | "request" | "wait";
}

/** `errors`: its provider is down. `all`: it used to succeed, and now fails for nearly every saga. */
export interface StepOutage {
  readonly of: "errors" | "all";
  /** When the oldest saga that shows it started. */
  readonly since: Date;
  /** The newest saga that shows it. */
  readonly subject: string;
}

type SampledSaga = StepOutcome & Pick<StepOutage, "subject">;

/** A saga from which a sample is taken. The time is text, because a `Date` would lose its microseconds. */
interface Anchor {
  readonly chartId: number;
  readonly at: string;
}

const stateOf = (step: string): string => `'${SAGA_STATES.steps}.' || ${step}`;
const waitOf = (step: string): string => `${step}::text || '${betweenStepsOf("").wait}'`;

const AWAITS_ROUND = `i.states[1] = ${stateOf(waitOf("$4"))} OR EXISTS (
  SELECT FROM sagascope.saga_failure WHERE machine_id = i.machine_id AND subject = i.subject AND step = ${waitOf("$4")})`;

/** A refusal after which a saga went on, by another round or by `continueOn`, is no outcome of its step. */
const outcomeOfCall = (isRefused: string): string => `
  SELECT CASE WHEN bool_or(status = 'done') THEN 'passed'
              WHEN ${isRefused} THEN 'refused'
              WHEN i.phase IN ('running', 'completed') OR count(*) = 0 THEN NULL
              WHEN bool_and((errors -> -1 ->> 'isKeyRefused' = 'true') IS TRUE) AND EXISTS (
                SELECT FROM sagascope.saga_failure WHERE machine_id = i.machine_id AND subject = i.subject AND step <> $4) THEN NULL
              WHEN (array_agg(status = 'cancelled' OR errors -> -1 ->> 'refusal' = 'inconclusive'
                              OR errors -> -1 -> 'outcomeUnknown' IS NOT NULL ORDER BY id DESC))[1] THEN 'error'
              ELSE 'refused' END AS outcome
  FROM sagascope.effect WHERE machine_id = i.machine_id AND subject = i.subject AND ref = $4`;

/** Each round has its own key, and so has a restart, so repaired sagas are left out. */
const OUTCOME_OF_SURVIVOR = `
  SELECT CASE WHEN bool_or(status = 'done') THEN CASE count(DISTINCT idempotency_key) WHEN 1 THEN 'passed' ELSE 'refused' END
              WHEN count(*) > 0 AND i.phase IN ('running', 'completed') AND NOT starts_with(i.states[1], ${stateOf("$4")}) THEN 'refused' END AS outcome
  FROM sagascope.effect WHERE machine_id = i.machine_id AND subject = i.subject AND ref = $4 AND i.resumed_at IS NULL`;

/** Later rounds rescue many sagas, so only the first shows whether it is unusual that new sagas wait for another. */
const OUTCOME_OF_FIRST_ROUND = `
  SELECT CASE WHEN i.resumed_at IS NULL AND (
    SELECT count(DISTINCT idempotency_key) FROM sagascope.effect WHERE machine_id = i.machine_id AND subject = i.subject AND ref = $4) > 1
    THEN 'refused' ELSE (${outcomeOfCall(AWAITS_ROUND)}) END AS outcome`;

/** A saga that is still running has passed the step if it is older than one that has failed there. */
const outcomeWithoutCall = (timeout: StepOutcome["outcome"]): string => `
  SELECT CASE WHEN f.step = $4 THEN CASE f.reason WHEN 'timeout' THEN '${timeout}' ELSE 'refused' END
              WHEN f.step <> $4 OR i.phase = 'completed' OR (i.phase = 'running' AND i.started_at < $3::timestamptz) THEN 'passed' END AS outcome
  FROM (SELECT) one LEFT JOIN LATERAL (
    SELECT step, reason FROM sagascope.saga_failure WHERE machine_id = i.machine_id AND subject = i.subject LIMIT 1) f ON true`;

const OUTCOMES = {
  call: outcomeOfCall("false"),
  rounds: outcomeOfCall(AWAITS_ROUND),
  firstRound: OUTCOME_OF_FIRST_ROUND,
  survived: OUTCOME_OF_SURVIVOR,
  request: outcomeWithoutCall("error"),
  wait: outcomeWithoutCall("refused"),
};

/**
 * The sagas of the anchor's version and of the current one, by their start. Each branch reads `instance_list_idx` in order,
 * so the merge stops as soon as the sample is full. Its outer condition shows the planner that the rows need no sort.
 * Its limit is hidden in a subquery, because the planner would sort a branch that it expects to read nearly whole.
 * $1 the machine, $2 and $3 the anchor, $4 the step.
 */
function sampleSql(kind: keyof typeof OUTCOMES, side: "before" | "after"): string {
  const [isOnSide, order, size] =
    side === "before" ? (["<=", "DESC", SAMPLE_SIZE] as const) : ([">", "ASC", LATER_MAX] as const);
  const current =
    "(SELECT chart_id FROM sagascope.machine WHERE machine_id = $1 AND chart_id <> $2::int)";
  const branches = ["$2::int", current].flatMap((chart) =>
    PHASES.map(([status, phase]) => {
      const condition = `status = '${status}' AND phase = '${phase}' AND started_at ${isOnSide} $3::timestamptz`;
      return `
      (SELECT * FROM (${byStartSql(chart, condition, order)} LIMIT (SELECT ${EXAMINED_MAX})) own
       WHERE chart_id = ${chart} ORDER BY started_at ${order})`;
    }),
  );
  return `
    SELECT o.outcome, i.subject, i.started_at AS "startedAt"
    FROM (${branches.join(" UNION ALL ")} ORDER BY started_at ${order} LIMIT ${EXAMINED_MAX}) i
    CROSS JOIN LATERAL (${OUTCOMES[kind]} OFFSET 0) o
    WHERE o.outcome IS NOT NULL ORDER BY i.started_at ${order} LIMIT ${size}`;
}

const IS_COMPLETED = "status = 'done' AND phase = 'completed'";

const FAILED_MEANWHILE = `status = 'done' AND phase = 'compensated' AND started_at > last.started_at
  AND started_at <= coalesce((SELECT failed_at FROM sagascope.saga_failure WHERE machine_id = $1 AND subject = $2), 'infinity')`;

/**
 * The newest saga that has failed at the step. Sagas that run together end in any order, so it may have started at any time
 * while the one that failed last was running. $1 the machine, $2 the saga that failed last, $3 the step.
 */
const FIND_ANCHOR = `
  SELECT coalesce(newer.chart_id, last.chart_id) AS "chartId", coalesce(newer.started_at, last.started_at)::text AS at
  FROM sagascope.instance last LEFT JOIN LATERAL (
    SELECT i.chart_id, i.started_at
    FROM (SELECT last.chart_id UNION SELECT chart_id FROM sagascope.machine WHERE machine_id = $1) v CROSS JOIN LATERAL (
      SELECT chart_id, started_at FROM (${byStartSql("v.chart_id", FAILED_MEANWHILE, "DESC")} LIMIT ${EXAMINED_MAX}) ended
      WHERE (SELECT step FROM sagascope.saga_failure WHERE machine_id = $1 AND subject = ended.subject) IN ($3, ${waitOf("$3")})
      ORDER BY chart_id DESC, started_at DESC LIMIT 1) i
    ORDER BY i.started_at DESC LIMIT 1) newer ON true
  WHERE last.machine_id = $1 AND last.subject = $2`;

/** A saga that waits between rounds has been refused too. */
const FIND_ANCHOR_OF_ROUNDS = `
  SELECT * FROM ((${FIND_ANCHOR}) UNION ALL (
    SELECT chart_id, started_at::text FROM sagascope.instance
    WHERE machine_id = $1 AND status = 'active' AND phase = 'running' AND states[1] = ${stateOf(waitOf("$3"))}
      AND started_at > (SELECT started_at FROM sagascope.instance WHERE machine_id = $1 AND subject = $2)
    ORDER BY started_at DESC LIMIT 1)) found
  ORDER BY at::timestamptz DESC LIMIT 1`;

/** The last saga that completed before a time, and before several earlier ones, because a few may complete during an outage. */
const LIST_EARLIER = `
  SELECT DISTINCT last.chart_id AS "chartId", last.started_at::text AS at
  FROM unnest(ARRAY['0', '1 hour', '1 day', '7 days']::interval[]) AS ago CROSS JOIN LATERAL (
    SELECT i.* FROM sagascope.machine_version v CROSS JOIN LATERAL (
      ${byStartSql("v.id", `${IS_COMPLETED} AND started_at < $2::timestamptz - ago`, "DESC")} LIMIT 1) i
    WHERE v.machine_id = $1 ORDER BY i.started_at DESC LIMIT 1) last`;

/** Sagas that survive a failure complete during its outage, so in a young machine only the first ones show what is usual. */
const LIST_EARLIER_OR_FIRST = `${LIST_EARLIER} UNION ALL (
  SELECT i.chart_id, i.started_at::text FROM sagascope.machine_version v CROSS JOIN LATERAL (
    ${byStartSql("v.id", `${IS_COMPLETED} AND started_at BETWEEN $2::timestamptz - interval '7 days' AND $2::timestamptz`, "ASC")}
    OFFSET ${LATER_MAX - 1} LIMIT 1) i
  WHERE v.machine_id = $1 ORDER BY i.started_at LIMIT 1)`;

/** Judge a step by the sagas that started around the newest one that failed there. */
export async function findStepOutage(
  sql: Sql,
  { machineId, subject, step, kind }: FailedStep,
): Promise<StepOutage | undefined> {
  const sample = (
    { chartId, at }: Anchor,
    side: "before" | "after",
    of: keyof typeof OUTCOMES = kind,
  ): Promise<SampledSaga[]> =>
    sql.query("sample a step", sampleSql(of, side), [machineId, chartId, at, step]);
  const findAnchor = kind === "rounds" ? FIND_ANCHOR_OF_ROUNDS : FIND_ANCHOR;
  const listEarlier = kind === "survived" ? LIST_EARLIER_OR_FIRST : LIST_EARLIER;
  const [anchor] = await sql.query<Anchor>("find failed saga", findAnchor, [
    machineId,
    subject,
    step,
  ]);
  if (anchor === undefined) return undefined;
  const later = (await sample(anchor, "after")).reverse();
  if (later.filter(({ outcome }) => outcome === "passed").length === LATER_MAX) return undefined;
  const outcomes = [...later, ...(await sample(anchor, "before"))].slice(0, SAMPLE_SIZE);
  const failed = outcomes.filter(({ outcome }) => outcome !== "passed");
  const since = failed.at(-1)?.startedAt;
  if (since === undefined || failed[0] === undefined) return undefined;
  const found = { since, subject: failed[0].subject };
  if (isDown(outcomes)) return { of: "errors", ...found };
  if (!failsNearlyAll(outcomes)) return undefined;
  for (const earlier of await sql.query<Anchor>("list earlier sagas", listEarlier, [
    machineId,
    since,
  ]))
    if (passesMost(await sample(earlier, "before", kind === "rounds" ? "firstRound" : kind)))
      return { of: "all", ...found };
  return undefined;
}
