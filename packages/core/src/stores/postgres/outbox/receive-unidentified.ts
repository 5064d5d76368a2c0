import type { PlanReception } from "../../../ports/intake-store.ts";
import { writeDeadLetters } from "../commit/write-dead-letters.ts";
import type { SqlPool } from "../sql.ts";
import { lookUpAndInsert } from "./publish-events.ts";

/** Creates the row if necessary, and locks it, so that a successor waits for what its predecessor is storing. */
const LOCK = `
  INSERT INTO sagascope.setting AS s (key, value) VALUES ($1, '{}')
  ON CONFLICT (key) DO UPDATE SET updated_at = excluded.updated_at
  RETURNING s.value::text AS stored, floor(extract(epoch FROM clock_timestamp()) * 1000)::float8 AS "nowMs"`;

const WRITE = "UPDATE sagascope.setting SET value = $2::json WHERE key = $1";

/** See `IntakeStore.receiveUnidentified`. */
export function receiveUnidentified(
  pool: SqlPool,
  key: string,
  storedAtMs: number | undefined,
  plan: PlanReception,
): Promise<void> {
  return pool.transaction("receive messages", async (sql) => {
    const [{ stored = "{}", nowMs = 0 } = {}] = await sql.query<{
      stored?: string;
      nowMs?: number;
    }>("read recent messages", LOCK, [key]);
    const { recent, events, deadLetters } = plan(JSON.parse(stored), nowMs);
    const operation = "write recent messages";
    await sql.batch(operation, [
      { operation, text: WRITE, values: [key, JSON.stringify(recent)] },
      ...writeDeadLetters(deadLetters),
    ]);
    await lookUpAndInsert(sql, events, "received", undefined, storedAtMs);
  });
}
