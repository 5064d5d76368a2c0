import type { SubjectFacts } from "../../../operations/diagnosis/subject-facts.ts";
import type { Sql } from "../sql.ts";

const RELAYING_MAX = 100;

/**
 * Reads the consumers of each topic, and the subjects' pending relay deliveries. A queue's `*` subscription is not
 * counted as a consumer, because it exists only to dead-letter unknown types. The delivery lookup uses the same
 * expressions as `delivery_subject_idx`.
 */
const READ_COMMANDS = `
  SELECT
    (SELECT coalesce(json_agg(r), '[]') FROM (
       SELECT topic, CASE WHEN type <> '*' THEN json_build_array(type) END AS types
       FROM sagascope.subscription WHERE kind = 'relay' OR type <> '*'
       UNION ALL SELECT topic, type_filter::json FROM sagascope.feed WHERE declared) r) AS outlets,
    (SELECT coalesce(json_agg(r), '[]') FROM (
       SELECT d.subject, d.sink AS relay,
              (SELECT e.type FROM sagascope.event e WHERE e.seq = d.event_seq AND e.recorded_at = d.event_at) AS type
       FROM unnest($1::text[]) s (subject)
       JOIN sagascope.delivery d ON hashtext(d.subject) = hashtext(s.subject) AND d.subject = s.subject AND d.kind = 'relay'
       LIMIT ${RELAYING_MAX}) r) AS relaying`;

type CommandFacts = Pick<SubjectFacts, "outlets" | "relaying">;

/**
 * Read the consumers (relays, feeds and routes) that can deliver the commands that these subjects publish, and their
 * pending relay deliveries. A role limited to some machines has no access to this data.
 */
export async function readCommandFacts(
  sql: Sql,
  subjects: readonly string[],
): Promise<CommandFacts> {
  const [row = {}] = await sql.query<CommandFacts>("read command deliveries", READ_COMMANDS, [
    subjects,
  ]);
  return row;
}
