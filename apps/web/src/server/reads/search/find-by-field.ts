import {
  fieldLookupsOf,
  findInstancesByAddress,
  findOrdersByField,
} from "@sagascope/core/internal";
import { MASK } from "@sagascope/core/internal/masks";
import { fromPrisma } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import type { SearchableField } from "../instances/searchable-fields.ts";
import { readRedaction, shownFieldValue } from "../redacted.ts";

/**
 * The most index entries read for each field and each interpretation of the search text. Only these entries are ranked.
 */
const ENTRIES_MAX = 200;

/** An instance or observed order with a searchable field that matches. */
export interface FieldMatch {
  /** Empty for an observed order. */
  readonly machineId: string;
  readonly subject: string;
  readonly field: string;
  /** Masked for display. */
  readonly value: string;
  /** Distinguishes the values of one search, which masking may make look alike. */
  readonly valueNo?: number;
  /** Whether the search text equals the whole value or its last words, as opposed to being only a prefix. */
  readonly exact: boolean;
}

/** Find instances and observed orders by the value of a searchable field. A masked e-mail address matches only as a whole. */
export async function findByField(
  prisma: PrismaClient,
  text: string,
  fields: readonly SearchableField[],
): Promise<FieldMatch[]> {
  const lookups = fieldLookupsOf(text, fields);
  if (lookups.length === 0) return [];
  const ends = lookups.map(({ key, suffix }) => key + suffix);
  // The key's upper bound is applied outside the subquery. Inside it, the planner would see a narrow range, and would
  // read and sort all of that range.
  const plain = await prisma.$queryRaw<FieldMatch[]>`
    SELECT v.machine_id AS "machineId", v.subject, l.field, v.value, v.key = l.key AS exact
    FROM unnest(${lookups.map(({ id }) => id)}::int[], ${lookups.map(({ field }) => field)}::text[],
                ${lookups.map(({ key }) => key)}::text[], ${ends}::text[]) AS l (id, field, key, before)
    CROSS JOIN LATERAL (
      SELECT machine_id, subject, value, key FROM sagascope.instance_field
      WHERE field_id = l.id AND key >= l.key ORDER BY key LIMIT ${ENTRIES_MAX}) v
    WHERE v.key < l.before
    ORDER BY exact DESC LIMIT ${ENTRIES_MAX}`;
  const sql = fromPrisma(prisma);
  const digested = [];
  for (const address of new Set(lookups.flatMap((one) => one.address ?? []))) {
    const found = await findInstancesByAddress(sql, address, ENTRIES_MAX);
    const isAsked = (field: string): boolean =>
      lookups.some((one) => one.field === field && one.address === address);
    digested.push(...found.filter(({ field }) => isAsked(field)));
  }
  // A limited role sees no observer's field.
  const orders = fields.some(({ machineId }) => machineId === "")
    ? await findOrdersByField(sql, text)
    : [];
  const all = [...plain, ...orders.map((match) => ({ ...match, machineId: "" }))];
  const redaction = await readRedaction(prisma);
  const masked = all.map((match) => ({
    ...match,
    valueNo: all.findIndex(({ value }) => value === match.value),
    value: shownFieldValue(match.field, match.value, redaction.of(match.machineId)),
  }));
  // The last of a subject's equal matches is shown, which for an unmasked address is the one with its value.
  return [...digested.map((match) => ({ ...match, value: MASK, exact: true })), ...masked];
}
