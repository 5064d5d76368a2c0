import { causeOf } from "../../../dead-letters/cause.ts";
import { parseFold } from "../../../dead-letters/folded-causes.ts";
import type { ErrorRecord } from "../../../dead-letters/letter.ts";
import type { Retry } from "../../../kernel/display-status.ts";
import {
  type CauseGroup,
  foldCauses,
  NAMED_CAUSES_MAX,
} from "../../../operations/failures/fold-causes.ts";
import { readDisplayRedaction } from "../projects/read-redaction.ts";
import type { Sql } from "../sql.ts";
import { RETRY_NAME, RETRYING_WORK, retriesOfInstance } from "./retry-sql.ts";
import { type StoredRetry, toRetry } from "./stored-retry.ts";

/** The most calls that are read of each machine, which bounds the cost during a large outage. */
const CALLS_MAX = 10_000;
const GROUPS_MAX = 200;

/** The instances of one machine that retry one step after one kind of error. The fields of `Retry` describe `subject`. */
export interface RetryGroup extends Retry {
  readonly fingerprint: string;
  readonly machineId: string;
  readonly count: number;
  /** The instance that waits longest for its next attempt. */
  readonly subject: string;
}

/** Groups, largest first. The totals include groups beyond the limit of the list. */
export interface RetryGroups {
  readonly groups: readonly RetryGroup[];
  readonly groupCount: number;
  readonly instanceCount: number;
  /** Whether more calls are retrying than were read, so that the counts are lower bounds. */
  readonly isTruncated: boolean;
}

/** Returns one row per distinct error, so that each is normalised once. */
const LIST_ERRORS = `
  SELECT m.machine_id AS "machineId", ${RETRY_NAME} AS name,
         CASE WHEN r.error IS NOT NULL THEN
           json_build_object('name', r.error -> 'name', 'message', r.error -> 'message', 'causes', coalesce(r.error -> 'causes', '[]'))::text
         END AS error,
         array_agg(r.subject ORDER BY r.due_at DESC NULLS LAST, r.subject) AS subjects, (array_agg(r.ref ORDER BY r.due_at DESC NULLS LAST, r.subject))[1] AS ref,
         sum(count(*)) OVER (PARTITION BY m.machine_id) >= $2::int AS "isTruncated"
  FROM sagascope.machine m
  CROSS JOIN LATERAL (SELECT subject, ref, src, error, due_at FROM (${RETRYING_WORK}) r WHERE r.machine_id = m.machine_id LIMIT $2::int) r
  CROSS JOIN LATERAL (SELECT states FROM sagascope.instance WHERE machine_id = m.machine_id AND subject = r.subject LIMIT 1) i
  WHERE $1::text IS NULL OR m.machine_id = $1
  GROUP BY 1, 2, 3 ORDER BY max(r.due_at) DESC NULLS LAST`;

const READ_SAMPLES = `
  SELECT ${retriesOfInstance("r.ref = k.ref")} AS retries
  FROM unnest($1::text[], $2::text[], $3::text[]) WITH ORDINALITY AS k (machine_id, subject, ref, n)
  LEFT JOIN sagascope.instance i USING (machine_id, subject) ORDER BY k.n`;

interface ErrorRow {
  readonly machineId: string;
  readonly name: string;
  readonly error: string | null;
  readonly subjects: readonly [string, ...string[]];
  readonly ref: string;
  readonly isTruncated: boolean;
}

interface Members {
  readonly first: ErrorRow;
  readonly subjects: Set<string>;
  /** Whether the texts of its errors differ. */
  varies?: boolean;
}

/** Retrying instances by step and error. Errors are grouped like those of dead letters. */
export async function listRetryGroups(sql: Sql, machine?: string): Promise<RetryGroups> {
  const all = [...(await readMembers(sql, machine))];
  const largest = all
    .sort(([a, one], [b, other]) => other.subjects.size - one.subjects.size || a.localeCompare(b))
    .slice(0, GROUPS_MAX);
  const keys = all.flatMap(([, { first, subjects }]) =>
    [...subjects].map((subject) => `${first.machineId}\0${subject}`),
  );
  return {
    groups: largest.length === 0 ? [] : await describeGroups(sql, largest),
    groupCount: all.length,
    instanceCount: new Set(keys).size,
    isTruncated: all.some(([, { first }]) => first.isTruncated),
  };
}

/** A group or a fold, with its largest causes. */
export interface FoldedRetries extends CauseGroup<RetryGroup & { readonly varies?: boolean }> {
  readonly causeCount: number;
  readonly isTruncated: boolean;
}

/** Like {@link listRetryGroups}, with the small groups of each step folded into one. */
export async function listFoldedRetries(sql: Sql): Promise<readonly FoldedRetries[]> {
  const all = [...(await readMembers(sql, undefined))].map(([fingerprint, members]) => ({
    ...members,
    fingerprint,
    count: members.subjects.size,
  }));
  if (all.length === 0) return [];
  const groups = foldCauses(all, ({ first }) => [first.name, first.machineId]);
  const named = groups.flatMap(({ causes }) => causes.slice(0, NAMED_CAUSES_MAX));
  const described = await describeGroups(
    sql,
    named.map((one) => [one.fingerprint, one]),
  );
  return groups.map(({ causes, ...group }) => ({
    ...group,
    // The items of one instance may have different causes.
    count: subjectsOf(causes).length,
    causeCount: causes.length,
    isTruncated: causes.some(({ first }) => first.isTruncated),
    causes: causes
      .slice(0, NAMED_CAUSES_MAX)
      .flatMap(({ fingerprint, varies }) =>
        described
          .filter((one) => one.fingerprint === fingerprint)
          .map((one) => ({ ...one, varies })),
      ),
  }));
}

function subjectsOf(groups: readonly Members[]): readonly string[] {
  return [...new Set(groups.flatMap(({ subjects }) => [...subjects]))];
}

/** The machine and subjects of a group, or of a fold of `machine`; undefined if no instance is in it any more. */
export async function findRetryGroup(
  sql: Sql,
  fingerprint: string,
  machine: string | undefined,
): Promise<{ readonly machineId: string; readonly subjects: readonly string[] } | undefined> {
  const fold = machine === undefined ? undefined : parseFold(fingerprint);
  const found = [...(await readMembers(sql, machine))]
    .filter(([own, { first }]) =>
      fold ? first.name === fold.scope && !fold.except.includes(own) : own === fingerprint,
    )
    .map(([, members]) => members);
  return found[0] && { machineId: found[0].first.machineId, subjects: subjectsOf(found) };
}

async function readMembers(
  sql: Sql,
  machine: string | undefined,
): Promise<ReadonlyMap<string, Members>> {
  const rows = await sql.query<ErrorRow>("list retried errors", LIST_ERRORS, [
    machine ?? null,
    CALLS_MAX,
  ]);
  const groups = new Map<string, Members>();
  for (const row of rows) {
    const error: ErrorRecord | undefined = row.error === null ? undefined : JSON.parse(row.error);
    const { fingerprint } = causeOf({
      consumer: row.machineId,
      reason: "retry",
      eventType: row.name,
      error,
    });
    const group = groups.get(fingerprint) ?? { first: row, subjects: new Set() };
    for (const subject of row.subjects) group.subjects.add(subject);
    group.varies = row !== group.first;
    groups.set(fingerprint, group);
  }
  return groups;
}

async function describeGroups(
  sql: Sql,
  groups: readonly (readonly [string, Members])[],
): Promise<readonly RetryGroup[]> {
  const firsts = groups.map(([, { first }]) => first);
  const [samples, redaction] = await Promise.all([
    sql.query<{ retries: readonly StoredRetry[] | null }>("read retry samples", READ_SAMPLES, [
      firsts.map(({ machineId }) => machineId),
      firsts.map(({ subjects }) => subjects[0]),
      firsts.map(({ ref }) => ref),
    ]),
    readDisplayRedaction(sql),
  ]);
  return groups.flatMap(
    (
      [
        fingerprint,
        {
          first: {
            machineId,
            subjects: [subject],
          },
          subjects,
        },
      ],
      at,
    ) => {
      const [stored] = samples[at]?.retries ?? [];
      if (stored === undefined) return []; // the call ended between the two reads
      const { items: _items, ...retry } = toRetry(stored, redaction.of(machineId));
      return { fingerprint, machineId, count: subjects.size, subject, ...retry };
    },
  );
}
