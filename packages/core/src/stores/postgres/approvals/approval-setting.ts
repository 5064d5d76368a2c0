import { appendAudit } from "../audit/append-audit.ts";
import { isSettingEnabled, writeSetting } from "../settings.ts";
import type { Sql, SqlPool } from "../sql.ts";

/** The key of the approval setting. The trigger `replay_job_approved` reads it too. */
const KEY = "approval.required";

/**
 * Whether erasures, and bulk jobs other than dry runs, need approval by a second person. False unless an admin turned
 * it on.
 */
export async function isApprovalRequired(sql: Sql): Promise<boolean> {
  return isSettingEnabled(sql, KEY);
}

/** Turn approval on or off. Audited in the same transaction. */
export async function setApprovalRequired(
  pool: SqlPool,
  isRequired: boolean,
  actor: string,
): Promise<void> {
  await pool.transaction("set approval", async (sql) => {
    await writeSetting(sql, KEY, isRequired);
    const outcome = isRequired ? "enabled" : "disabled";
    await appendAudit(sql, [
      { actor, action: "approval", target: "approval setting", outcome, detail: {} },
    ]);
  });
}
