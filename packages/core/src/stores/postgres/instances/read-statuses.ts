import type { DisplayStatus } from "../../../kernel/display-status.ts";
import type { Sql } from "../sql.ts";
import { readChartTraits } from "./chart-traits.ts";
import { displayStatusSql } from "./display-status-sql.ts";

const READ = `
  SELECT k.n::int, found.status FROM unnest($1::text[], $2::text[]) WITH ORDINALITY AS k (machine_id, subject, n)
  CROSS JOIN LATERAL (
    SELECT ${displayStatusSql("$3::jsonb")} AS status FROM sagascope.instance i
    WHERE i.machine_id = k.machine_id AND i.subject = k.subject LIMIT 1) AS found`;

/** Add each instance's status to its row, keeping the order. A row whose instance does not exist is dropped. */
export async function withDisplayStatus<
  Row extends { readonly machineId: string; readonly subject: string },
>(sql: Sql, rows: readonly Row[]): Promise<(Row & { readonly displayStatus: DisplayStatus })[]> {
  if (rows.length === 0) return [];
  const found = await sql.query<{ n: number; status: DisplayStatus }>("read statuses", READ, [
    rows.map(({ machineId }) => machineId),
    rows.map(({ subject }) => subject),
    await readChartTraits(sql),
  ]);
  const statuses = new Map(found.map(({ n, status }) => [n - 1, status]));
  return rows.flatMap((row, at) => {
    const displayStatus = statuses.get(at);
    return displayStatus === undefined ? [] : [{ ...row, displayStatus }];
  });
}
