import { groupBy } from "../../../kernel/group-by.ts";
import { foldCauses, NAMED_CAUSES_MAX } from "../../../operations/failures/fold-causes.ts";
import { ERRORS_MIN } from "../../../operations/incidents/failing-step.ts";
import type { Finding, SagaFilter } from "../../../operations/incidents/incident.ts";
import { betweenStepsOf, COMPENSATION_PREFIX } from "../../../sagas/saga-names.ts";
import { readChartTraits, readWaits } from "../instances/chart-traits.ts";
import { UNDECIDED_KEYS } from "../instances/display-status-sql.ts";
import { childOfCall, descendantsOf } from "../instances/family-sql.ts";
import { shownStatusSql } from "../instances/shown-status-sql.ts";
import { leftEffectsSql, readUnindexedEffects } from "../left-effects/left-effect-sql.ts";
import type { FailureGroup } from "../saga-failures/list-failure-groups.ts";
import { rankFailureGroups } from "../saga-failures/rank-failure-groups.ts";
import { listFailingSchedules } from "../schedules/list-failing-schedules.ts";
import type { Sql } from "../sql.ts";
import { type FailedStep, findStepOutage, type StepOutage } from "./find-step-outage.ts";

/** The fewest sagas of a large group. A long outage becomes its own baseline, so it is not a rise. */
const LARGE_MIN = 20;
/** Beyond this many causes, the smallest are not counted. */
const CAUSES_MAX = 5_000;

/** The most steps that are judged for an outage, of those that have failed most recently. */
const STEPS_MAX = 50;

/** How long a large group needs a person after its last failure. */
export const RECENT_MS = 7 * 86_400_000;

/** A range of the instance list, and when it begins. */
export interface EndedRange {
  readonly name: SagaFilter["ended"];
  readonly sinceMs: number;
}

/** The call that failed in a group's latest saga, or in one of its descendants. */
interface FailedCall {
  readonly fingerprint: string;
  /** Whether the group's first and latest error differ in their texts. */
  readonly varies: boolean;
  /** This and the following fields are null if the step has no call. */
  readonly machineId: string | null;
  readonly subject: string | null;
  readonly refusal: string | null;
  readonly isUnknown: boolean | null;
}

/**
 * The sagas that ended after a step failed. Those with an unknown outcome are left to their dead letters. Those with the
 * status Effect remains are a part of their own, unless operators have settled them all.
 *
 * @param ended - undefined for all that are stored
 */
export async function findFailureGroups(
  sql: Sql,
  ended: EndedRange | undefined,
  now: Date,
): Promise<readonly Finding[]> {
  const since = new Date(ended?.sinceMs ?? 0);
  const { groups, groupCount } = await rankFailureGroups(sql, {
    since,
    groupsMax: CAUSES_MAX,
  });
  if (groups.length === 0) return [];
  const apart = groupBy(await countApart(sql, since), ({ fingerprint }) => fingerprint);
  const findWait = await readWaits(sql);
  const timeoutText = ({ machineId, step }: FailureGroup): string => {
    const wait = findWait(machineId, step);
    const event = wait?.betweenRoundsOf && wait.events[0];
    return event ? `timed out waiting for ${event}` : "timed out";
  };
  const parts = (["failed", "compensated", "effect_remains"] as const).flatMap((is) => {
    const kind = is === "failed" ? is : ("compensated" as const);
    const counted = groups.map((group) => {
      const own = apart.get(group.fingerprint) ?? [];
      const counts = {
        failed: own.find(({ status }) => status === "failed")?.count ?? 0,
        compensated: own.reduce((left, { count }) => left - count, group.count),
        effect_remains:
          own.find(({ status, isKept }) => status === "effect_remains" && !isKept)?.count ?? 0,
      };
      return {
        ...group,
        count: counts[is],
        error: group.reason === "timeout" ? timeoutText(group) : group.error,
      };
    });
    return foldCauses(
      counted.filter(({ count }) => count > 0),
      ({ reason, step, machineId }) => [`${reason}:${step}`, machineId],
    ).map((group) => ({ ...group, kind, is, named: group.causes.slice(0, NAMED_CAUSES_MAX) }));
  });
  const nameOf = ({ machineId, step }: FailureGroup): string =>
    findWait(machineId, step)?.betweenRoundsOf ?? step;
  const calls = await readCalls(
    sql,
    parts.flatMap(({ named }) => named.map((group) => ({ ...group, step: nameOf(group) }))),
  );
  const schedules = await listFailingSchedules(sql);
  const callOf = ({ fingerprint }: FailureGroup) =>
    calls.find((one) => one.fingerprint === fingerprint);
  const weekAgoMs = now.getTime() - RECENT_MS;
  const stepOf = (group: FailureGroup): FailedStep => {
    const { machineId, subject } = callOf(group) ?? {};
    if (!machineId || !subject)
      return { ...group, kind: findWait(group.machineId, group.step) ? "wait" : "request" };
    const step = nameOf(group);
    const hasWait = findWait(machineId, betweenStepsOf(step).wait)?.betweenRoundsOf;
    return { machineId, subject, step, kind: hasWait ? "rounds" : "call" };
  };
  const outages = await findOutages(
    sql,
    parts.flatMap(({ kind, count, named }) => {
      const [last] = named.toSorted((one, other) => Number(other.lastAt) - Number(one.lastAt));
      const isRecent = last !== undefined && last.lastAt.getTime() >= weekAgoMs;
      return isRecent && kind === "compensated"
        ? { ...stepOf(last), count, lastAt: last.lastAt }
        : [];
    }),
  );
  return parts.flatMap(({ kind, is, id, count, causes, named, isFold }): Finding[] => {
    if (named[0] === undefined) return [];
    const { machineId, subject, step, reason, hasRisen } = named[0];
    const call = callOf(named[0]);
    const firstAt = new Date(Math.min(...causes.map((one) => one.firstAt.getTime())));
    const lastAt = new Date(Math.max(...causes.map((one) => one.lastAt.getTime())));
    const failedStep = stepOf(named[0]);
    const isTimeout = reason === "timeout";
    const isError =
      (isTimeout && !findWait(machineId, step)) ||
      call?.isUnknown ||
      call?.refusal === "inconclusive";
    // A request has no call: its service has replied that it failed.
    const isRefusal = !isError && !isTimeout && (!call?.machineId || call.refusal === "definite");
    const outage = kind === "compensated" ? outages.get(keyOf(failedStep)) : undefined;
    const failsAll = outage && lastAt >= outage.since && (outage.of === "all" || isError);
    const { schedule } =
      schedules.find(({ fingerprints }) =>
        causes.some((one) => fingerprints.includes(one.fingerprint)),
      ) ?? {};
    const isOutage = failsAll || (kind === "compensated" && schedule !== undefined);
    const isLarge = count >= LARGE_MIN && lastAt.getTime() >= weekAgoMs;
    const name = nameOf(named[0]);
    return [
      {
        ...{ consumer: call?.machineId ?? machineId, name, firstAt, lastAt, hasRisen },
        isCompensation: reason === "compensation",
        samples: named.map((one) => ({ ...one, subject: callOf(one)?.subject ?? one.subject })),
        varies: count > 1 && call?.varies,
        isUrgent: Boolean(
          kind === "failed" || isOutage || (hasRisen && !isRefusal) || (isLarge && isError),
        ),
        part: {
          ...{ kind, id: `${is} ${machineId} ${isFold ? reason : id}`, count, subject },
          isOutage: isOutage || undefined,
          schedule,
          isLowerBound: isFold && groupCount > CAUSES_MAX,
          filter: { machine: machineId, failure: id, is, ended: ended?.name },
          fold: isFold ? { causeCount: causes.length, causes: named } : undefined,
        },
      },
    ];
  });
}

function keyOf({ machineId, step }: FailedStep): string {
  return JSON.stringify([machineId, step]);
}

/** @param groups - each with its latest saga */
async function findOutages(
  sql: Sql,
  groups: readonly (FailedStep & Pick<FailureGroup, "count" | "lastAt">)[],
): Promise<ReadonlyMap<string, StepOutage | undefined>> {
  const newestFirst = groups.toSorted((one, other) => Number(other.lastAt) - Number(one.lastAt));
  const steps = [...groupBy(newestFirst, keyOf)].filter(
    ([, alike]) => alike.reduce((total, { count }) => total + count, 0) >= ERRORS_MIN.lasting,
  );
  const outages = new Map<string, StepOutage | undefined>();
  for (const [key, [last]] of steps.slice(0, STEPS_MAX))
    outages.set(key, last && (await findStepOutage(sql, last)));
  return outages;
}

/** The sagas of each group whose status is not Compensated. `isKept`: operators have kept every effect that remains. */
async function countApart(
  sql: Sql,
  since: Date,
): Promise<{ fingerprint: string; status: string; count: number; isKept: boolean | null }[]> {
  const traits = await readChartTraits(sql);
  const text = `
    SELECT fingerprint, status, count(*)::int AS count, bool_and(is_kept) AS "isKept"
    FROM (
      SELECT f.fingerprint, k.is_kept, ${shownStatusSql("$2::jsonb", "$3::jsonb")} AS status
      FROM (
        SELECT machine_id, subject, bool_and(is_kept) AS is_kept FROM (
          SELECT machine_id, subject, is_kept FROM (${leftEffectsSql("$3::jsonb")}) e WHERE ended_at >= $1::timestamptz
          UNION ALL SELECT machine_id, subject, NULL FROM (${UNDECIDED_KEYS}) doubted
          UNION ALL SELECT machine_id, subject, NULL FROM sagascope.instance
                    WHERE chart_id = ANY (ARRAY(SELECT id FROM sagascope.machine_version))
                      AND status = 'done' AND phase = 'failed') candidates
        GROUP BY 1, 2) AS k
      CROSS JOIN LATERAL (
        SELECT fingerprint FROM sagascope.saga_failure
        WHERE machine_id = k.machine_id AND subject = k.subject AND failed_at >= $1::timestamptz LIMIT 1) AS f
      CROSS JOIN LATERAL (
        SELECT * FROM sagascope.instance WHERE machine_id = k.machine_id AND subject = k.subject LIMIT 1) AS i OFFSET 0) AS found
    WHERE status <> 'compensated' GROUP BY 1, 2`;
  return sql.query("count failed sagas by status", text, [
    since,
    traits,
    await readUnindexedEffects(sql),
  ]);
}

/** An item's call comes before that of its `forEach`, whose error is only a summary. */
function readCalls(sql: Sql, groups: readonly FailureGroup[]): Promise<FailedCall[]> {
  const refs = groups.map(({ step, reason }) =>
    reason === "compensation" ? COMPENSATION_PREFIX + step : step,
  );
  const text = `
    SELECT g.fingerprint, c.*,
           (SELECT error FROM sagascope.saga_failure WHERE fingerprint = g.fingerprint ORDER BY failed_at LIMIT 1)
             <> (SELECT error FROM sagascope.saga_failure WHERE fingerprint = g.fingerprint ORDER BY failed_at DESC LIMIT 1) AS varies
    FROM unnest($1::text[], $2::text[], $3::text[], $4::text[]) AS g (fingerprint, machine_id, subject, ref)
    LEFT JOIN LATERAL (
      SELECT e.machine_id AS "machineId", member.subject, e.errors -> -1 ->> 'refusal' AS refusal,
             e.errors -> -1 -> 'outcomeUnknown' IS NOT NULL AS "isUnknown"
      FROM (SELECT g.machine_id, g.subject
            UNION ALL SELECT machine_id, subject FROM (${descendantsOf("g")}) AS d) AS member
      CROSS JOIN LATERAL (
        SELECT id, machine_id, ref, errors FROM sagascope.effect own
        WHERE machine_id = member.machine_id AND subject = member.subject AND split_part(ref, '[', 1) = g.ref
          AND status IN ('failed', 'cancelled') AND ${childOfCall("own")} IS NULL OFFSET 0) AS e
      ORDER BY e.errors::text <> '[]' DESC, e.ref <> g.ref DESC, e.id DESC LIMIT 1) AS c ON true`;
  const columns = (["fingerprint", "machineId", "subject"] as const).map((name) =>
    groups.map((group) => group[name]),
  );
  return sql.query("read failed calls", text, [...columns, refs]);
}
