import { listRetryGroups, type RetryGroups } from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import type { DatabaseHandles } from "../../access/narrow-database.ts";
import type { OverviewRange } from "../overview/overview-range.ts";
import { findFailureGroups } from "./find-failure-groups.ts";
import { findLetterGroups } from "./find-letter-groups.ts";
import type { Finding, Incident } from "./incident.ts";
import { mergeFindings } from "./merge-findings.ts";

/** A group of retries that is below all of these usually recovers before anyone could act. */
const RETRYING_MIN = { count: 5, attempt: 3, waitMs: 60_000 };

export interface Incidents {
  /** Those that need a person, most severe first. */
  readonly incidents: readonly Incident[];
  /** Ordinary refusals and brief retries. */
  readonly quiet: readonly Incident[];
  /** The number of groups of dead letters beyond the limit of the list. */
  readonly unlisted: number;
}

/**
 * Dead letters, retries and failed sagas, with one entry for each cause.
 *
 * @param ended - limits the sagas that have ended; undefined for all that are stored
 */
export async function listIncidents(
  { prisma, pool }: DatabaseHandles,
  ended: OverviewRange | undefined,
  now: Date,
): Promise<Incidents> {
  const [letters, retries, failures] = await Promise.all([
    findLetterGroups(fromPg(pool)),
    listRetryGroups(fromPg(pool)),
    findFailureGroups(prisma, ended, now),
  ]);
  const isReported = ({ name, part }: Finding): boolean =>
    part.kind === "failed" &&
    letters.findings.some((one) => one.isCompensation && one.name === name);
  const all = mergeFindings(
    [
      ...letters.findings,
      ...retryFindings(retries, now),
      ...failures.filter((one) => !isReported(one)),
    ],
    now,
  );
  return {
    incidents: all.filter(({ isUrgent }) => isUrgent),
    quiet: all.filter(({ isUrgent }) => !isUrgent),
    unlisted: letters.unlisted,
  };
}

export function retryFindings({ groups, isTruncated }: RetryGroups, now: Date): readonly Finding[] {
  return groups.map(
    ({ fingerprint, machineId, subject, count, attempt, nextAt = now, ...retry }) => ({
      consumer: machineId,
      name: retry.step,
      isCompensation: retry.isCompensation,
      error: retry.error,
      isUrgent:
        count >= RETRYING_MIN.count ||
        attempt >= RETRYING_MIN.attempt ||
        nextAt.getTime() - now.getTime() >= RETRYING_MIN.waitMs,
      part: {
        ...{
          kind: "retrying",
          id: `retrying ${fingerprint}`,
          count,
          subject,
          isLowerBound: isTruncated,
        },
        filter: { machine: machineId, retrying: fingerprint },
      },
    }),
  );
}
