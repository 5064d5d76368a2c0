import { snapshotContext } from "../../../instances/context-diff.ts";
import type { JsonObject, JsonValue } from "../../../kernel/json.ts";
import type { InstanceRecord } from "../../../ports/records.ts";
import { ACCEPTED_AT } from "../outcomes/outcome-sql.ts";
import { parseWhole } from "../results/referring-text.ts";
import type { Sql } from "../sql.ts";

const FIND_INSTANCE = `
  SELECT machine_id AS "machineId", subject, project, chart_id AS "chartId", revision, status, phase, states, snapshot::text,
         correlation_id AS "correlationId", started_at AS "startedAt", updated_at AS "updatedAt", ${ACCEPTED_AT} AS "acceptedAt",
         finished_at AS "finishedAt", (SELECT v.version FROM sagascope.machine_version v WHERE v.id = chart_id) AS version
  FROM sagascope.instance i WHERE machine_id = $1 AND subject = $2`;

/** An instance with its times. `context` is as stored: redact it before it is shown. */
export interface InstanceView extends InstanceRecord {
  readonly project: string;
  /** The name of the chart version that it runs on. */
  readonly version: string;
  readonly context: JsonObject;
  /** When its start was stored or, if scheduled, due. */
  readonly acceptedAt: Date;
  readonly startedAt: Date;
  readonly updatedAt: Date;
  readonly finishedAt: Date | null;
}

/** A machine's instance for a subject, if it exists. */
export async function findInstance(
  sql: Sql,
  machineId: string,
  subject: string,
): Promise<InstanceView | undefined> {
  const [row] = await sql.query<Omit<InstanceView, "context">>("find instance", FIND_INSTANCE, [
    machineId,
    subject,
  ]);
  if (row === undefined) return undefined;
  const [snapshot = null] = await parseWhole<JsonValue>(sql, [row.snapshot as string]);
  return { ...row, snapshot, context: snapshotContext(snapshot) };
}
