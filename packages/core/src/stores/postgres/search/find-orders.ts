import { MASK } from "../../../kernel/redaction/mask.ts";
import { addressOf, fieldKeyOf } from "../../../projects/searchable-fields.ts";
import type { Sql } from "../sql.ts";

/** The most index entries that are read for each field and each reading of the text. */
const ENTRIES_MAX = 200;
/** A shorter text matches only whole words. */
const PREFIX_MIN = 3;
const LAST = "\u{10ffff}";

/** The key of an e-mail address. No other key has punctuation. */
export const addressKeyOf = (salt: string, address: string): string =>
  `'#' || encode(sagascope.address_digest(${salt}, ${address}), 'hex')`;

const LIST_FIELDS =
  "SELECT id, field FROM sagascope.searchable_field WHERE machine_id = '' AND NOT retired";

/** The key's upper bound is applied outside the subquery, where it cannot make the planner read and sort its whole range. */
const FIND = `
  WITH lookup AS MATERIALIZED (
    SELECT f.id, f.field, k.key, k.key || l.suffix AS before
    FROM unnest($1::int[], $2::text[], $3::boolean[], $4::text[]) AS l (id, text, is_address, suffix)
    JOIN sagascope.searchable_field f ON f.id = l.id,
    LATERAL (SELECT CASE WHEN l.is_address THEN ${addressKeyOf("f.salt", "l.text")} ELSE l.text END COLLATE "C" AS key) k)
  SELECT e.subject, l.field, v.value, v.key = l.key AS exact FROM lookup l
  CROSS JOIN LATERAL (
    SELECT order_id, value, key FROM sagascope.order_field WHERE field_id = l.id AND key >= l.key ORDER BY key LIMIT ${ENTRIES_MAX}) v
  JOIN sagascope.observed_order o ON o.id = v.order_id
  CROSS JOIN LATERAL (SELECT subject FROM sagascope.event WHERE seq = o.last_seq AND recorded_at = o.last_at LIMIT 1) e
  WHERE v.key < l.before ORDER BY exact DESC, o.last_at DESC, v.value NULLS FIRST LIMIT ${ENTRIES_MAX}`;

/** One reading of a search text for one field: the range of keys from `key` up to `key + suffix`, and an e-mail address. */
export interface FieldLookup {
  readonly id: number;
  readonly field: string;
  readonly key: string;
  readonly suffix: string;
  readonly address: string | undefined;
}

/** An observed order with a searchable field that matches. */
export interface OrderMatch {
  readonly subject: string;
  readonly field: string;
  readonly value: string;
  /** Whether the text equals the whole value or its last words, and is not only a prefix. */
  readonly exact: boolean;
}

/** The text can be a value (`Mara Lindqvist`), a prefix (`lindq`), or a field's name and a value (`customer: mara`). */
export function fieldLookupsOf(
  text: string,
  fields: readonly Pick<FieldLookup, "id" | "field">[],
): FieldLookup[] {
  const [, name = "", rest = ""] = /^([^\s:=]+)[\s:=]+(.+)$/s.exec(text) ?? [];
  const isNamed = (field: string): boolean =>
    [field, ...field.split(".")].some((one) => fieldKeyOf(one) === fieldKeyOf(name));
  return fields.flatMap(({ id, field }) =>
    (isNamed(field) ? [text, rest] : [text]).flatMap((value) => {
      const key = fieldKeyOf(value);
      const suffix = key.length < PREFIX_MIN ? "\u0001" : LAST;
      return key === "" ? [] : { id, field, key, suffix, address: addressOf(value) };
    }),
  );
}

/** The observed orders that a text finds by a searchable field, exact matches and the newest first. `sql` must see every machine. */
export async function findOrdersByField(sql: Sql, text: string): Promise<OrderMatch[]> {
  const fields = await sql.query<Pick<FieldLookup, "id" | "field">>(
    "list order fields",
    LIST_FIELDS,
  );
  const lookups = fieldLookupsOf(text, fields).flatMap(({ id, key, suffix, address }) => [
    [id, key, false, suffix],
    ...(address === undefined ? [] : [[id, address, true, "\u0001"]]),
  ]);
  if (lookups.length === 0) return [];
  const rows = await sql.query<Omit<OrderMatch, "value"> & { value: string | null }>(
    "find orders by field",
    FIND,
    [0, 1, 2, 3].map((column) => lookups.map((lookup) => lookup[column])),
  );
  return rows.map((row) => ({ ...row, value: row.value ?? MASK }));
}
