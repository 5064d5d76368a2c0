import type { ServiceView } from "../../../operations/services/service-view.ts";
import type { Sql } from "../sql.ts";

/** Relays' backlogs are counted among this many of the oldest deliveries, which bounds the cost. */
const DELIVERIES_MAX = 100_000;

/** SQL that is true if the row `p` of `service_pause` has not ended. */
export const PAUSE_IS_ACTIVE = "(p.ends_at IS NULL OR p.ends_at > clock_timestamp())";

/** The services of each machine's current version, and of versions with running instances. Reads one index entry per version. */
export const REGISTERED = `
  SELECT v.project, s.key AS target, l.name AS limit_target
  FROM sagascope.machine_version v CROSS JOIN jsonb_each(v.gate_targets) s
  LEFT JOIN LATERAL jsonb_array_elements_text(s.value) l (name) ON true
  WHERE v.id IN (SELECT chart_id FROM sagascope.machine) OR (
    SELECT true FROM sagascope.instance i WHERE i.chart_id = v.id AND i.status = 'active' ORDER BY i.phase, i.started_at LIMIT 1)`;

/** A target that is no longer registered stays listed while it is paused or has waiting calls, so that it can be resumed. */
const LIST_SERVICES = `
  WITH registered AS (${REGISTERED}),
  pauses AS (SELECT * FROM sagascope.service_pause p WHERE ${PAUSE_IS_ACTIVE}),
  outages AS (
    SELECT project, target, min((state->>'closedAtMs')::float8) AS since_ms, min((state->>'nextProbeAtMs')::float8) AS next_ms
    FROM sagascope.service_gate WHERE state->>'closedAtMs' IS NOT NULL GROUP BY 1, 2),
  calls AS (
    SELECT project, gate AS target, count(*)::int AS waiting FROM sagascope.effect
    WHERE gate IS NOT NULL AND status = 'pending' GROUP BY 1, 2),
  deliveries AS MATERIALIZED (
    SELECT project, 'relay:' || sink AS target, count(*)::int AS waiting
    FROM (SELECT project, sink, kind FROM sagascope.delivery ORDER BY id LIMIT ${DELIVERIES_MAX}) oldest
    WHERE kind = 'relay' GROUP BY 1, 2),
  targets AS (
    SELECT project, target FROM registered
    UNION SELECT project, limit_target FROM registered WHERE limit_target IS NOT NULL
    UNION SELECT project, 'relay:' || sink FROM sagascope.subscription WHERE kind = 'relay'
    UNION SELECT project, target FROM pauses
    UNION SELECT project, target FROM calls)
  SELECT project, target, p.reason, p.paused_by AS "pausedBy", p.paused_at AS "pausedAt", p.ends_at AS "endsAt",
         o.since_ms AS "sinceMs", o.next_ms AS "nextMs",
         ARRAY(SELECT limit_target FROM registered r WHERE (r.project, r.target) = (t.project, t.target)) AS limits,
         coalesce(CASE WHEN starts_with(target, 'relay:') THEN (
           SELECT d.waiting FROM deliveries d WHERE (d.project, d.target) = (t.project, t.target)
         ) ELSE c.waiting END, 0) AS waiting
  FROM targets t LEFT JOIN pauses p USING (project, target) LEFT JOIN outages o USING (project, target)
  LEFT JOIN calls c USING (project, target)
  ORDER BY project, substring(target FROM ':(.*)') COLLATE "C", target`;

type Pause = NonNullable<ServiceView["pause"]>;

type Row = Pick<ServiceView, "project" | "target" | "waiting"> &
  (Pause | Record<keyof Pause, null>) & {
    readonly sinceMs: number | null;
    readonly nextMs: number | null;
    /** The targets of the named limits of a service and its compensation. */
    readonly limits: readonly (string | null)[];
  };

/** Everything that an operator can pause, by project and name. */
export async function listServices(sql: Sql): Promise<readonly ServiceView[]> {
  const rows = await sql.query<Row>("list services", LIST_SERVICES);
  const heldLimits = rows
    .map(viewOf)
    .filter(({ kind, status }) => kind === "limit" && status !== "available");
  return rows.map((row) => {
    const own = viewOf(row);
    const limits = heldLimits.filter(
      ({ project, target }) => project === row.project && row.limits.includes(target),
    );
    const candidates = [own, ...limits];
    const holder =
      candidates.find(({ status }) => status === "paused") ??
      candidates.find(({ status }) => status === "unavailable") ??
      own;
    return holder === own ? own : { ...own, status: holder.status, heldByLimit: holder.name };
  });
}

function viewOf(row: Row): ServiceView {
  const { project, target, waiting, sinceMs, nextMs } = row;
  const pause =
    row.pausedAt === null
      ? null
      : { reason: row.reason, pausedBy: row.pausedBy, pausedAt: row.pausedAt, endsAt: row.endsAt };
  const outage =
    sinceMs === null
      ? null
      : { since: new Date(sinceMs), nextAttemptAt: nextMs === null ? null : new Date(nextMs) };
  const parts = partsOf(target);
  const usual = parts.kind === "relay" ? "not-paused" : "available";
  const status = pause ? "paused" : outage ? "unavailable" : usual;
  return { project, target, ...parts, status, heldByLimit: null, pause, outage, waiting };
}

function partsOf(target: string): Pick<ServiceView, "kind" | "name" | "machineId"> {
  const kind = target.slice(0, target.indexOf(":")) as ServiceView["kind"];
  const name = target.slice(kind.length + 1);
  return { kind, name, machineId: kind === "service" ? name.slice(0, name.indexOf("/")) : null };
}
