import { parseChart } from "../../../charts/parse-chart.ts";
import { outboundTypesOf, type TopicUse } from "../../../choreography/shared-topics.ts";
import type { Sql } from "../sql.ts";

/** A chart is read only if another project subscribes to its topic, or is about to. */
const LIST = `
  SELECT project, topic, kind, json_agg(type) AS types, NULL::json AS chart FROM sagascope.subscription GROUP BY project, topic, kind
  UNION ALL
  SELECT project, topic, 'observer', to_json(types), NULL FROM sagascope.observer
  UNION ALL
  SELECT m.project, m.topic, 'machine', '[]'::json, (
    SELECT v.chart FROM sagascope.machine_version v WHERE v.id = m.chart_id AND (
      m.project <> $1 AND m.topic = ANY ($2::text[])
      OR EXISTS (SELECT FROM sagascope.subscription s WHERE s.topic = m.topic AND s.project <> m.project)
      OR EXISTS (SELECT FROM sagascope.observer o WHERE o.topic = m.topic AND o.project <> m.project)))
  FROM sagascope.machine m WHERE m.topic IS NOT NULL`;

/**
 * How the registered projects use their topics, for `findSharedTopics`.
 *
 * @param candidate - a project whose definition may differ from the registered one
 */
export async function listTopicUses(
  sql: Sql,
  candidate?: { readonly name: string; readonly topics: readonly { readonly name: string }[] },
): Promise<readonly TopicUse[]> {
  const rows = await sql.query<TopicUse & { readonly chart: unknown }>("list topic uses", LIST, [
    candidate?.name ?? "",
    candidate?.topics.map(({ name }) => name) ?? [],
  ]);
  return rows.map(({ chart, ...use }) =>
    chart === null ? use : { ...use, types: readableTypesOf(chart) },
  );
}

/** Empty if another release stored a chart that this one cannot read. */
function readableTypesOf(stored: unknown): readonly string[] {
  try {
    return outboundTypesOf(parseChart(stored));
  } catch {
    return [];
  }
}
