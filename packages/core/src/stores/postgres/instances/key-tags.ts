// The tag in a new instance's idempotency keys: the database's random id, followed by the number of deleted instances with the
// same machine and subject, if there are any. A backup has both, so a start that is sent again after a restore gets the same keys.

import { keyTagOf } from "../../../ports/key-tag.ts";
import type { StepCommit } from "../../../ports/step-commit.ts";
import { overRows } from "../over-rows.ts";
import type { Sql } from "../sql.ts";
import type { Statement } from "../statement.ts";
import { preStartTimersOf } from "../timers/kept-timers.ts";

/** The key of the setting with the database's id. Tests that assert whole keys set it to an empty string, which gives no tags. */
export const INSTALLATION_SETTING = "keys.installation";

/** Counts deleted per statement; small, so that no lock is held for long. */
const EXPIRED_MAX = 5_000;

/** A SQL expression for the tag of a subject's first instance. */
export const FIRST_KEY_TAG: string = `(
  SELECT nullif(value #>> '{}', '') FROM sagascope.setting WHERE key = '${INSTALLATION_SETTING}')`;

const tagAfter = (deletedCount: string): string =>
  `${FIRST_KEY_TAG} || coalesce('-' || ${deletedCount}, '')`;

const digestOf = (row: string): string =>
  `sagascope.instance_digest(${row}.machine_id, ${row}.subject)`;

/** A SQL expression for the tag with which an instance with the row's machine and subject would be created. */
export const keyTagSql = (row: string): string =>
  tagAfter(`(SELECT count FROM sagascope.deleted_instance WHERE digest = ${digestOf(row)})`);

/** A count that is in use must not expire, or the next instance could get the same tag again. */
const check = overRows(
  "check key tags",
  { machine_id: "text", subject: "text", tag: "text" },
  (rows) => `
  WITH created AS MATERIALIZED (SELECT ${digestOf("k")} AS digest, k.tag FROM ${rows} k
    WHERE NOT EXISTS (SELECT ${preStartTimersOf("k")} OFFSET 0)), used AS (
    UPDATE sagascope.deleted_instance SET expires_on = NULL WHERE digest = ANY (ARRAY(SELECT digest FROM created))
    RETURNING digest, count)
  SELECT sagascope.expect_rows('key tag', $4::int, count(*)::int) FROM created LEFT JOIN used USING (digest)
  WHERE tag IS NOT DISTINCT FROM ${tagAfter("used.count")}`,
);

/**
 * The statement that fails unless new instances have the right tags, and have received the events that arrived before them.
 * It must follow their insertion, which waits for the deletion of an earlier instance, so that it sees that deletion's count.
 */
export function checkKeyTags(created: readonly StepCommit[]): Statement {
  const rows = created.map(({ machineId, subject, instance }) => [
    machineId,
    subject,
    keyTagOf(instance?.snapshot) ?? null,
  ]);
  return check(rows, rows.length);
}

const EXPIRE = `
  WITH expired AS (
    DELETE FROM sagascope.deleted_instance WHERE digest = ANY (ARRAY(
      SELECT digest FROM sagascope.deleted_instance WHERE expires_on <= current_date ORDER BY expires_on LIMIT $1
      FOR UPDATE SKIP LOCKED))
    RETURNING 1)
  SELECT count(*)::int AS count FROM expired`;

/** Delete the counts of subjects that have had no instance for a year. */
export async function expireDeletionCounts(sql: Sql): Promise<void> {
  for (;;) {
    const [row] = await sql.query<{ count: number }>("expire deletion counts", EXPIRE, [
      EXPIRED_MAX,
    ]);
    if ((row?.count ?? 0) < EXPIRED_MAX) return;
  }
}
