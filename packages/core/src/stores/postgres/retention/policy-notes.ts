import type { RetentionPolicy } from "../../../ports/retention.ts";
import type { LetterRetention } from "../../../projects/project.ts";
import { writeSetting } from "../settings.ts";
import type { Sql } from "../sql.ts";

const KEY_PREFIX = "retention.";

const LIST = `
  SELECT substr(key, ${KEY_PREFIX.length + 1}) AS project, value, updated_at AS "notedAt" FROM sagascope.setting
  WHERE key LIKE '${KEY_PREFIX}%' ORDER BY key`;

/** How long a project's workers keep finished data, in ms; data without a value is kept forever. */
export interface RetentionNote {
  readonly policy: RetentionPolicy;
  readonly letters: LetterRetention;
}

/** The retention policy that a worker reported at startup. */
export interface NotedRetention extends RetentionNote {
  readonly project: string;
  readonly notedAt: Date;
}

/**
 * Store a worker's retention policy for display only. The policy itself is configured in the worker's environment and
 * the project's code.
 */
export async function noteRetention(sql: Sql, project: string, note: RetentionNote): Promise<void> {
  await writeSetting(sql, KEY_PREFIX + project, note);
}

/** Each project's retention policy, as reported by its most recently started worker. */
export async function listRetention(sql: Sql): Promise<readonly NotedRetention[]> {
  const rows = await sql.query<{ project: string; value: RetentionNote; notedAt: Date }>(
    "list retention",
    LIST,
  );
  return rows.map(({ project, value, notedAt }) => ({ project, ...value, notedAt }));
}
