import { type DueWork, isLateWork } from "../../../alerts/due-work.ts";
import {
  type EngineFacts,
  NO_WORKER_SECONDS,
  type OverdueCount,
  type ProjectWorkers,
  type StuckGroup,
} from "../../../alerts/engine-facts.ts";
import type { ShareRead } from "../../../operations/incidents/incident.ts";
import { listDueWork } from "../alerts/list-due-work.ts";
import { readChartTraits } from "../instances/chart-traits.ts";
import { overdueStateSql } from "../instances/display-status-sql.ts";
import { shownStatusSql } from "../instances/shown-status-sql.ts";
import { overdueCandidatesSql, stuckGroupsSql } from "../instances/stuck-sql.ts";
import { listAwaitedServices } from "../retries/list-awaited-services.ts";
import type { Sql } from "../sql.ts";
import { listHeldInstances } from "../workers/list-held-instances.ts";
import { listInputs } from "../workers/list-inputs.ts";
import { listStalledWork } from "../workers/list-stalled-work.ts";
import { workerIsAlive } from "../workers/worker-is-alive.ts";
import { listRefusedSteps } from "./list-refused-steps.ts";
import { listStalls } from "./list-stalls.ts";
import { listUncompensatedSteps } from "./list-uncompensated-steps.ts";

/** The other kinds belong to a project, and a role that is limited to machines may not read them. */
const MACHINE_KINDS: readonly DueWork["kind"][] = ["delivery", "timer", "call", "limited-call"];

const secondsSince = (time: string): string =>
  `extract(epoch FROM statement_timestamp() - ${time})::float8`;

/** The usual pause between single runs is the median of this many. */
const PAUSES_MAX = 5;

/**
 * A worker that starts soon after another has ended continues its service, so workers that keep crashing do not look new.
 * Single runs count as a cron job only since the last long-running worker has ended.
 */
const LIST_PROJECTS = `
  SELECT project, (count(*) FILTER (WHERE is_alive))::int AS alive, ${secondsSince("max(ended_at)")} AS "silentSeconds",
         ${secondsSince(`max(started_at) FILTER (WHERE (started_at - last_end < interval '${NO_WORKER_SECONDS} seconds') IS NOT TRUE)`)} AS "servedSeconds",
         CASE WHEN bool_or(is_single_run AND started_at > workers_end) THEN coalesce(
           (array_agg(extract(epoch FROM started_at - last_end)::float8 ORDER BY started_at DESC)
              FILTER (WHERE last_end > workers_end AND started_at > last_end))[:${PAUSES_MAX}], '{}') END AS "runPausesSeconds"
  FROM (
    SELECT project, started_at, is_single_run, ${workerIsAlive("statement_timestamp()")} AS is_alive, coalesce(stopped_at, heartbeat_at) AS ended_at,
           max(coalesce(stopped_at, heartbeat_at)) OVER (
             PARTITION BY project ORDER BY started_at ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS last_end,
           max(CASE WHEN is_single_run THEN '-infinity' ELSE coalesce(stopped_at, heartbeat_at) END) OVER (PARTITION BY project) AS workers_end
    FROM sagascope.worker w) workers
  GROUP BY project ORDER BY project`;

const LIST_FAILING_OUTPUTS = `
  SELECT DISTINCT f.project, 'feed' AS kind, f.name FROM sagascope.feed f JOIN sagascope.feed_cursor c ON c.feed_id = f.id
  WHERE c.failing_since IS NOT NULL`;

const SUBJECTS_NAMED_MAX = 3;

const COUNT_OVERDUE = `
  SELECT i.machine_id AS "machineId", ${overdueStateSql("$1::jsonb")} AS state, count(*)::int AS count,
         (array_agg(i.subject ORDER BY due_at, i.subject))[:${SUBJECTS_NAMED_MAX}] AS subjects,
         (extract(epoch FROM clock_timestamp() - min(due_at)) * 1000)::float8 AS "byMs"
  FROM (${overdueCandidatesSql("$1::jsonb")}) AS k CROSS JOIN LATERAL (
    SELECT machine_id, subject, project, chart_id, revision, status, phase, states, started_at, resumed_at, updated_at
    FROM sagascope.instance i WHERE i.machine_id = k.machine_id AND i.subject = k.subject LIMIT 1) AS i
  WHERE ${shownStatusSql("$1::jsonb")} = 'overdue'
  GROUP BY 1, 2 ORDER BY "byMs" DESC`;

interface EngineReadOptions {
  readonly share?: ShareRead;
  /** Whether `sql` can read only some machines. */
  readonly isPartial?: boolean;
  /** The result of `listVisibleWork`, if the caller has it. */
  readonly dueWork?: readonly DueWork[];
}

/** Read what `listEngineProblems` needs, one query at a time. */
export async function readEngineFacts(
  sql: Sql,
  { share = (_name, read) => read(), isPartial = false, dueWork: known }: EngineReadOptions = {},
): Promise<EngineFacts> {
  const dueWork = known ?? (await share("due work", () => listVisibleWork(sql, isPartial)));
  const hasLateOutput = dueWork.some((work) => isLateWork(work) && work.kind === "feed");
  const held = await listHeldInstances(sql);
  const stalled = await listStalledWork(sql, { exceptHeld: true });
  return {
    ...{ dueWork, held, stalled },
    projects: await sql.query<ProjectWorkers>("list workers by project", LIST_PROJECTS),
    failingOutputs: hasLateOutput
      ? await sql.query("list failing outputs", LIST_FAILING_OUTPUTS)
      : [],
    stalledByHeld: (held.length > 0 ? await listStalledWork(sql) : []).filter(
      ({ project }) => !stalled.some((one) => one.project === project),
    ),
    inputs: await listInputs(sql, { declaredOnly: isPartial }),
    ...(!isPartial && { stalls: await listStalls(sql) }),
    awaitedServices: await share("awaited services", () => listAwaitedServices(sql)),
    stuckGroups: await share("stuck", () => countStuck(sql)),
    refusedSteps: await share("refused steps", () => listRefusedSteps(sql)),
    uncompensatedSteps: await share("uncompensated steps", () => listUncompensatedSteps(sql)),
    overdueByMachine: await share("overdue", () => countOverdue(sql)),
  };
}

/** The due work that a role may read, oldest first. */
export function listVisibleWork(sql: Sql, isPartial: boolean): Promise<readonly DueWork[]> {
  return listDueWork(sql, isPartial ? MACHINE_KINDS : undefined);
}

/** The stuck instances by state, the longest stuck first. */
export async function countStuck(sql: Sql): Promise<StuckGroup[]> {
  return sql.query("count stuck instances", stuckGroupsSql("$1::jsonb"), [
    await readChartTraits(sql),
  ]);
}

/** The overdue instances of each machine and overdue state, most overdue first. Those that a stopped saga explains count as stuck instead. */
export async function countOverdue(sql: Sql): Promise<OverdueCount[]> {
  const rows = await sql.query<OverdueCount>("count overdue instances", COUNT_OVERDUE, [
    await readChartTraits(sql),
  ]);
  return rows.map(({ state, subjects, ...row }) => (state ? { ...row, state, subjects } : row));
}
