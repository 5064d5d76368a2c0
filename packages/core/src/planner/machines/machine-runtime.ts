import {
  type CompiledMachine,
  compileChart,
  type VersionOptions,
} from "../../charts/compile-chart.ts";
import { DEAD_LETTER_TAG } from "../../charts/dead-letter-tag.ts";
import { type ChartGraph, chartGraph } from "../../charts/graph.ts";
import { matchesEvent } from "../../charts/matches-event.ts";
import { parseChart } from "../../charts/parse-chart.ts";
import { CANCEL_EVENT } from "../../envelope/event-names.ts";
import type { JsonValue } from "../../kernel/json.ts";
import type { ChartRecord, EffectRecord } from "../../ports/records.ts";
import type { MachineDefinition } from "../../projects/project.ts";
import { type SagaModel, sagaOfMachine } from "../../sagas/saga-model.ts";

/** One registered chart version, compiled with this worker's logic and ready to run. */
export interface MachineRuntime {
  readonly machineId: string;
  readonly chartId: number;
  readonly version: string;
  readonly compiled: CompiledMachine;
  readonly graph: ChartGraph;
  /** The declared steps, if the machine is a saga. */
  readonly saga: SagaModel | undefined;
  readonly definition: MachineDefinition;
  /** State paths tagged `dead-letter`. Entering one writes a dead letter. */
  readonly deadLetterStates: ReadonlySet<string>;
  /** Invoke ids whose failure the chart handles. */
  readonly handledErrors: ReadonlySet<string>;
  /**
   * The sorted event keys of the chart's transitions, including wildcards. An event that matches none is unknown to the
   * machine.
   */
  readonly eventKeys: readonly string[];
}

/** The machine to run a work item on, or why this worker cannot run it. */
export type MachineLookup =
  | {
      readonly kind: "found";
      readonly runtime: MachineRuntime;
      /** `risk` and `warning` are described in `Judgement`. */
      readonly risk?: string;
      readonly warning?: string;
      /** Set if the definition lists this version under `compatibleWith`. */
      readonly isCompatible?: true;
    }
  | { readonly kind: "missing"; readonly why: string };

/**
 * Looks up machines: the current version for a new instance, and the original version for a running one. Planning is
 * pure, so lookups are synchronous and versions must be loaded beforehand.
 */
export interface MachineCatalog {
  current(machineId: string): MachineLookup;
  version(machineId: string, chartId: number): MachineLookup;
}

const ERROR_PREFIX = "error.platform.";

/**
 * Compile a registered chart version with the logic of a definition.
 *
 * @throws {InvalidChartError} if a name of the chart is missing from the logic
 */
export function buildMachineRuntime(
  record: ChartRecord,
  definition: MachineDefinition,
  redact: (value: JsonValue) => JsonValue,
  options: VersionOptions = {},
): MachineRuntime {
  const compiled = compileChart(parseChart(record.chart), definition.logic, { ...options, redact });
  const graph = chartGraph(compiled.chart);
  const saga = sagaOfMachine(compiled);
  return {
    machineId: record.machineId,
    chartId: record.id,
    version: record.version,
    compiled,
    graph,
    saga,
    definition,
    deadLetterStates: new Set(
      graph.states.filter(({ tags }) => tags.includes(DEAD_LETTER_TAG)).map(({ path }) => path),
    ),
    handledErrors: new Set(
      graph.transitions
        .filter(({ kind }) => kind === "error")
        .map(({ event }) => event.slice(ERROR_PREFIX.length)),
    ),
    eventKeys: eventKeysOf(graph, saga !== undefined),
  };
}

/** The version that a call's instance runs on; the current one only if there is no instance. */
export function versionOf(
  machines: MachineCatalog,
  { machineId, chartId }: Pick<EffectRecord, "machineId" | "chartId">,
): MachineLookup {
  return chartId === undefined ? machines.current(machineId) : machines.version(machineId, chartId);
}

/** Whether a machine has a transition for an event in any state. */
export function takesEvent({ eventKeys }: Pick<MachineRuntime, "eventKeys">, event: string) {
  return eventKeys.some((key) => matchesEvent(event, key));
}

/** Whether the chart has a transition for the failure of a call. */
export function handlesError(
  runtime: Pick<MachineRuntime, "handledErrors" | "eventKeys">,
  { kind, ref, call }: Pick<EffectRecord, "kind" | "ref" | "call">,
): boolean {
  if (kind === "action") return false;
  if (call.actor !== undefined) return call.actor.isErrorHandled === true;
  const isSpawned = (key: string) => key !== "*" && matchesEvent(`xstate.error.actor.${ref}`, key);
  return runtime.handledErrors.has(ref) || runtime.eventKeys.some(isSpawned);
}

function eventKeysOf({ transitions }: ChartGraph, isSaga: boolean): readonly string[] {
  const keys = transitions.flatMap(({ kind, event }) => (kind === "event" ? [event] : []));
  return [...new Set(isSaga ? [...keys, CANCEL_EVENT] : keys)].sort();
}
