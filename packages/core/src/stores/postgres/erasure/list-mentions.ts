import { LISTED_MAX } from "../../../operations/erasure/erasure.ts";
import type { Sql } from "../sql.ts";
import {
  HISTORY_TO_ERASE_SQL,
  IS_EVENT,
  IS_LETTER,
  IS_OUTBOX_MESSAGE,
  IS_RESULT,
  IS_SCHEDULED,
  instancesOf,
  OF_INSTANCE,
  TEXT_OF,
} from "./erased-tables.ts";
import { type ErasureValues, mentions, namedQuery } from "./named-query.ts";
import type { SealedSearch } from "./search-sealed.ts";

const KEY = "machine_id || '/' || subject";
/** An event's instances, without those that a route only could have reached. */
const OWNERS = `ARRAY(
  SELECT o FROM unnest(${instancesOf("x")}) o, split_part(o, '/', 1) m, substr(o, strpos(o, '/') + 1) s
  WHERE m = x.machine_id OR starts_with(x.topic, '@')
    OR EXISTS (SELECT FROM sagascope.instance i WHERE i.machine_id = m AND i.subject = s)
    OR EXISTS (SELECT FROM sagascope.history h WHERE h.machine_id = m AND h.subject = s)
    OR EXISTS (SELECT FROM sagascope.dead_letter l WHERE l.machine_id = m AND l.subject = s))`;

const has = (columns: string): string => mentions(columns, ":listedPatterns");
const isNear = (columns: string): string => `NOT ${mentions(columns, ":sameCasePatterns")}`;
const mentioning = (table: keyof typeof TEXT_OF, isErased: string, owners = `ARRAY[${KEY}]`) =>
  `SELECT subject, ${owners} AS owners, ${isNear(TEXT_OF[table])} AS is_near
   FROM sagascope.${table} x WHERE NOT (${isErased}) AND ${has(TEXT_OF[table])}`;
const mentioningOutbox = (table: string) => `
  SELECT coalesce(key, ''), '{}', ${isNear(TEXT_OF.outbox_message)}
  FROM sagascope.${table} x WHERE ${IS_OUTBOX_MESSAGE} IS NOT TRUE AND ${has(TEXT_OF.outbox_message)}`;

const LIST_MENTIONS = `
  SELECT subject, key, bool_and(is_near) AS "isNear" FROM (
    ${mentioning("instance", OF_INSTANCE)}
    UNION ALL ${mentioning("history", HISTORY_TO_ERASE_SQL)}
    UNION ALL ${mentioning("history_result", IS_RESULT)}
    UNION ALL ${mentioning("effect", OF_INSTANCE)}
    UNION ALL ${mentioning("event", IS_EVENT, OWNERS)}
    UNION ALL ${mentioning("scheduled_event", IS_SCHEDULED, OWNERS)}
    UNION ALL ${mentioning("dead_letter", IS_LETTER)}
    UNION ALL SELECT subject, ARRAY[${KEY}], o.is_near FROM sagascope.dead_letter x
      JOIN (SELECT letter_id, ${isNear("errors")} AS is_near FROM sagascope.dead_letter_occurrence WHERE ${has("errors")}) o
        ON o.letter_id = x.id WHERE NOT ${IS_LETTER}
    UNION ALL ${mentioningOutbox("outbox_message")}
    UNION ALL ${mentioningOutbox("outbox_dead_letter")}) m
  LEFT JOIN LATERAL unnest(owners) AS key ON true
  GROUP BY 1, 2 ORDER BY 1, 2 LIMIT ${LISTED_MAX + 1}`;

/** Data that mentions the customer. */
export interface Mention {
  readonly subject: string;
  /** Its instance, as `machine/subject`; null for a message that belongs to none. */
  readonly key: string | null;
  /** Whether it only has one of the customer's ids in another case. */
  readonly isNear: boolean;
}

/** The mentions outside a scope. */
export async function listMentions(
  sql: Sql,
  scope: Omit<ErasureValues, "id" | "afterSeq" | "until"> & { readonly sealed: SealedSearch },
): Promise<Mention[]> {
  const readable = await namedQuery<Mention>(sql, "list mentions", LIST_MENTIONS, scope);
  const erased = new Set(scope.letterIds);
  const sealed = scope.sealed.mentions.filter(({ id }) => !erased.has(id));
  return [...readable, ...sealed.map(({ subject, isNear }) => ({ subject, key: null, isNear }))];
}
