import type {
  ImportedLetter,
  ImportedLetterStore,
  LetterPage,
} from "../../../ports/imported-letter-store.ts";
import { appendAudit } from "../audit/append-audit.ts";
import { conflictOf } from "../checked.ts";
import type { SqlPool } from "../sql.ts";
import { LETTER_COLUMNS, type LetterRow, toLetter } from "./find-letter.ts";

const IMPORTED = `
  SELECT ${LETTER_COLUMNS}, delivery_ids FROM sagascope.dead_letter WHERE project = $1 AND source = 'external'`;
const BY_MESSAGE_KEYS = `${IMPORTED} AND message_key = ANY ($2::text[]) ORDER BY captured_at, id`;
const BY_WORK_KEYS = `${IMPORTED} AND consumer = $2 AND work_key = ANY ($3::text[])`;
const PAGE = "consumer = $2 AND id > $3 ORDER BY id LIMIT $4";
const OPEN = `${IMPORTED} AND resolved_at IS NULL AND ${PAGE}`;
const WITHOUT_KEY = `${IMPORTED} AND message_key IS NULL AND ${PAGE}`;

/**
 * Finds dead letters that already record any of these delivery ids. It is a UNION of two branches, so that each uses
 * its own index.
 */
const DELIVERY_IDS = `
  SELECT id, delivery_ids FROM sagascope.dead_letter
  WHERE message_key = ANY ($3::text[]) AND source = 'external' AND project = $1 AND consumer = $2 AND delivery_ids && $5::text[]
  UNION
  SELECT id, delivery_ids FROM sagascope.dead_letter
  WHERE work_key = ANY ($4::text[]) AND project = $1 AND consumer = $2 AND delivery_ids && $5::text[]
  ORDER BY id`;

const REPLACE_DELIVERY_IDS = `
  UPDATE sagascope.dead_letter SET delivery_ids = $3::text[] WHERE id = $1 AND delivery_ids = $2::text[] RETURNING id`;

const SET_KEYS = `
  UPDATE sagascope.dead_letter l SET message_key = s.key
  FROM unnest($1::text[], $2::text[]) AS s (id, key) WHERE l.id = s.id AND l.message_key IS NULL`;

/**
 * Reserves a message key for a running command. The unique index resolves races; the NOT EXISTS condition keeps the
 * common conflict out of the server's error log.
 */
const RESERVE = `
  UPDATE sagascope.operator_command c SET message_key = $2
  WHERE id = $1 AND status = 'running' AND NOT EXISTS (
    SELECT FROM sagascope.operator_command o
    WHERE o.project = c.project AND o.message_key = $2 AND o.status IN ('waiting', 'running') AND o.id <> $1)
  RETURNING id`;

/**
 * Resolves imported dead letters, except those with an open operator command. A replay changes the queue before it
 * commits, and that change must not be mistaken for another tool's retry.
 */
const CLOSE = `
  UPDATE sagascope.dead_letter l SET resolved_at = clock_timestamp(), resolution = s.resolution
  FROM unnest($2::text[], $3::text[], $4::int[]) AS s (id, resolution, occurrences)
  WHERE l.id = s.id AND l.resolved_at IS NULL AND l.occurrences = s.occurrences AND NOT EXISTS (
    SELECT FROM sagascope.operator_command c
    WHERE c.project = $1 AND c.status IN ('waiting', 'running') AND NOT c.dry_run AND c.target ->> 'letterId' = l.id)
  RETURNING l.id`;

const EVENT_TYPES = `
  SELECT DISTINCT type FROM sagascope.event WHERE id = $1 AND source = $2 AND subject = $3 AND topic = $4`;

const NOTIFY = `SELECT pg_notify('sagascope_change', '{"d":1,"a":1}')`;

interface Row extends LetterRow {
  readonly delivery_ids: readonly string[] | null;
}

export function postgresImportedLetters(sql: SqlPool, project: string): ImportedLetterStore {
  const list = async (text: string, ...values: unknown[]): Promise<readonly ImportedLetter[]> => {
    const rows = await sql.query<Row>("list imported dead letters", text, [project, ...values]);
    return rows.map((row) => ({ ...toLetter(row), deliveryIds: row.delivery_ids ?? [] }));
  };
  const page = (text: string, { source, afterId, limit }: LetterPage) =>
    list(text, source, afterId, limit);
  return {
    listByMessageKeys: (keys) => list(BY_MESSAGE_KEYS, keys),
    listByWorkKeys: (source, keys) => list(BY_WORK_KEYS, source, keys),
    async listEventTypes({ id, source, subject, topic }) {
      const values = [id, source, subject, topic];
      const rows = await sql.query<{ type: string }>("list an event's types", EVENT_TYPES, values);
      return rows.map(({ type }) => type);
    },
    listOpen: (wanted) => page(OPEN, wanted),
    listWithoutMessageKey: (wanted) => page(WITHOUT_KEY, wanted),
    async listDeliveryIds({ source, messageKeys, workKeys, anyOf }) {
      const values = [project, source, messageKeys, workKeys, anyOf];
      type Found = Pick<Row, "id" | "delivery_ids">;
      const rows = await sql.query<Found>("list delivery ids", DELIVERY_IDS, values);
      return new Map(rows.map((row) => [row.id, row.delivery_ids ?? []]));
    },
    async replaceDeliveryIds(letterId, before, after) {
      const values = [letterId, before, after];
      return (await sql.query("replace delivery ids", REPLACE_DELIVERY_IDS, values)).length > 0;
    },
    async setMessageKeys(keys) {
      const columns = [keys.map(([id]) => id), keys.map(([, key]) => key)];
      await sql.query("set message keys", SET_KEYS, columns);
    },
    async reserveMessage(commandId, messageKey) {
      try {
        return (await sql.query("reserve message", RESERVE, [commandId, messageKey])).length > 0;
      } catch (error) {
        if (conflictOf(error) === undefined) throw error;
        return false;
      }
    },
    close: (closures) =>
      sql.transaction("close imported dead letters", async (tx) => {
        const rows = await tx.query<{ id: string }>("close imported dead letters", CLOSE, [
          project,
          closures.map(({ letterId }) => letterId),
          closures.map(({ resolution }) => resolution),
          closures.map(({ occurrences }) => occurrences),
        ]);
        if (rows.length === 0) return;
        const closed = new Set(rows.map(({ id }) => id));
        const audit = closures
          .filter(({ letterId }) => closed.has(letterId))
          .map((one) => one.audit);
        await appendAudit(tx, audit);
        await tx.query("notify of changes", NOTIFY);
      }),
  };
}
