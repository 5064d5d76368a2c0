import type { AwaitedService } from "../../../alerts/engine-facts.ts";
import { errorChainText } from "../../../dead-letters/error-chain.ts";
import type { ErrorRecord } from "../../../dead-letters/letter.ts";
import { readDisplayRedaction } from "../projects/read-redaction.ts";
import { PAUSE_IS_ACTIVE } from "../services/list-services.ts";
import type { Sql } from "../sql.ts";
import { epochMs, IS_CLOSED_GATE, STORED_PAUSE } from "./wait-sql.ts";

/** A relay's backlog is counted up to this number. */
const DELIVERIES_MAX = 100_000;

/** A call that is still in its backoff waits only if its gate is closed or its target is paused. */
const CALLS = `
  SELECT project, gate AS target, id, machine_id, ref, src, due_at, parked_at, started_at FROM sagascope.effect
  WHERE gate IS NOT NULL AND status = 'pending' AND (parked_at IS NOT NULL
    OR (project, gate, gate_part) IN (SELECT project, target, part FROM closed)
    OR (project, gate) IN (SELECT project, target FROM paused))`;

/**
 * An outage counts from no earlier than the end of the last pause, because no call could detect a recovery during it. A probe
 * in flight counts as waiting, so that an outage with only one call stays listed while that call probes. Its row
 * shows whether it is in flight, because the gate's state records a probe's failure only after the call waits again.
 */
const LIST = `
  WITH closed AS MATERIALIZED (SELECT * FROM sagascope.service_gate g WHERE ${IS_CLOSED_GATE}),
  paused AS MATERIALIZED (SELECT * FROM sagascope.service_pause p WHERE ${PAUSE_IS_ACTIVE}),
  outages AS (
    SELECT project, target, to_timestamp(min((state ->> 'closedAtMs')::float8) / 1000) AS since,
           min((state ->> 'nextProbeAtMs')::float8) AS probe_ms,
           count((SELECT 1 FROM sagascope.effect e WHERE e.id = probe_id AND e.status = 'pending' AND e.gate IS NULL))::int AS probes
    FROM closed GROUP BY 1, 2),
  calls AS (
    SELECT project, target, count(*)::int AS count, min(coalesce(parked_at, due_at)) AS ready_at,
           jsonb_agg(DISTINCT jsonb_build_object('machineId', machine_id, 'name', split_part(ref, '[', 1), 'src', src)) AS steps,
           (array_agg(id ORDER BY started_at DESC NULLS LAST))[1] AS latest_id
    FROM (${CALLS}) e GROUP BY 1, 2)
  SELECT project, target, coalesce(c.steps, '[]') AS steps,
         CASE WHEN starts_with(target, 'relay:') THEN (SELECT count(*)::int FROM (
           SELECT FROM sagascope.delivery d
           WHERE d.project = p.project AND d.kind = 'relay' AND 'relay:' || d.sink = p.target LIMIT ${DELIVERIES_MAX}) backlog)
         ELSE coalesce(c.count, 0) + coalesce(o.probes, 0) END AS count,
         CASE WHEN p.paused_at IS NOT NULL THEN ${STORED_PAUSE} END AS pause,
         CASE WHEN o.since IS NOT NULL THEN json_build_object('nextProbeAtMs', greatest(o.probe_ms, ${epochMs("c.ready_at")})) END AS outage,
         extract(epoch FROM statement_timestamp() - coalesce(p.paused_at, greatest(coalesce(o.since, c.ready_at), ended.ends_at)))::float8 AS seconds,
         (SELECT json_build_object('machineId', e.machine_id, 'error', e.errors -> -1, 'call', sagascope.whole(e.call, true))
          FROM sagascope.effect e WHERE e.id = c.latest_id AND e.errors::text <> '[]') AS latest
  FROM calls c FULL JOIN paused p USING (project, target) FULL JOIN outages o USING (project, target)
  LEFT JOIN (SELECT project, target, ends_at FROM sagascope.service_pause) ended USING (project, target)
  WHERE c.count > 0 OR o.probes > 0 OR p.paused_at IS NOT NULL
  ORDER BY project, target`;

interface Row extends Omit<AwaitedService, "error"> {
  readonly latest: {
    readonly machineId: string;
    readonly error: ErrorRecord;
    readonly call: unknown;
  } | null;
}

/** Everything that is paused, and the services that calls wait for. A relay's outage is reported as late work instead. */
export async function listAwaitedServices(sql: Sql): Promise<readonly AwaitedService[]> {
  const rows = await sql.query<Row>("list awaited services", LIST);
  const redaction = rows.some(({ latest }) => latest) && (await readDisplayRedaction(sql));
  return rows.map(({ latest, ...row }) => {
    if (!latest || !redaction) return row;
    const redactor = redaction.of(latest.machineId);
    const mask = (text: string): string => redactor.redactErrorText(text, latest.call);
    return { ...row, error: errorChainText(latest.error, mask) };
  });
}
