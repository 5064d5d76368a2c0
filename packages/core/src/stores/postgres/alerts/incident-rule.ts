import type { AlertRule } from "../../../alerts/alert-rule.ts";
import type { Sql, SqlPool } from "../sql.ts";
import { saveRule } from "./edit-alerts.ts";

const NAME = "Incidents";

/** Serializes the admins who add a channel at the same time. */
const LOCK_RULES = "LOCK TABLE sagascope.alert_rule IN SHARE ROW EXCLUSIVE MODE";
const LIST_RULES = `
  SELECT id, name, channels, signal = 'incident' AND enabled AND machine_id IS NULL AND quiet IS NULL AND threshold <= 1 AS "isGeneral"
  FROM sagascope.alert_rule ORDER BY created_at`;

const LIST_LIMITS = `
  SELECT DISTINCT machine_id AS name FROM sagascope.alert_rule r
  WHERE signal = 'incident' AND enabled AND EXISTS (SELECT FROM sagascope.alert_channel c WHERE c.id = ANY (r.channels)) ORDER BY 1`;

/** Add a channel to the rule that reports every incident at any hour, and create that rule if there is none. Audited. */
export function notifyOfIncidents(pool: SqlPool, channelId: string, actor: string): Promise<void> {
  return pool.transaction("notify of incidents", async (sql) => {
    await sql.query("lock rules", LOCK_RULES);
    const rules = await sql.query<
      Pick<AlertRule, "id" | "name" | "channels"> & { isGeneral: boolean }
    >("rules", LIST_RULES);
    let freeName = NAME;
    for (let n = 2; rules.some(({ name }) => name === freeName); n += 1) freeName = `${NAME} ${n}`;
    const {
      id = "",
      name = freeName,
      channels = [],
    } = rules.find(({ isGeneral }) => isGeneral) ?? {};
    const rule: AlertRule = {
      id,
      name,
      signal: "incident",
      threshold: 1,
      machineId: undefined,
      channels: [...new Set([...channels, channelId])],
      quiet: undefined,
      enabled: true,
    };
    await saveRule({ ...sql, transaction: (_operation, run) => run(sql) }, rule, actor);
  });
}

/** Whose incidents reach a channel: all, or those of these machines, consumers and projects, which may be none. */
export async function readIncidentCoverage(sql: Sql): Promise<"all" | readonly string[]> {
  const limits = await sql.query<{ name: string | null }>("list incident rules", LIST_LIMITS);
  return limits.some(({ name }) => name === null)
    ? "all"
    : limits.flatMap(({ name }) => name ?? []);
}
