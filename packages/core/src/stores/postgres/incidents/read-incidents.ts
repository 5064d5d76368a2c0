import type { AwaitedService } from "../../../alerts/engine-facts.ts";
import type { Finding, Incident, ShareRead } from "../../../operations/incidents/incident.ts";
import { mergeFindings } from "../../../operations/incidents/merge-findings.ts";
import { serviceTarget } from "../../../ports/gates.ts";
import { COMPENSATION_PREFIX } from "../../../sagas/saga-names.ts";
import { readCallErrors } from "../effects/read-call-errors.ts";
import { listAncestors } from "../instances/list-ancestors.ts";
import { listAwaitedServices } from "../retries/list-awaited-services.ts";
import { listLastingRetries, type RetriedStep } from "../retries/list-lasting-retries.ts";
import { type FoldedRetries, listFoldedRetries } from "../retries/list-retry-groups.ts";
import { listRecentlyPaused } from "../services/list-recently-paused.ts";
import type { Sql } from "../sql.ts";
import { type EndedRange, findFailureGroups } from "./find-failure-groups.ts";
import { findLetterGroups } from "./find-letter-groups.ts";
import { findLookupGroups } from "./find-lookup-groups.ts";
import { withSharedTopics } from "./with-shared-topics.ts";

/** A group of retries that is below all of these usually recovers before anyone could act. */
const RETRYING_MIN = { count: 5, attempt: 3, waitMs: 60_000 };

export interface Incidents {
  /** Those that need a person, most harmful first. */
  readonly incidents: readonly Incident[];
  /** Ordinary refusals and brief retries. */
  readonly quiet: readonly Incident[];
  /** The number of groups of dead letters beyond the limit of the list. */
  readonly unlisted: number;
}

/**
 * Dead letters, retries, failing lookups and failed sagas, with one entry for each cause.
 *
 * @param ended - limits the sagas that have ended; undefined for all that are stored
 */
export async function readIncidents(
  sql: Sql,
  ended: EndedRange | undefined,
  now: Date,
  share: ShareRead,
  groupsMax?: number,
): Promise<Incidents> {
  const [letters, retries, failures] = await Promise.all([
    findLetterGroups(sql, share, groupsMax),
    listFoldedRetries(sql),
    share(`failures ${ended?.name}`, () => findFailureGroups(sql, ended, now)),
  ]);
  const isReported = ({ name, part }: Finding): boolean =>
    part.kind === "failed" &&
    letters.findings.some((one) => one.isCompensation && one.name === name);
  const lasting =
    retries.length > 0 ? await share("lasting retries", () => listLastingRetries(sql)) : [];
  const awaited =
    retries.length > 0 ? await share("awaited services", () => listAwaitedServices(sql)) : [];
  const others = [
    ...retryFindings(retries, now, lasting).filter((one) => !isReportedAsService(one, awaited)),
    ...failures.filter((one) => !isReported(one)),
  ];
  const findings = [
    ...(await withSharedTopics(sql, letters.findings)),
    ...(await share("lookups", () => findLookupGroups(sql))),
    ...(await withCallErrors(sql, others)),
  ];
  const all = mergeFindings(await withParents(sql, await withPauses(sql, findings)), now);
  return {
    incidents: all.filter(({ isUrgent }) => isUrgent),
    quiet: all.filter(({ isUrgent }) => !isUrgent),
    unlisted: letters.unlisted,
  };
}

export function retryFindings(
  groups: readonly FoldedRetries[],
  now: Date,
  lasting: readonly RetriedStep[] = [],
): readonly Finding[] {
  return groups.flatMap(({ id, count, causes, causeCount, isFold, isTruncated }): Finding[] => {
    if (causes[0] === undefined) return [];
    const { machineId, subject, step, isCompensation } = causes[0];
    const isSlow = causes.some(
      ({ attempt, nextAt = now }) =>
        attempt >= RETRYING_MIN.attempt || nextAt.getTime() - now.getTime() >= RETRYING_MIN.waitMs,
    );
    const call = (isCompensation ? COMPENSATION_PREFIX : "") + step;
    const isOutage = lasting.some((one) => one.machineId === machineId && one.name === call);
    return [
      {
        ...{ consumer: machineId, name: step, isCompensation, samples: causes },
        varies: causes.some(({ varies }) => varies),
        isUrgent: count >= RETRYING_MIN.count || isSlow || isOutage,
        isListedOnly: isSlow && count < RETRYING_MIN.count && !isOutage,
        part: {
          ...{ kind: "retrying", count, subject, isLowerBound: isTruncated },
          isOutage: isOutage || undefined,
          id: `retrying ${isFold ? "fold" : id}`,
          filter: { machine: machineId, retrying: id },
          fold: isFold ? { causeCount, causes } : undefined,
        },
      },
    ];
  });
}

/** Whether these retries are already reported under an unavailable or paused service. */
function isReportedAsService(finding: Finding, services: readonly AwaitedService[]): boolean {
  const { consumer, name, isCompensation } = finding;
  const call = (isCompensation ? COMPENSATION_PREFIX : "") + name;
  return services.some(
    ({ target, pause, outage, steps }) =>
      ((pause || outage) && target === serviceTarget(consumer, name)) ||
      steps.some((step) => step.machineId === consumer && [step.name, step.src].includes(call)),
  );
}

/** Retries and failing lookups stay listed, but raise no alert while their service is paused or for five minutes afterwards. */
async function withPauses(sql: Sql, findings: readonly Finding[]): Promise<readonly Finding[]> {
  const isWaiting = ({ isUrgent, part }: Finding): boolean =>
    isUrgent && (part.kind === "retrying" || part.kind === "lookups");
  const paused = findings.some(isWaiting) ? await listRecentlyPaused(sql) : [];
  return findings.map((one) =>
    isWaiting(one) && paused.includes(serviceTarget(one.consumer, one.name))
      ? { ...one, isListedOnly: true }
      : one,
  );
}

function keysOf(findings: readonly Finding[]): Record<"machineId" | "subject" | "ref", string>[] {
  return findings.flatMap(({ consumer: machineId, name, isCompensation, samples }) =>
    samples.map(({ subject }) => ({
      machineId,
      subject,
      ref: (isCompensation ? COMPENSATION_PREFIX : "") + name,
    })),
  );
}

/** Replaces the error of a failed lookup with that of the call which it asked about. */
async function withCallErrors(sql: Sql, findings: readonly Finding[]): Promise<Finding[]> {
  const calls = [...(await readCallErrors(sql, keysOf(findings)))];
  return findings.map((finding) => {
    const own = calls.splice(0, finding.samples.length);
    if (!own.some((call) => call?.isBehindLookup)) return finding;
    const samples = finding.samples.map((sample, at) => ({ ...sample, ...own[at] }));
    return { ...finding, samples, varies: finding.part.count > 1 };
  });
}

async function withParents(sql: Sql, findings: readonly Finding[]): Promise<Finding[]> {
  const above = await listAncestors(sql, keysOf(findings));
  const paths = above.map((keys) => keys.map(({ machineId }) => machineId));
  return findings.map((one) => ({ ...one, parents: paths.splice(0, one.samples.length) }));
}
