import type { LetterRecord } from "../../../ports/records.ts";
import type { Sql } from "../sql.ts";
import { isDeliveredAs } from "./event-identity.ts";

const FIND_OVERTAKING = `
  SELECT DISTINCT later.type
  FROM sagascope.dead_letter l
  CROSS JOIN LATERAL (
    SELECT e.seq, e.subject FROM sagascope.event e WHERE e.id = l.envelope_id AND ${isDeliveredAs("e", "l")} ORDER BY e.seq DESC LIMIT 1) own
  JOIN sagascope.event later ON later.subject = own.subject AND later.seq > own.seq AND later.topic = l.topic
  WHERE l.id = $1 AND own.subject <> ''
    AND NOT EXISTS (SELECT FROM sagascope.delivery d WHERE d.event_seq = later.seq AND d.project = l.project AND d.sink = l.consumer)
    AND NOT EXISTS (
      SELECT FROM sagascope.dead_letter failed
      WHERE failed.envelope_id = later.id AND failed.project = l.project AND failed.consumer = l.consumer
        AND failed.resolution IS DISTINCT FROM 'replayed' AND ${isDeliveredAs("later", "failed")})
  ORDER BY 1`;

/** See `LaneStore.findOvertakingTypes`. */
export async function findOvertakingTypes(
  sql: Sql,
  { id }: Pick<LetterRecord, "id">,
): Promise<readonly string[]> {
  const rows = await sql.query<{ type: string }>("find overtaking events", FIND_OVERTAKING, [id]);
  return rows.map(({ type }) => type);
}
