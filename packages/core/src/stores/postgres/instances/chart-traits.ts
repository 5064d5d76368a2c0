import type { Chart } from "../../../charts/chart.ts";
import { chartGraph } from "../../../charts/graph.ts";
import { parseChart } from "../../../charts/parse-chart.ts";
import { childSagasOf } from "../../../sagas/chart-children.ts";
import { sagaModelOf } from "../../../sagas/saga-model.ts";
import type { Sql } from "../sql.ts";

/**
 * Lists the chart versions that have instances, the only ones whose traits are needed. The query reads one entry of
 * `instance_list_idx` per version.
 */
const VERSIONS_IN_USE = `
  SELECT v.id, v.machine_id AS "machineId", v.content_hash AS hash, used.status FROM sagascope.machine_version v
  CROSS JOIN LATERAL (
    SELECT i.status FROM sagascope.instance i WHERE i.chart_id = v.id ORDER BY i.status LIMIT 1) AS used`;

const CHARTS =
  "SELECT content_hash AS hash, chart FROM sagascope.machine_version WHERE id = ANY($1::int[])";

interface Traits {
  readonly isSaga: boolean;
  /** Whether it runs child sagas. */
  readonly isParent: boolean;
  /** The names of its steps that wait for an event. */
  readonly waits: readonly string[];
  /**
   * The states in which no event has a transition. Undefined if the root state has an event transition, which applies
   * in every state.
   */
  readonly deadEnds: readonly string[] | undefined;
}

const CACHED_MAX = 5_000;
const traitsByHash = new Map<string, Traits>();

interface Version {
  readonly id: number;
  readonly machineId: string;
  readonly hash: string;
  readonly status: string;
}

async function readVersions(sql: Sql): Promise<(Version & Partial<Traits>)[]> {
  const versions = await sql.query<Version>("list charts in use", VERSIONS_IN_USE);
  const known = new Map(versions.map(({ hash }) => [hash, traitsByHash.get(hash)]));
  const missing = versions.filter(({ hash }) => !known.get(hash)).map(({ id }) => id);
  if (missing.length > 0) {
    const rows = await sql.query<{ hash: string; chart: unknown }>("read charts in use", CHARTS, [
      missing,
    ]);
    if (traitsByHash.size > CACHED_MAX) traitsByHash.clear();
    for (const { hash, chart } of rows) {
      const traits = traitsOf(parseChart(chart));
      traitsByHash.set(hash, traits);
      known.set(hash, traits);
    }
  }
  return versions.map((version) => ({ ...version, ...known.get(version.hash) }));
}

/** The chart traits that `displayStatusSql` needs, as JSON text. */
export async function readChartTraits(sql: Sql): Promise<string> {
  const versions = await readVersions(sql);
  const live = versions.filter(({ status }) => status !== "done");
  return JSON.stringify({
    sagas: live.filter(({ isSaga }) => isSaga).map(({ id }) => id),
    parents: versions.filter(({ isParent }) => isParent).map(({ id }) => id),
    deadEnds: Object.fromEntries(live.map(({ id, deadEnds }) => [id, deadEnds])),
  });
}

/** Returns a check of whether a step waits for an event. A parent's failure may name the step of any child. */
export async function readWaits(sql: Sql): Promise<(machineId: string, step: string) => boolean> {
  const versions = await readVersions(sql);
  return (machineId, step) => {
    const own = versions.filter((version) => version.machineId === machineId);
    const searched = own.some(({ isParent }) => isParent) ? versions : own;
    return searched.some(({ waits }) => waits?.includes(step));
  };
}

/** Derive a chart's traits. Wildcard transitions count as event transitions, and guards are assumed to pass. */
function traitsOf(chart: Chart): Traits {
  const graph = chartGraph(chart);
  const parents = new Map(graph.states.map(({ path, parent }) => [path, parent]));
  const sources = new Set(
    graph.transitions.filter(({ kind }) => kind === "event").map(({ from }) => from),
  );
  const takesEvents = (path: string | undefined): boolean =>
    path !== undefined && (sources.has(path) || takesEvents(parents.get(path)));
  const saga = sagaModelOf(chart);
  return {
    isSaga: saga !== undefined,
    waits: saga?.steps.flatMap(({ kind, name }) => (kind === "wait" ? name : [])) ?? [],
    isParent: childSagasOf(chart).length > 0,
    deadEnds: sources.has("")
      ? undefined
      : [...parents.keys()].filter((path) => !takesEvents(path)),
  };
}
