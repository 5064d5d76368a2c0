import { appendAudit } from "../audit/append-audit.ts";
import { isSettingEnabled, writeSetting } from "../settings.ts";
import type { Sql, SqlPool } from "../sql.ts";

const KEY = "asyncapi.public";

/** Whether documents can be read without signing in. False unless an admin enabled it. */
export async function arePagesPublic(sql: Sql): Promise<boolean> {
  return isSettingEnabled(sql, KEY);
}

/** Enable or disable public access to documents. Audited in the same transaction. */
export async function setPagesPublic(
  pool: SqlPool,
  isPublic: boolean,
  actor: string,
): Promise<void> {
  await pool.transaction("set public pages", async (sql) => {
    await writeSetting(sql, KEY, isPublic);
    await appendAudit(sql, [
      {
        actor,
        action: "asyncapi.public",
        target: "AsyncAPI pages",
        outcome: isPublic ? "opened" : "closed",
        detail: {},
      },
    ]);
  });
}
