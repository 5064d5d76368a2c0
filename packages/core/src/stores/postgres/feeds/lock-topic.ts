import type { Sql } from "../sql.ts";

/** Locks a topic by the hash of its name. A hash collision only makes two topics wait for each other. */
const LOCK_TOPIC = "SELECT pg_advisory_xact_lock(727074, hashtext($1))::text"; // as text: Prisma cannot read void

/**
 * Take the exclusive right to number a topic's events or place its cursors, until the transaction ends. A separate
 * statement, so that the next statement sees what the previous lock holder wrote.
 */
export async function lockTopic(sql: Sql, topic: string): Promise<void> {
  await sql.query("lock topic", LOCK_TOPIC, [topic]);
}
