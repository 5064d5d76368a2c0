import type { RefusedStep } from "../../../alerts/engine-facts.ts";
import { readCallErrors } from "../effects/read-call-errors.ts";
import { byStartSql } from "../instances/by-start-sql.ts";
import { listSurvivableSteps, type SurvivableStep } from "../instances/chart-traits.ts";
import type { Sql } from "../sql.ts";
import { RECENT_MS } from "./find-failure-groups.ts";
import { findStepOutage } from "./find-step-outage.ts";

const COUNT_WAITING = `
  SELECT count(*)::int AS count, max(started_at) AS "lastAt", (array_agg(subject ORDER BY started_at DESC))[1] AS subject
  FROM sagascope.instance WHERE machine_id = $1 AND status = 'active' AND phase = 'running' AND states[1] = $2 HAVING count(*) > 0`;

const IS_RECENT =
  "status = s.status AND phase = s.phase AND started_at > statement_timestamp() - $2::float8 * interval '1 ms'";

/** $2: how old it may be. */
const FIND_NEWEST = `
  SELECT i.subject
  FROM sagascope.machine_version v, (VALUES ('active', 'running'), ('done', 'completed')) AS s (status, phase), LATERAL (
    ${byStartSql("v.id", IS_RECENT, "DESC")} LIMIT 1) i
  WHERE v.machine_id = $1 ORDER BY i.started_at DESC LIMIT 1`;

interface Found extends Pick<RefusedStep, "sequel"> {
  readonly subject: string;
}

/** The steps whose outage is hidden by their `rounds` or `continueOn`. */
export async function listRefusedSteps(sql: Sql): Promise<readonly RefusedStep[]> {
  const refused: RefusedStep[] = [];
  for (const one of await listSurvivableSteps(sql)) {
    const found = (await findWaiting(sql, one)) ?? (await findSurvivors(sql, one));
    if (found === undefined) continue;
    const [machineId, step] = [one.machineId, one.step.name];
    const [call] = await readCallErrors(sql, [{ machineId, subject: found.subject, ref: step }]);
    refused.push({ machineId, step, error: call?.error, sequel: found.sequel });
  }
  return refused;
}

async function findWaiting(
  sql: Sql,
  { machineId, step, wait }: SurvivableStep,
): Promise<Found | undefined> {
  if (wait === undefined) return undefined;
  const {
    state,
    events: [event],
  } = wait;
  type Row = { count: number; lastAt: Date; subject: string };
  const [row] = await sql.query<Row>("count sagas between rounds", COUNT_WAITING, [
    machineId,
    state,
  ]);
  if (row === undefined) return undefined;
  const { count, lastAt, subject } = row;
  const outage = await findStepOutage(sql, { machineId, subject, step: step.name, kind: "rounds" });
  if (outage?.of !== "all" || lastAt < outage.since) return undefined;
  return { subject, sequel: { kind: "wait", state, event, count } };
}

async function findSurvivors(
  sql: Sql,
  { machineId, step }: SurvivableStep,
): Promise<Found | undefined> {
  const [newest] = await sql.query<{ subject: string }>("find newest saga", FIND_NEWEST, [
    machineId,
    RECENT_MS,
  ]);
  const outage =
    newest &&
    (await findStepOutage(sql, { ...newest, machineId, step: step.name, kind: "survived" }));
  return (
    outage && { subject: outage.subject, sequel: { kind: step.rounds ? "round" : "continue" } }
  );
}
