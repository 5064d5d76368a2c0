import {
  COMPENSATION_PREFIX,
  childOfCall,
  descendantsOf,
  type FailureGroup,
  foldCauses,
  NAMED_CAUSES_MAX,
  rankFailureGroups,
  UNKNOWN_OUTCOME_KEYS,
} from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import { Prisma, type PrismaClient } from "@sagascope/database";
import { groupBy } from "@/lib/group-by.ts";
import { INSTANCE_OF_KEY, keysQuery } from "../instances/matching-instances.ts";
import { readListStatuses } from "../instances/status-sql.ts";
import { bucketsOf, type OverviewRange } from "../overview/overview-range.ts";
import type { Finding } from "./incident.ts";

/** The fewest sagas of a large group. A long outage becomes its own baseline, so it is not a rise. */
const LARGE_MIN = 20;
/** Beyond this many causes, the smallest are not counted. */
const CAUSES_MAX = 5_000;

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
 * The sagas that ended after a step failed. Those with an unknown outcome are left to their dead letters, and those
 * with an effect that an operator kept are settled.
 *
 * @param ended - undefined for all that are stored
 */
export async function findFailureGroups(
  prisma: PrismaClient,
  ended: OverviewRange | undefined,
  now: Date,
): Promise<readonly Finding[]> {
  const since = new Date(ended ? bucketsOf(ended, now).sinceMs : 0);
  const { groups, groupCount } = await rankFailureGroups(fromPrisma(prisma), {
    since,
    groupsMax: CAUSES_MAX,
  });
  if (groups.length === 0) return [];
  const apart = groupBy(await countApart(prisma, since), ({ fingerprint }) => fingerprint);
  const parts = (["failed", "compensated"] as const).flatMap((kind) => {
    const counted = groups.map((group) => {
      const own = apart.get(group.fingerprint) ?? [];
      const counts = {
        failed: own.find(({ status }) => status === "failed")?.count ?? 0,
        compensated: own.reduce((left, { count }) => left - count, group.count),
      };
      return {
        ...group,
        count: counts[kind],
        error: group.reason === "timeout" ? "timed out" : group.error,
      };
    });
    return foldCauses(
      counted.filter(({ count }) => count > 0),
      ({ reason, step, machineId }) => [`${reason}:${step}`, machineId],
    ).map((group) => ({ ...group, kind, named: group.causes.slice(0, NAMED_CAUSES_MAX) }));
  });
  const calls = await readCalls(
    prisma,
    parts.flatMap(({ named }) => named),
  );
  const callOf = ({ fingerprint }: FailureGroup) =>
    calls.find((one) => one.fingerprint === fingerprint);
  const weekAgoMs = bucketsOf("7d", now).sinceMs;
  return parts.flatMap(({ kind, id, count, causes, named, isFold }): Finding[] => {
    if (named[0] === undefined) return [];
    const { machineId, subject, step, reason, hasRisen } = named[0];
    const call = callOf(named[0]);
    const firstAt = new Date(Math.min(...causes.map((one) => one.firstAt.getTime())));
    const lastAt = new Date(Math.max(...causes.map((one) => one.lastAt.getTime())));
    const isOutage = reason === "timeout" || call?.isUnknown || call?.refusal === "inconclusive";
    // A request has no call: its service has replied that it failed.
    const isRefusal = !isOutage && (!call?.machineId || call.refusal === "definite");
    const isLarge = count >= LARGE_MIN && lastAt.getTime() >= weekAgoMs;
    return [
      {
        ...{ consumer: call?.machineId ?? machineId, name: step, firstAt, lastAt, hasRisen },
        isCompensation: reason === "compensation",
        samples: named.map((one) => ({ ...one, subject: callOf(one)?.subject ?? one.subject })),
        varies: count > 1 && call?.varies,
        isUrgent: kind === "failed" || (hasRisen && !isRefusal) || (isLarge && isOutage),
        part: {
          ...{ kind, id: `${kind} ${machineId} ${isFold ? reason : id}`, count, subject },
          isLowerBound: isFold && groupCount > CAUSES_MAX,
          filter: { machine: machineId, failure: id, is: kind, ended },
          fold: isFold ? { causeCount: causes.length, causes: named } : undefined,
        },
      },
    ];
  });
}

/** The sagas of each group whose status is not Compensated. They are rare, so they are found by their keys. */
async function countApart(
  prisma: PrismaClient,
  since: Date,
): Promise<{ fingerprint: string; status: string; count: number }[]> {
  const { sql: status, effectRemains } = await readListStatuses(prisma);
  return prisma.$queryRaw`
    SELECT fingerprint, status, count(*)::int AS count FROM (
      SELECT f.fingerprint, ${status} AS status
      FROM ((${Prisma.raw(UNKNOWN_OUTCOME_KEYS)}) UNION ${keysQuery(effectRemains)}
            UNION SELECT machine_id, subject FROM sagascope.instance
                  WHERE chart_id = ANY (ARRAY(SELECT id FROM sagascope.machine_version))
                    AND status = 'done' AND phase = 'failed') AS k
      CROSS JOIN LATERAL (
        SELECT fingerprint FROM sagascope.saga_failure
        WHERE machine_id = k.machine_id AND subject = k.subject AND failed_at >= ${since}::timestamptz LIMIT 1) AS f
      ${INSTANCE_OF_KEY} OFFSET 0) AS found
    WHERE status <> 'compensated' GROUP BY 1, 2`;
}

/** An item's call comes before that of its `forEach`, whose error is only a summary. */
function readCalls(prisma: PrismaClient, groups: readonly FailureGroup[]): Promise<FailedCall[]> {
  const refs = groups.map(({ step, reason }) =>
    reason === "compensation" ? COMPENSATION_PREFIX + step : step,
  );
  return prisma.$queryRaw<FailedCall[]>`
    SELECT g.fingerprint, c.*,
           (SELECT error FROM sagascope.saga_failure WHERE fingerprint = g.fingerprint ORDER BY failed_at LIMIT 1)
             <> (SELECT error FROM sagascope.saga_failure WHERE fingerprint = g.fingerprint ORDER BY failed_at DESC LIMIT 1) AS varies
    FROM unnest(${groups.map(({ fingerprint }) => fingerprint)}::text[], ${groups.map(({ machineId }) => machineId)}::text[],
                ${groups.map(({ subject }) => subject)}::text[], ${refs}::text[]) AS g (fingerprint, machine_id, subject, ref)
    LEFT JOIN LATERAL (
      SELECT e.machine_id AS "machineId", member.subject, e.errors -> -1 ->> 'refusal' AS refusal,
             e.errors -> -1 -> 'outcomeUnknown' IS NOT NULL AS "isUnknown"
      FROM (SELECT g.machine_id, g.subject
            UNION ALL SELECT machine_id, subject FROM (${Prisma.raw(descendantsOf("g"))}) AS d) AS member
      CROSS JOIN LATERAL (
        SELECT id, machine_id, ref, errors FROM sagascope.effect own
        WHERE machine_id = member.machine_id AND subject = member.subject AND split_part(ref, '[', 1) = g.ref
          AND status IN ('failed', 'cancelled') AND ${Prisma.raw(childOfCall("own"))} IS NULL OFFSET 0) AS e
      ORDER BY e.errors::text <> '[]' DESC, e.ref <> g.ref DESC, e.id DESC LIMIT 1) AS c ON true`;
}
