import { InvalidChartError, problemsText } from "../charts/errors.ts";
import { parseChart } from "../charts/parse-chart.ts";
import { canonicalJson } from "../kernel/canonical-json.ts";
import type { JsonValue } from "../kernel/json.ts";
import type { ChartStore } from "../ports/engine-store.ts";
import type { ChartRecord } from "../ports/records.ts";
import { chartVersionOf } from "../projects/chart-version.ts";
import { machineIdOf } from "../projects/define-project.ts";
import type { MachineDefinition } from "../projects/project.ts";
import { buildMachineRuntime, type MachineCatalog, type MachineLookup } from "./machine-runtime.ts";

/** A catalog that can learn versions it has not compiled yet. */
export interface LearningCatalog extends MachineCatalog {
  /** Load and compile the versions that are not known. A version that does not compile is known as missing, with why. */
  prepare(chartIds: readonly number[]): Promise<void>;
}

/**
 * Compile the current charts, and older versions when an instance needs them, with this worker's present logic.
 *
 * @throws {InvalidChartError} if a current chart does not fit its logic: such a worker must not start
 */
export function createMachineCatalog(
  definitions: readonly MachineDefinition[],
  current: readonly ChartRecord[],
  charts: ChartStore,
  redactFor: (machineId: string) => (value: JsonValue) => JsonValue,
  onMissing?: (chartId: number, why: string) => void,
): LearningCatalog {
  const byMachine = new Map(definitions.map((definition) => [machineIdOf(definition), definition]));
  const known = new Map<number, MachineLookup>();
  const currentIds = new Map(current.map((record) => [record.machineId, record.id]));
  for (const record of current) {
    const definition = byMachine.get(record.machineId);
    if (definition === undefined) continue;
    const runtime = buildMachineRuntime(record, definition, redactFor(record.machineId));
    known.set(record.id, { kind: "found", runtime });
  }

  const lookUp = (machineId: string, chartId: number | undefined): MachineLookup => {
    const found = chartId === undefined ? undefined : known.get(chartId);
    return found ?? { kind: "missing", why: absent(`machine '${machineId}'`) };
  };

  return {
    current: (machineId) => lookUp(machineId, currentIds.get(machineId)),
    version: lookUp,
    async prepare(chartIds) {
      for (const id of chartIds.filter((chartId) => !known.has(chartId))) {
        const record = await charts.findChart(id);
        if (record === undefined) continue;
        const { machineId } = record;
        const lookup = compileVersion(record, byMachine.get(machineId), redactFor(machineId));
        if (lookup.kind === "missing" && !known.has(id)) onMissing?.(id, lookup.why);
        known.set(id, lookup);
      }
    },
  };
}

/** A stored version with the code that may run it, or why this project has none. */
export function compileVersion(
  record: ChartRecord,
  definition: MachineDefinition | undefined,
  redact: (value: JsonValue) => JsonValue = (value) => value,
): MachineLookup {
  const name = `machine '${record.machineId}' version ${record.version}`;
  if (definition === undefined) return { kind: "missing", why: absent(name) };
  let problem = "";
  for (const code of codeFor(record, definition)) {
    try {
      return { kind: "found", runtime: buildMachineRuntime(record, code, redact) };
    } catch (error) {
      problem ||= problemOf(error);
    }
  }
  const why = isReadable(record)
    ? `${name} needs logic that is missing or has changed in this deployment (${problem}): ${REMEDY}`
    : `${name} has a stored chart that this release of Sagascope cannot read (${problem}): start a worker of the release that registered it`;
  return { kind: "missing", why };
}

/** Leaves out "chart is invalid": the chart was valid when it was registered. */
function problemOf(error: unknown): string {
  if (error instanceof InvalidChartError) return problemsText(error.problems);
  return error instanceof Error ? error.message : String(error);
}

function isReadable({ chart }: ChartRecord): boolean {
  try {
    parseChart(chart);
    return true;
  } catch {
    return false;
  }
}

/** The previous version with this very chart comes first, then the current code, then the other previous versions of XState machines. */
function codeFor({ chart }: ChartRecord, definition: MachineDefinition): MachineDefinition[] {
  const previous = (definition.previous ?? []).map((version) => ({ ...definition, ...version }));
  const stored = canonicalJson(chart);
  const isSame = (code: MachineDefinition) =>
    canonicalJson(chartVersionOf(code.chart).chart) === stored;
  const machineObjects = previous.filter(({ logic }) => logic.xstate !== undefined);
  return [...previous.filter(isSame), definition, ...machineObjects];
}

/** What an operator can do about a version whose code is gone. */
const REMEDY =
  "start a worker with the code of that version, list that version under 'previous', or move the instance with 'sagascope instances migrate'";

function absent(name: string): string {
  return `${name} is not in this worker: start a worker of the project that defines it`;
}
