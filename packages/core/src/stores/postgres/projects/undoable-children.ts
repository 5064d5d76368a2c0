import { parseChart } from "../../../charts/parse-chart.ts";
import { childrenByCall } from "../../../sagas/chart-children.ts";
import { sagaModelOf } from "../../../sagas/saga-model.ts";
import { childOfCall } from "../instances/family-sql.ts";
import type { Sql } from "../sql.ts";

/** A call with which the instances of a chart run a child that they may undo. */
interface ChildCallRow {
  readonly chart_id: number;
  readonly machine_id: string;
  readonly src: string;
  readonly child: string;
  /** The stages after the pivot. Null for an XState machine, which undoes a child only until it has its result. */
  readonly forward_stages: readonly string[] | null;
}

const LIST_PARENT_CHARTS = `
  SELECT id, chart FROM sagascope.machine_version WHERE project = $1 AND chart::text ~ '"(sagaStep|sagas)":'`;

/** The parameter `$2` of {@link withUndoableChildren}. */
export async function listChildCalls(sql: Sql, project: string): Promise<readonly ChildCallRow[]> {
  const rows = await sql.query<{ id: number; chart: unknown }>(
    "list charts of parents",
    LIST_PARENT_CHARTS,
    [project],
  );
  return rows.flatMap(({ id, chart: stored }) => {
    const chart = parseChart(stored);
    const saga = sagaModelOf(chart);
    const stages = saga?.steps
      .filter((step) => step.isAfterPivot)
      .map(({ group, name }) => group ?? name);
    return [...childrenByCall(chart)].flatMap(([src, child]) =>
      child === undefined || (saga && !saga.calls.get(src)?.compensation)
        ? []
        : { chart_id: id, machine_id: chart.id, src, child, forward_stages: stages ?? null },
    );
  });
}

/**
 * Extend a query for the `chart_id` and `subject` of ended sagas with the completed children that they, or running
 * parents, may still undo, and with the children of those. A child's subject is the idempotency key of its call.
 */
export function withUndoableChildren(ended: string): string {
  return `
  WITH RECURSIVE calls AS (
    SELECT * FROM json_to_recordset($2::json) AS k (chart_id int, machine_id text, src text, child text, forward_stages text[])
  ), family AS (
    SELECT chart_id, subject, true AS has_ended FROM (${ended}) ended
    UNION
    SELECT i.chart_id, i.subject, false FROM calls k JOIN sagascope.instance i ON i.chart_id = k.chart_id AND i.status = 'active'
    WHERE k.forward_stages IS NULL OR split_part(i.states[1], '.', 2) <> ALL (k.forward_stages)
    UNION
    SELECT c.chart_id, c.subject, true FROM family p
    JOIN calls k ON k.chart_id = p.chart_id
    JOIN sagascope.effect e ON e.machine_id = k.machine_id AND e.subject = p.subject AND e.src = k.src
    JOIN sagascope.instance c ON c.machine_id = k.child AND c.subject = coalesce(${childOfCall("e")} ->> 'subject', e.idempotency_key)
      AND c.phase = 'completed'
    WHERE k.forward_stages IS NOT NULL OR e.status IN ('pending', 'dead'))
  SELECT chart_id, subject FROM family WHERE has_ended`;
}
