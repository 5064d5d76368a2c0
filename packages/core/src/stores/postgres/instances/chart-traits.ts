import type { Chart } from "../../../charts/chart.ts";
import { deadEndsOf, handledEventsByState } from "../../../charts/dead-ends.ts";
import { InvalidChartError } from "../../../charts/errors.ts";
import { chartGraph } from "../../../charts/graph.ts";
import { overdueStatesOf } from "../../../charts/overdue-tag.ts";
import { parseChart } from "../../../charts/parse-chart.ts";
import { unclearEndingsOf } from "../../../charts/unclear-endings.ts";
import { childSagasOf } from "../../../sagas/chart-children.ts";
import { type ModelStep, sagaModelOf } from "../../../sagas/saga-model.ts";
import { maySurviveFailure } from "../../../sagas/step-facts.ts";
import { type StepTraits, stepTraitsOf } from "../outcomes/step-traits.ts";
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

type Wait = Extract<ModelStep, { readonly kind: "wait" }>;

interface Traits {
  readonly isSaga: boolean;
  /** Whether it runs child sagas. */
  readonly isParent: boolean;
  /** Its steps that wait for an event. */
  readonly waits: readonly Wait[];
  /** Its calls with `rounds` or `continueOn`. */
  readonly survivable: readonly ModelStep[];
  readonly deadEnds: readonly string[] | undefined;
  readonly takenEvents?: ReturnType<typeof handledEventsByState>;
  readonly hasUnclearEndings?: boolean;
  readonly steps?: StepTraits | undefined;
  /** The states in which an instance is overdue. Undefined if there are none. */
  readonly overdueStates: readonly string[] | undefined;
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
      const traits = traitsOfStored(chart);
      traitsByHash.set(hash, traits);
      known.set(hash, traits);
    }
  }
  return versions.map((version) => ({ ...version, ...known.get(version.hash) }));
}

/** The chart traits that `shownStatusSql` needs, as JSON text. */
export async function readChartTraits(sql: Sql): Promise<string> {
  return traitsText(await readVersions(sql));
}

/** {@link readChartTraits} for the instances of only these charts, by id. */
export function chartTraitsOf(charts: ReadonlyMap<number, Chart>): string {
  return traitsText([...charts].map(([id, chart]) => ({ id, ...traitsOf(chart) })));
}

/** {@link readChartTraits} with the sagas' steps, which `outcomeSql` needs too. */
export async function readOutcomeTraits(sql: Sql): Promise<string> {
  return outcomeTraitsText(await readVersions(sql));
}

const CHARTS_TO_DESCRIBE =
  "SELECT id, chart FROM sagascope.machine_version WHERE traits IS NULL OR $1";
const STORE_TRAITS = "UPDATE sagascope.machine_version SET traits = $2::jsonb WHERE id = $1";

/**
 * Store each chart's part of {@link readOutcomeTraits} in its row. The view `instance_report` reads it there, because a view
 * takes no parameters.
 */
export async function storeChartTraits(sql: Sql, which: "missing" | "all"): Promise<void> {
  const charts = await sql.query<{ id: number; chart: unknown }>(
    "list charts without traits",
    CHARTS_TO_DESCRIBE,
    [which === "all"],
  );
  for (const { id, chart } of charts) {
    const traits = outcomeTraitsText([{ id, ...traitsOfStored(chart) }]);
    await sql.query("store chart traits", STORE_TRAITS, [id, traits]);
  }
}

type KnownVersion = Pick<Version, "id"> & Partial<Version & Traits>;

function outcomeTraitsText(versions: readonly KnownVersion[]): string {
  const steps = Object.fromEntries(versions.map(({ id, steps }) => [id, steps]));
  return traitsText(versions, { steps });
}

function traitsText(versions: readonly KnownVersion[], more: object = {}): string {
  const live = versions.filter(({ status }) => status !== "done");
  return JSON.stringify({
    ...more,
    sagas: live.filter(({ isSaga }) => isSaga).map(({ id }) => id),
    parents: versions.filter(({ isParent }) => isParent).map(({ id }) => id),
    unclearEndings: versions.filter((one) => one.hasUnclearEndings).map(({ id }) => id),
    takenEvents: Object.fromEntries(live.map(({ id, takenEvents }) => [id, takenEvents])),
    deadEnds: Object.fromEntries(live.map(({ id, deadEnds }) => [id, deadEnds])),
    overdueStates: Object.fromEntries(live.map(({ id, overdueStates }) => [id, overdueStates])),
  });
}

/** Returns a lookup of the steps that wait for an event. A parent's failure may name the step of any child. */
export async function readWaits(
  sql: Sql,
): Promise<(machineId: string, step: string) => Wait | undefined> {
  const versions = await readVersions(sql);
  return (machineId, step) => {
    const own = versions.filter((version) => version.machineId === machineId);
    const searched = own.some(({ isParent }) => isParent) ? versions : own;
    return searched.flatMap(({ waits = [] }) => waits).find(({ name }) => name === step);
  };
}

/** A step whose failure need not end its saga, with the wait between its rounds if it has one. */
export interface SurvivableStep {
  readonly machineId: string;
  readonly step: ModelStep;
  readonly wait: Wait | undefined;
}

/** Each as it is declared in the newest version in use that has it. */
export async function listSurvivableSteps(sql: Sql): Promise<readonly SurvivableStep[]> {
  const versions = (await readVersions(sql)).sort((one, other) => one.id - other.id);
  const steps = new Map<string, SurvivableStep>();
  for (const { machineId, survivable = [], waits = [] } of versions)
    for (const step of survivable) {
      const wait = waits.find(({ betweenRoundsOf }) => betweenRoundsOf === step.name);
      steps.set(JSON.stringify([machineId, step.name]), { machineId, step, wait });
    }
  return [...steps.values()];
}

/** A chart that this release cannot read has no traits, so that it does not stop the alerts and statuses of all others. */
function traitsOfStored(chart: unknown): Traits {
  try {
    return traitsOf(parseChart(chart));
  } catch (error) {
    if (!(error instanceof InvalidChartError)) throw error;
    return {
      isSaga: false,
      isParent: false,
      waits: [],
      survivable: [],
      deadEnds: undefined,
      overdueStates: undefined,
    };
  }
}

function traitsOf(chart: Chart): Traits {
  const saga = sagaModelOf(chart);
  const overdueStates = overdueStatesOf(chartGraph(chart));
  return {
    overdueStates: overdueStates.length > 0 ? overdueStates : undefined,
    isSaga: saga !== undefined,
    steps: stepTraitsOf(chart),
    waits: saga?.steps.filter((step) => step.kind === "wait") ?? [],
    survivable: [...(saga?.calls.values() ?? [])].filter(
      (step) => !step.betweenRoundsOf && maySurviveFailure(step),
    ),
    isParent: childSagasOf(chart).length > 0,
    deadEnds: deadEndsOf(chart),
    takenEvents: handledEventsByState(chart),
    hasUnclearEndings: unclearEndingsOf(chartGraph(chart)).length > 0,
  };
}
