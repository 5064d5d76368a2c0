/**
 * A query for the instances of one chart by their start. The condition must fix `status` and `phase`, so that
 * `instance_list_idx` has them in order. With `chart_id =`, the planner may take the order from `instance_started_idx`
 * instead, and then reads every instance if the chart has too few.
 *
 * @param chart - a SQL expression for the chart's id, which may be null
 */
export const byStartSql = (chart: string, condition: string, order: "ASC" | "DESC"): string => `
  SELECT chart_id, machine_id, subject, phase, states, started_at, resumed_at FROM sagascope.instance
  WHERE chart_id = ANY (ARRAY[${chart}]) AND ${condition} ORDER BY chart_id ${order}, started_at ${order}`;
