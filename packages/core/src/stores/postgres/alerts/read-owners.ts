import { parseChart } from "../../../charts/parse-chart.ts";
import { childSagasOf } from "../../../sagas/chart-children.ts";
import type { Sql } from "../sql.ts";

/** The current versions and those with instances. A chart is read only once. */
const LIST_VERSIONS = `
  SELECT v.id, v.project, v.machine_id AS "machineId", CASE WHEN v.id <> ALL ($1::int[]) THEN v.chart END AS chart
  FROM sagascope.machine_version v
  WHERE v.id IN (SELECT chart_id FROM sagascope.machine)
     OR (SELECT i.status FROM sagascope.instance i WHERE i.chart_id = v.id ORDER BY i.status LIMIT 1) IS NOT NULL`;

interface Version {
  readonly id: number;
  readonly project: string;
  readonly machineId: string;
  readonly chart: unknown;
}

/** Reads each machine's project, and the machines that declare it as a child saga. */
export function createOwnerReader(sql: Sql): () => Promise<ReadonlyMap<string, readonly string[]>> {
  const children = new Map<number, readonly string[]>();
  return async () => {
    const versions = await sql.query<Version>("list machine owners", LIST_VERSIONS, [
      [...children.keys()],
    ]);
    const owners = new Map<string, string[]>();
    const add = (machineId: string, owner: string): void => {
      owners.set(machineId, [...new Set(owners.get(machineId)).add(owner)]);
    };
    for (const { id, project, machineId, chart } of versions) {
      if (chart !== null) children.set(id, childSagasOf(parseChart(chart)));
      add(machineId, project);
      for (const child of children.get(id) ?? []) add(child, machineId);
    }
    return owners;
  };
}
