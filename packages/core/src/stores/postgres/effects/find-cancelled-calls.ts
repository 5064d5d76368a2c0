import type { InstanceKey } from "../../../ports/engine-store.ts";
import type { EffectRecord } from "../../../ports/records.ts";
import type { Sql } from "../sql.ts";
import { EFFECT_COLUMNS, type EffectRow, toEffect } from "./effect-row.ts";

const FIND_CANCELLED_CALLS = `
  SELECT ${EFFECT_COLUMNS} FROM unnest($3::text[]) AS s (ref) CROSS JOIN LATERAL (
    SELECT * FROM sagascope.effect WHERE machine_id = $1 AND subject = $2 AND ref = s.ref AND kind = 'invoke' AND revision < $4
    ORDER BY revision DESC LIMIT 1) e
  WHERE e.status = 'cancelled' AND (e.deaths > 0 OR e.errors::text <> '[]')`;

/** See `EffectStore.findCancelledCalls`. */
export async function findCancelledCalls(
  sql: Sql,
  { machineId, subject }: InstanceKey,
  refs: readonly string[],
  revision: number,
): Promise<readonly EffectRecord[]> {
  const values = [machineId, subject, refs, revision];
  return (await sql.query<EffectRow>("find cancelled calls", FIND_CANCELLED_CALLS, values)).map(
    toEffect,
  );
}
