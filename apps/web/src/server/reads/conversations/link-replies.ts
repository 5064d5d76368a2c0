import type pg from "pg";
import { type ConversationScope, isInScope, scopeValues } from "./conversation-scope.ts";

interface Linkable {
  readonly seq: string;
  readonly causationId: string | null;
  readonly isReply: boolean;
}

const REPLIES_MAX = 500;

/** SQL for whether an event may be a reply that does not name its cause. Other events' envelopes are not read. */
export const IS_REPLY = `CASE WHEN causation_id IS NULL AND revision IS NULL THEN strpos(envelope::text, '"requestid"') > 0 ELSE false END`;

/** $1 and $2 the scope, $3 the replies' positions. A command that was sent again keeps its `requestid`. */
const FIND_COMMANDS = `
  SELECT reply.seq::text, command.id FROM sagascope.event reply CROSS JOIN LATERAL (
    SELECT e.id FROM sagascope.event e
    WHERE ${isInScope("e")} AND e.subject = reply.subject AND e.seq < reply.seq AND e.revision IS NOT NULL
      AND sagascope.event_key(e.envelope, '/requestid') = sagascope.event_key(reply.envelope, '/requestid')
    ORDER BY e.seq DESC LIMIT 1) command
  WHERE reply.seq = ANY($3::bigint[])`;

/** Give each reply to a saga's request its command as the cause. A reply has to repeat only the `requestid`. */
export async function linkReplies<Row extends Linkable>(
  pool: pg.Pool,
  scope: ConversationScope,
  rows: readonly Row[],
): Promise<readonly Row[]> {
  const seqs = rows.flatMap(({ isReply, seq }) => (isReply ? seq : [])).slice(0, REPLIES_MAX);
  if (seqs.length === 0) return rows;
  const found = await pool.query<{ seq: string; id: string }>(FIND_COMMANDS, [
    ...scopeValues(scope),
    seqs,
  ]);
  const commands = new Map(found.rows.map(({ seq, id }) => [seq, id]));
  return rows.map((row) => ({ ...row, causationId: commands.get(row.seq) ?? row.causationId }));
}
