import { appendAudit } from "../audit/append-audit.ts";
import type { Sql, SqlPool } from "../sql.ts";

/** The trigger `replay_job_approved` reads this key too. */
const READ = "SELECT value FROM sagascope.setting WHERE key = 'approval.required'";
const WRITE = `
  INSERT INTO sagascope.setting (key, value) VALUES ('approval.required', $1::json)
  ON CONFLICT (key) DO UPDATE SET value = excluded.value, updated_at = clock_timestamp()`;

/** Whether real bulk jobs and erasures need a second person. False unless an admin turned it on. */
export async function isApprovalRequired(sql: Sql): Promise<boolean> {
  const [row] = await sql.query<{ value: unknown }>("read setting", READ);
  return row?.value === true;
}

/** Turn approval on or off. Audited in the same transaction. */
export async function setApprovalRequired(
  pool: SqlPool,
  isRequired: boolean,
  actor: string,
): Promise<void> {
  await pool.transaction("set approval", async (sql) => {
    await sql.query("write setting", WRITE, [JSON.stringify(isRequired)]);
    const outcome = isRequired ? "enabled" : "disabled";
    await appendAudit(sql, [
      { actor, action: "approval", target: "approval setting", outcome, detail: {} },
    ]);
  });
}
