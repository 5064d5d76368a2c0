import { listFailureGroups, listRetryGroups } from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import { describeFailureGroup, describeRetryGroup, failedStepName } from "@/lib/failure-words.ts";
import { paths } from "@/lib/paths.ts";
import { readRedaction } from "../redacted.ts";
import { errorQueryOf, findsError, showsWords } from "./error-words.ts";
import type { SearchHit } from "./search-hit.ts";

/** The most matching sagas that are read. A limit is needed because one outage gives all its sagas the same error. */
const MATCHES_MAX = 1_000;

interface Match {
  readonly fingerprint: string;
  readonly machineId: string;
  readonly subject: string;
  readonly error: string;
  readonly at: Date;
}

/**
 * Find groups of failed sagas by the words in their errors. If only one saga of a group matches, as when searching for
 * an id, the hit is that saga.
 */
export async function findFailures(prisma: PrismaClient, text: string): Promise<SearchHit[]> {
  const query = errorQueryOf(text);
  if (query === undefined) return [];
  const found = await prisma.$queryRaw<Match[]>`
    SELECT fingerprint, machine_id AS "machineId", subject, error, failed_at AS at FROM sagascope.saga_failure
    WHERE error IS NOT NULL AND sagascope.error_words(error, '[]') @@ ${query}::tsquery LIMIT ${MATCHES_MAX}`;
  if (found.length === 0) return [];
  const redaction = await readRedaction(prisma);
  const matches = found.flatMap((one) => {
    const shown = redaction.of(one.machineId).redactText(one.error);
    const stored = redaction.stored.of(one.machineId).redactText(one.error);
    return findsError(text, { shown, stored }) ? { ...one, error: shown } : [];
  });
  const fingerprints = [...new Set(matches.map(({ fingerprint }) => fingerprint))];
  const { groups } = await listFailureGroups(fromPrisma(prisma), { fingerprints });
  return groups.map((group) => {
    const { fingerprint, machineId } = group;
    const [only, ...others] = matches.filter((one) => one.fingerprint === fingerprint);
    const hit = { kind: "failure", id: fingerprint, exact: false } as const;
    if (only !== undefined && others.length === 0 && found.length < MATCHES_MAX) {
      const { subject, error: title, at } = only;
      const subtitle = `${subject}: ${failedStepName(group)} failed in ${machineId}`;
      return { ...hit, title, subtitle, at, href: paths.instance(machineId, subject) };
    }
    return {
      ...hit,
      title: group.title,
      subtitle: describeFailureGroup(group),
      href: paths.instances({ machine: machineId, failure: fingerprint }),
      at: group.lastAt,
    };
  });
}

/** Find groups of retrying instances by the words in their errors. */
export async function findRetries(prisma: PrismaClient, text: string): Promise<SearchHit[]> {
  if (errorQueryOf(text) === undefined) return [];
  const { groups } = await listRetryGroups(fromPrisma(prisma));
  return groups
    .filter((group) => showsWords(`${group.error} retrying ${group.step}`, text))
    .map((group) => ({
      kind: "failure",
      id: group.fingerprint,
      exact: false,
      title: group.error,
      subtitle: describeRetryGroup(group),
      href: paths.instances({ machine: group.machineId, retrying: group.fingerprint }),
      at: undefined,
    }));
}
