import { addedFieldsOf } from "../../charts/added-fields.ts";
import { InvalidChartError, problemsText } from "../../charts/errors.ts";
import { parseChart } from "../../charts/parse-chart.ts";
import type { JsonValue } from "../../kernel/json.ts";
import { errorMessage } from "../../kernel/thrown.ts";
import type { ChartStore } from "../../ports/engine-store.ts";
import type { ChartRecord } from "../../ports/records.ts";
import { machineIdOf } from "../../projects/define-project.ts";
import type { MachineDefinition } from "../../projects/project.ts";
import { candidatesFor, type StoredVersion } from "./choose-code.ts";
import { earlierChartsOf, judgeCode, missingCodeText } from "./judge-code.ts";
import { buildMachineRuntime, type MachineCatalog, type MachineLookup } from "./machine-runtime.ts";
import { findRenamedFields } from "./renamed-fields.ts";

/** A catalog that loads and compiles chart versions on demand. */
export interface LazyMachineCatalog extends MachineCatalog {
  /** Load and compile uncached versions. A version that fails to compile is cached as missing, with the reason. */
  prepare(chartIds: readonly number[]): Promise<void>;
}

/**
 * Compile the current charts now, and older versions when an instance needs them, against this worker's logic.
 *
 * @throws {InvalidChartError} if a current chart does not match its logic, in which case the worker must not start
 */
export function createMachineCatalog(
  definitions: readonly MachineDefinition[],
  current: readonly ChartRecord[],
  charts: Pick<ChartStore, "findChart">,
  redactFor: (machineId: string) => (value: JsonValue) => JsonValue,
  onMissing?: (chartId: number, why: string) => void,
  onRisk?: (risk: string) => void,
): LazyMachineCatalog {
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
        if (lookup.kind === "found" && lookup.risk !== undefined && !known.has(id))
          onRisk?.(lookup.risk);
        known.set(id, lookup);
      }
    },
  };
}

/** Compile a stored version against the definition that may run it, or return why the project has none. */
export function compileVersion(
  record: ChartRecord,
  definition: MachineDefinition | undefined,
  redact: (value: JsonValue) => JsonValue = (value) => value,
): MachineLookup {
  const name = `machine '${record.machineId}' version ${record.version}`;
  if (definition === undefined) return { kind: "missing", why: absent(name) };
  const missing = (why: string): MachineLookup => ({ kind: "missing", why: `${name} ${why}` });
  let stored: StoredVersion;
  try {
    const { chart, chartAtUpgrade } = record;
    stored = {
      chart: parseChart(chart),
      chartAtUpgrade: chartAtUpgrade ? parseChart(chartAtUpgrade) : undefined,
    };
  } catch (error) {
    return missing(
      `has a stored chart that this release of Sagascope cannot read (${problemOf(error)}): start a worker of the release that registered it`,
    );
  }
  const candidates = candidatesFor(stored, definition);
  let why = "";
  let isRefused = false;
  for (const candidate of candidates) {
    const { definition: code, chart, relation } = candidate;
    try {
      const runtime = buildMachineRuntime(record, code, redact, {
        isCompatible: relation === "compatible",
        addedFields: addedFieldsOf(earlierChartsOf(stored), chart, code.logic),
      });
      const judgement = judgeCode(stored, candidate, candidates, record.fingerprints);
      const renamed = relation === "own" ? findRenamedFields(stored.chart, runtime) : undefined;
      const {
        hold = renamed &&
          `${renamed}: raise 'version', and list the definition that they started on under 'previous'`,
        risk,
        warning,
      } = judgement;
      why ||= hold ?? "";
      isRefused ||= hold !== undefined;
      // Once a better candidate was rejected, do not fall back to a risky one.
      if (hold !== undefined || (isRefused && risk !== undefined)) continue;
      return {
        kind: "found",
        runtime,
        ...(relation === "compatible" && { isCompatible: true }),
        ...(risk === undefined ? {} : { risk: `${name} ${risk}` }),
        ...(warning === undefined ? {} : { warning: `${name} ${warning}` }),
      };
    } catch (error) {
      why ||= missingCodeText(problemOf(error));
    }
  }
  return missing(why);
}

/**
 * Describe a compile error without the words "chart is invalid", which would mislead: the chart was valid when it was
 * registered.
 */
function problemOf(error: unknown): string {
  if (error instanceof InvalidChartError) return problemsText(error.problems);
  return errorMessage(error);
}

function absent(name: string): string {
  return `${name} is not in this worker: start a worker of the project that defines it`;
}
