import type { Finding } from "../../../operations/incidents/incident.ts";
import { type LastLookup, maskLastLookup } from "../../../ports/last-lookup.ts";
import { LOOKUP_PREFIX, stepOfCompensation } from "../../../sagas/saga-names.ts";
import { HAS_FAILING_LOOKUPS } from "../instances/pending-sql.ts";
import { readDisplayRedaction } from "../projects/read-redaction.ts";
import type { Sql } from "../sql.ts";

/** A follow-up has a ref of its own, and the key of the call that it asks about. */
const ASKED_REF = `CASE WHEN starts_with(e.ref, '${LOOKUP_PREFIX}') THEN coalesce((
  SELECT asked.ref FROM sagascope.effect asked
  WHERE asked.machine_id = e.machine_id AND asked.subject = e.subject AND asked.idempotency_key = e.idempotency_key
  ORDER BY asked.revision, asked.id LIMIT 1), e.src) ELSE e.ref END`;

/** A query for the pending calls whose lookups keep missing. `name` is the step or compensation, without an item's index. */
export const FAILING_LOOKUPS = `
  SELECT e.id, e.machine_id, e.subject, e.last_lookup, substring(${ASKED_REF} FROM '^[^[#]*') AS name
  FROM sagascope.effect e WHERE ${HAS_FAILING_LOOKUPS}`;

/** The samples are a group's oldest and newest call. */
const LIST_GROUPS = `
  SELECT g.*, (
    SELECT json_agg(json_build_object('subject', e.subject, 'lookup', e.last_lookup, 'call', sagascope.whole(e.call, true)) ORDER BY e.id)
    FROM sagascope.effect e WHERE e.id = ANY (g.ids)) AS samples
  FROM (
    SELECT machine_id AS machine, name, count(DISTINCT subject)::int AS count, ARRAY[min(id), max(id)] AS ids,
           count(DISTINCT last_lookup ->> 'error') > 1 AS varies,
           min(last_lookup #>> '{misses,since}') AS first, max(last_lookup #>> '{misses,since}') AS last
    FROM (${FAILING_LOOKUPS}) failing GROUP BY 1, 2) g`;

interface Sample {
  readonly subject: string;
  readonly lookup: LastLookup;
  readonly call: unknown;
}

interface Row extends Record<"machine" | "name" | "first" | "last", string> {
  readonly count: number;
  readonly varies: boolean;
  readonly samples: readonly [Sample, ...Sample[]];
}

/** For each step, the sagas whose pending calls cannot end, because their lookups keep failing or finding nothing. */
export async function findLookupGroups(sql: Sql): Promise<readonly Finding[]> {
  const rows = await sql.query<Row>("list failing lookups", LIST_GROUPS);
  if (rows.length === 0) return [];
  const redaction = await readDisplayRedaction(sql);
  return rows.map(({ machine, name, count, varies, first, last, samples }) => {
    const undone = stepOfCompensation(name);
    const errorOf = ({ lookup, call }: Sample): string => {
      const mask = (text: string): string => redaction.of(machine).redactErrorText(text, call);
      const error = maskLastLookup(lookup, mask)?.error;
      return error ? `the lookup fails: ${error}` : "the lookup does not find an accepted call";
    };
    return {
      consumer: machine,
      name: undone ?? name,
      isCompensation: undone !== undefined,
      samples: samples.map((one) => ({ subject: one.subject, error: errorOf(one) })),
      varies,
      firstAt: new Date(first),
      lastAt: new Date(last),
      isUrgent: true,
      part: {
        kind: "lookups",
        id: `lookups ${machine} ${name}`,
        count,
        subject: samples[0].subject,
        filter: { machine, lookups: name },
      },
    };
  });
}
