import { isAt, type Position } from "../../../operations/diagnosis/place.ts";
import { consumersIn } from "../../../operations/diagnosis/restart-advice.ts";
import type { InstanceFacts, SubjectFacts } from "../../../operations/diagnosis/subject-facts.ts";
import { keyOfConsumer } from "../../../operations/failures/restart-consumers.ts";
import { type ChartVersion, readCharts, VERSION_COLUMNS } from "../instances/read-charts.ts";
import type { Sql } from "../sql.ts";

const READ_CONSUMERS = `
  SELECT i.machine_id AS "machineId", i.subject, i.status, i.states, v.*
  FROM unnest($1::text[], $2::text[]) AS k (machine_id, subject)
  JOIN sagascope.instance i ON i.machine_id = k.machine_id AND i.subject = k.subject
  JOIN (SELECT ${VERSION_COLUMNS} FROM sagascope.machine_version) v ON v.id = i.chart_id`;

type Row = Position & ChartVersion & Pick<InstanceFacts, "status" | "states">;

/** See `SubjectFacts.consumers`. A story lacks a consumer that has not exchanged an event with the saga. */
export async function readConsumers(
  sql: Sql,
  facts: Pick<SubjectFacts, "instances" | "machines" | "routes">,
): Promise<NonNullable<SubjectFacts["consumers"]>> {
  const keys = facts.instances
    .filter(({ failure }) => failure !== undefined)
    .flatMap((saga) => consumersIn(facts, saga).flatMap((one) => keyOfConsumer(one) ?? []))
    .filter((key) => !facts.instances.some(isAt(key)));
  if (keys.length === 0) return [];
  const rows = await sql.query<Row>("read consumers", READ_CONSUMERS, [
    keys.map(({ machineId }) => machineId),
    keys.map(({ subject }) => subject),
  ]);
  const charts = await readCharts(sql, rows);
  return rows.flatMap(({ machineId, subject, status, states, id }) => {
    const chart = charts.get(id)?.chart;
    return chart ? { machineId, subject, status, states, chart } : [];
  });
}
