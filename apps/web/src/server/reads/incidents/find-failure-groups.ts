import {
  COMPENSATION_PREFIX,
  childOfCall,
  descendantsOf,
  type FailureGroup,
  rankFailureGroups,
  UNKNOWN_OUTCOME_KEYS,
} from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import { Prisma, type PrismaClient } from "@sagascope/database";
import { INSTANCE_OF_KEY, keysQuery } from "../instances/matching-instances.ts";
import { readListStatuses } from "../instances/status-sql.ts";
import { bucketsOf, type OverviewRange } from "../overview/overview-range.ts";
import type { Finding } from "./incident.ts";

/** The fewest sagas of a large group. A long outage becomes its own baseline, so it is not a rise. */
const LARGE_MIN = 20;

/** The call that failed in a group's latest saga, or in one of its descendants. */
interface FailedCall {
  readonly fingerprint: string;
  readonly machineId: string;
  readonly refusal: string | null;
  readonly isUnknown: boolean;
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
  const { groups } = await rankFailureGroups(fromPrisma(prisma), { since });
  if (groups.length === 0) return [];
  const [apart, calls] = await Promise.all([countApart(prisma, since), readCalls(prisma, groups)]);
  const weekAgoMs = bucketsOf("7d", now).sinceMs;
  return groups.flatMap((group) => {
    const { fingerprint, machineId, subject, step, reason, firstAt, lastAt, hasRisen } = group;
    const call = calls.find((one) => one.fingerprint === fingerprint);
    const own = apart.filter((one) => one.fingerprint === fingerprint);
    const counts = {
      failed: own.find(({ status }) => status === "failed")?.count ?? 0,
      compensated: own.reduce((left, { count }) => left - count, group.count),
    };
    const isOutage = reason === "timeout" || call?.isUnknown || call?.refusal === "inconclusive";
    // A request has no call: its service has replied that it failed.
    const isRefusal = !isOutage && (call === undefined || call.refusal === "definite");
    const isLarge = counts.compensated >= LARGE_MIN && lastAt.getTime() >= weekAgoMs;
    return (["failed", "compensated"] as const)
      .filter((kind) => counts[kind] > 0)
      .map(
        (kind): Finding => ({
          ...{ consumer: call?.machineId ?? machineId, name: step, firstAt, lastAt, hasRisen },
          isCompensation: reason === "compensation",
          error: reason === "timeout" ? "timed out" : group.error,
          isUrgent: kind === "failed" || (hasRisen && !isRefusal) || (isLarge && isOutage === true),
          part: {
            ...{ kind, id: `${kind} ${fingerprint}`, count: counts[kind], subject },
            filter: { machine: machineId, failure: fingerprint, is: kind, ended },
          },
        }),
      );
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
    SELECT g.fingerprint, c.*
    FROM unnest(${groups.map(({ fingerprint }) => fingerprint)}::text[], ${groups.map(({ machineId }) => machineId)}::text[],
                ${groups.map(({ subject }) => subject)}::text[], ${refs}::text[]) AS g (fingerprint, machine_id, subject, ref)
    CROSS JOIN LATERAL (
      SELECT e.machine_id AS "machineId", e.errors -> -1 ->> 'refusal' AS refusal,
             e.errors -> -1 -> 'outcomeUnknown' IS NOT NULL AS "isUnknown"
      FROM (SELECT g.machine_id, g.subject
            UNION ALL SELECT machine_id, subject FROM (${Prisma.raw(descendantsOf("g"))}) AS d) AS member
      CROSS JOIN LATERAL (
        SELECT id, machine_id, ref, errors FROM sagascope.effect own
        WHERE machine_id = member.machine_id AND subject = member.subject AND split_part(ref, '[', 1) = g.ref
          AND status IN ('failed', 'cancelled') AND ${Prisma.raw(childOfCall("own"))} IS NULL OFFSET 0) AS e
      ORDER BY e.errors::text <> '[]' DESC, e.ref <> g.ref DESC, e.id DESC LIMIT 1) AS c`;
}
