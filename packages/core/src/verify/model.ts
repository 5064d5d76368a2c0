import { compileChart } from "../charts/compile-chart.ts";
import { parseChart } from "../charts/parse-chart.ts";
import type { LetterCapture, Masking } from "../dead-letters/capture.ts";
import { buildMachineRuntime, type MachineRuntime } from "../planner/machines/machine-runtime.ts";
import type { PlanEnvironment } from "../planner/plan-environment.ts";
import { chartVersionOf } from "../projects/chart-version.ts";
import type { MachineDefinition } from "../projects/project.ts";
import { type SagaModel, sagaOfMachine } from "../sagas/saga-model.ts";
import { abstractLogic } from "./abstract-machine.ts";
import { type Declarations, declarationsOf } from "./declarations.ts";
import { GuardChoices } from "./guard-choices.ts";

/** A machine, prepared for the search. */
export interface Model {
  readonly runtime: MachineRuntime;
  readonly env: PlanEnvironment;
  readonly choices: GuardChoices;
  /** The saga's steps; undefined unless `sagaBuilder` wrote the chart. */
  readonly saga: SagaModel | undefined;
  readonly declared: Declarations;
}

const NO_MASKING: Masking = { redact: (value) => ({ value, paths: [] }), scrub: (text) => text };

/** A no-op dead-letter capture: the search has no real data, so there is nothing to mask or seal. */
const NO_CAPTURE: LetterCapture = {
  ...NO_MASKING,
  scrubSecrets: NO_MASKING.scrub,
  shown: NO_MASKING,
  omitsSnapshot: () => true,
  cause: () => ({ fingerprint: "", title: "" }),
  seal: () => undefined,
};

/**
 * Maximum number of a saga's `when` conditions that hold on one searched path. Two are enough: each finding involves at
 * most two steps, one with an effect and one that fails, and skipping the others only shortens its path.
 */
const CONDITIONS_MAX = 2;

const NOW = new Date("2000-01-01T00:00:00Z");

/**
 * @throws {InvalidChartError} if the chart does not match its logic
 * @throws {InvalidProjectError} if the machine's `verify` settings name something that it does not have
 */
export function modelOf(project: string, definition: MachineDefinition, isReduced: boolean): Model {
  const original = compileChart(parseChart(definition.chart), definition.logic);
  const saga = sagaOfMachine(original);
  const choices = new GuardChoices(saga !== undefined && isReduced ? CONDITIONS_MAX : undefined);
  // The search has no data, and follows a saga from a valid input.
  const { inputSchema: _schema, ...code } = definition.logic;
  const logic = abstractLogic(code, choices, saga && original.chart);
  const runtime = buildMachineRuntime(
    { id: 1, ...chartVersionOf(definition.chart) },
    // Allow one attempt, because a step is pure: if it throws once, it would throw on every attempt.
    { ...definition, logic, attemptsMax: 1 },
    () => null,
  );
  const found = () => ({ kind: "found" as const, runtime });
  const env: PlanEnvironment = {
    project,
    machines: { current: found, version: found },
    capture: NO_CAPTURE,
    clock: { now: () => NOW },
    newId: () => "id",
    ignoresUnusedEvents: true,
    dataCheck: () => undefined,
    declaredCheck: () => undefined,
    causationDepthMax: Number.POSITIVE_INFINITY,
    relayAttemptsMax: () => 1,
    retryDelayMs: () => 0,
  };
  return { runtime, env, choices, saga, declared: declarationsOf(runtime, saga) };
}
