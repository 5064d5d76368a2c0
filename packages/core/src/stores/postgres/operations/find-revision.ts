import type { InstanceKey } from "../../../ports/engine-store.ts";
import type { RevisionRecord } from "../../../ports/records.ts";
import { restoreSnapshots } from "../history/restore-snapshots.ts";
import { lifeStart } from "../instances/life-sql.ts";
import type { Sql } from "../sql.ts";

const FIND_REVISION = `
  SELECT revision, chart_id AS "chartId", phase, states, snapshot
  FROM sagascope.history WHERE machine_id = $1 AND subject = $2 AND revision = $3 AND at >= ${lifeStart("$1", "$2")}`;

/** An instance as it was right after a step; undefined if that step's history is no longer kept. */
export async function findRevision(
  sql: Sql,
  { machineId, subject }: InstanceKey,
  revision: number,
): Promise<RevisionRecord | undefined> {
  const rows = await sql.query<RevisionRecord>("find revision", FIND_REVISION, [
    machineId,
    subject,
    revision,
  ]);
  const [row] = await restoreSnapshots(sql, { machineId, subject }, rows);
  return row;
}
