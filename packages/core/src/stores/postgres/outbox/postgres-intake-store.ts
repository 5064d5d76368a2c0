import type { IntakeStore } from "../../../ports/intake-store.ts";
import type { Sql } from "../sql.ts";
import { lookUpAndInsert } from "./publish-events.ts";

/** No index has the topic or the type, so only this many of the newest events are read. */
const RECENT_EVENTS = 20_000;

const CONSUMED_TYPES = `
  SELECT DISTINCT type FROM sagascope.subscription WHERE topic = $1 AND (type <> '*' OR kind = 'relay')`;

const CONSUMED_OR_FED_TYPES = `${CONSUMED_TYPES}
  UNION SELECT json_array_elements_text(coalesce(nullif(type_filter, 'null'), '["*"]')::json)
  FROM sagascope.feed WHERE topic = $1 AND declared`;

const TYPES_WITH_SUBJECT = `
  SELECT DISTINCT type FROM (SELECT topic, type, subject FROM sagascope.event ORDER BY seq DESC LIMIT ${RECENT_EVENTS}) recent
  WHERE topic = $1 AND subject <> ''`;

/** Stores broker messages the same way as events received over HTTP. */
export function postgresIntakeStore(
  sql: Sql,
): Pick<IntakeStore, "receive" | "listConsumedTypes" | "listTypesWithSubject"> {
  const listTypes = async (operation: string, text: string, topic: string) =>
    (await sql.query<{ type: string }>(operation, text, [topic])).map(({ type }) => type);
  return {
    listConsumedTypes: (topic, includesFeeds) =>
      includesFeeds
        ? listTypes("list consumed or fed types", CONSUMED_OR_FED_TYPES, topic)
        : listTypes("list consumed types", CONSUMED_TYPES, topic),
    listTypesWithSubject: (topic) =>
      listTypes("list types with a subject", TYPES_WITH_SUBJECT, topic),
    receive: (events, storedAtMs) =>
      lookUpAndInsert(sql, events, "received", undefined, storedAtMs),
  };
}
