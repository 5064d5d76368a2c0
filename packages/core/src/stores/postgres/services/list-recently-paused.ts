import { LASTING_SINCE } from "../retries/list-lasting-retries.ts";
import type { Sql } from "../sql.ts";
import { REGISTERED } from "./list-services.ts";

const LIST = `
  WITH paused AS MATERIALIZED (
    SELECT project, target FROM sagascope.service_pause WHERE ends_at IS NULL OR ends_at > ${LASTING_SINCE})
  SELECT target FROM paused
  UNION
  SELECT r.target FROM (${REGISTERED}) r WHERE EXISTS (TABLE paused) AND (r.project, r.limit_target) IN (TABLE paused)`;

/** The targets that are paused, directly or through their named limit, or whose pause ended in the last five minutes. */
export async function listRecentlyPaused(sql: Sql): Promise<readonly string[]> {
  const rows = await sql.query<{ target: string }>("list recently paused services", LIST);
  return rows.map(({ target }) => target);
}
