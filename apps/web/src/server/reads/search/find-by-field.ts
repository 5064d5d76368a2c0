import { fieldKeyOf, findInstancesByAddress } from "@sagascope/core/internal";
import { MASK } from "@sagascope/core/internal/masks";
import { fromPrisma } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import type { SearchableField } from "../instances/searchable-fields.ts";

/**
 * The most index entries read for each field and each interpretation of the search text. Only these entries are ranked.
 */
const ENTRIES_MAX = 200;
/** The minimum length for prefix matching. A shorter text matches only whole words. */
const PREFIX_MIN = 3;
const LAST = "\u{10ffff}";

/** An instance with a searchable field that matches. */
export interface FieldMatch {
  readonly machineId: string;
  readonly subject: string;
  readonly field: string;
  readonly value: string;
  /** Whether the search text equals the whole value or its last words, as opposed to being only a prefix. */
  readonly exact: boolean;
}

/**
 * Find instances by the value of a searchable field. The text can be a value (`Mara Lindqvist`), a prefix (`lindq`), or
 * a field name and a value (`customer: mara`). A masked e-mail address matches only as a whole.
 */
export async function findByField(
  prisma: PrismaClient,
  text: string,
  fields: readonly SearchableField[],
): Promise<FieldMatch[]> {
  const [, name = "", rest = ""] = /^([^\s:=]+)[\s:=]+(.+)$/s.exec(text) ?? [];
  const isNamed = (field: string): boolean =>
    [field, ...field.split(".")].some((one) => fieldKeyOf(one) === fieldKeyOf(name));
  const lookups = fields
    .flatMap(({ id, field }) =>
      (isNamed(field) ? [text, rest] : [text]).map((value) => ({
        id,
        field,
        key: fieldKeyOf(value),
      })),
    )
    .filter(({ key }) => key !== "");
  if (lookups.length === 0) return [];
  const ends = lookups.map(({ key }) => key + (key.length < PREFIX_MIN ? "\u0001" : LAST));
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
  const byAddress = (value: string) =>
    findInstancesByAddress(fromPrisma(prisma), value, ENTRIES_MAX);
  const digested = [
    ...(await byAddress(text)),
    ...(await byAddress(rest)).filter(({ field }) => isNamed(field)),
  ];
  // The last of a subject's equal matches is shown, which for an unmasked address is the one with its value.
  return [...digested.map((match) => ({ ...match, value: MASK, exact: true })), ...plain];
}
