import { type CompiledMachine, compileChart } from "../../charts/compile-chart.ts";
import { parseChart } from "../../charts/parse-chart.ts";
import { CANCEL_EVENT } from "../../envelope/event-names.ts";
import { readEnvelope } from "../../envelope/read-envelope.ts";
import { handledEarlyBy } from "../../instances/actors/sent-events.ts";
import { type ContextChange, diffContext } from "../../instances/context-diff.ts";
import { deferredEventsOf, withDeferred } from "../../instances/deferred-events.ts";
import {
  type EngineEvent,
  type SentEvent,
  serviceDone,
  serviceFailed,
  timerFired,
} from "../../instances/machine-events.ts";
import { stepInstance } from "../../instances/step.ts";
import type { StepResult } from "../../instances/step-result.ts";
import { atEngineTime } from "../../kernel/engine-time.ts";
import type { JsonObject, JsonValue } from "../../kernel/json.ts";
import { valueAt } from "../../kernel/json-pointer.ts";
import { ABANDON_EVENT, abandonStep } from "../../operations/instances/plan-abandon-pivot.ts";
import { preStartEventsOf, receivePreStartEvents } from "../../planner/events/pre-start-events.ts";
import { acceptedEventOf, isCallFailure, timerEventOf } from "../../planner/recorded-cause.ts";
import { RESEND_EVENT, resendStep } from "../../planner/saga/paused-request.ts";
import { isSecondFailure } from "../../planner/saga/stop-steps.ts";
import { takeStep } from "../../planner/take-step.ts";
import { isCancelAfterTimer } from "../../ports/cancel-after.ts";
import type { EffectState } from "../../ports/engine-inspection.ts";
import type { HistoryWrite } from "../../ports/step-commit.ts";
import { dataParsersOf } from "../../projects/data-schemas.ts";
import { machineIdOf } from "../../projects/define-project.ts";
import type { MachineDefinition } from "../../projects/project.ts";
import { requestsOf } from "../../sagas/chart-requests.ts";
import { sagaModelOf } from "../../sagas/saga-model.ts";
import type { MemoryEngine } from "./memory-engine.ts";
import { ReplayDiffersError } from "./replay-errors.ts";

/** The names of the errors that end a step's attempts, which a call's record does not say. */
const FINAL_ERRORS: readonly string[] = [
  "NonRetryableError",
  "LookupRefusedError",
  "KeyExpiredError",
  "PendingExpiredError",
  "ChildSagaError",
  "ChildStartError",
];

/** One recorded step, replayed. */
export interface ReplayedStep {
  readonly revision: number;
  /** The chart event that triggered the step. */
  readonly event: string;
  /** States and context produced by the replay. */
  readonly states: readonly string[];
  readonly context: JsonObject;
  /** Differences from the recorded snapshot, by path; empty if they match. */
  readonly changes: readonly ContextChange[];
}

/**
 * Replay an instance's recorded steps from the start, each on the result of the previous one. `changed` may replace the
 * machine's `chart` or `logic`. Steps are pure, so unchanged code must give the same result; a difference means that an
 * assigner or guard reads a clock other than `engineNow()`, a random number or external state.
 *
 * @throws {StepFailedError} if a step fails during the replay
 * @throws {ReplayDiffersError} if an operator caused a step, other than by cancelling, abandoning a pivot or sending a
 *   paused request again
 */
export async function replayInstance(
  engine: MemoryEngine,
  machineId: string,
  subject: string,
  changed: Partial<Pick<MachineDefinition, "chart" | "logic">> = {},
): Promise<readonly ReplayedStep[]> {
  const definition = engine.project.machines.find((machine) => machineIdOf(machine) === machineId);
  const history = await engine.inspect.history({ machineId, subject });
  const effects = await engine.inspect.effects();
  const logic = changed.logic ?? definition?.logic ?? {};
  const steps: ReplayedStep[] = [];
  let before: StepResult | undefined;
  for (const recorded of history) {
    const source = changed.chart ?? engine.database.charts.get(String(recorded.chartId))?.chart;
    const machine = compileChart(parseChart(source), logic);
    const step = atEngineTime(recorded.timeMs ?? engine.clock, (): StepResult | undefined => {
      if (recorded.causeKind === "command")
        return before && repeatCommand(engine, machine, recorded, before);
      const isExpiry = deferredEventsOf(before?.snapshot ?? null).some(
        ({ kept }) => kept?.timerRef === recorded.causeId,
      );
      if (isExpiry) return before;
      if (before && isCancelAfterTimer({ ref: recorded.causeId })) {
        const payload = valueAt(recorded.snapshot, "/context/cancellation") as JsonValue;
        return stepInstance(machine, before.snapshot, {
          type: CANCEL_EVENT,
          payload,
          scope: "overdue",
        });
      }
      const event = eventOf(engine, machine, recorded, effects, before);
      const sent = sentWith(engine, machine, recorded, before?.snapshot);
      if (event === undefined) return undefined;
      const whole = sent.length === 0 ? event : ({ ...event, sent } as EngineEvent);
      const taken = takeStep(machine, before, whole, subject);
      return receivePreStartEvents(machine, taken, preStartEventsOf(recorded.snapshot));
    });
    if (step === undefined) {
      const place = { machineId, subject, revision: recorded.revision };
      throw new ReplayDiffersError(
        place,
        `'${recorded.event}' has no recorded event that caused it`,
      );
    }
    // The planner decides which events are kept, and for how long, so they come from the recording.
    before = withDeferred(step, deferredEventsOf(recorded.snapshot));
    steps.push({
      revision: recorded.revision,
      event: recorded.event,
      states: step.states,
      context: step.context,
      changes: diffContext(withoutStepCalls(recorded.snapshot), withoutStepCalls(step.snapshot)),
    });
  }
  return steps;
}

/**
 * Assert that {@link replayInstance} reproduces every recorded step.
 *
 * @throws {ReplayDiffersError} naming the first step that differs, and how
 */
export async function assertReplayConsistent(
  ...replay: Parameters<typeof replayInstance>
): Promise<void> {
  const steps = await replayInstance(...replay);
  const different = steps.find(({ changes }) => changes.length > 0);
  if (different === undefined) return;
  const [, machineId, subject] = replay;
  const paths = different.changes.map(({ path }) => path).join(", ");
  const place = { machineId, subject, revision: different.revision };
  throw new ReplayDiffersError(place, `'${different.event}' gives a different result: ${paths}`);
}

/**
 * Remove what the planner adds to a snapshot: a saga's calls, run and answers, the links to its parent or children, the
 * error masks, its kept events, and the envelope ids of deferred ones.
 */
function withoutStepCalls(snapshot: JsonValue): JsonValue {
  const {
    stepCalls: _calls,
    run: _run,
    answers: _answers,
    errorMasks: _masks,
    parent: _parent,
    sagas: _sagas,
    deferred: _deferred,
    ...stepped
  } = snapshot as JsonObject;
  const deferred = deferredEventsOf(snapshot)
    .filter(({ kept }) => !kept)
    .map(({ type, payload = null }) => ({ type, payload }));
  return deferred.length === 0
    ? stepped
    : { ...stepped, deferred: deferred as unknown as JsonValue };
}

/** Take the step of an operator's command again; undefined if that is not possible. */
function repeatCommand(
  { database }: MemoryEngine,
  compiled: CompiledMachine,
  { causeId, event }: HistoryWrite,
  { states, snapshot }: StepResult,
): StepResult | undefined {
  if (event === RESEND_EVENT) {
    const request = requestsOf(compiled.chart).find(
      ({ paused }) => paused && states.includes(paused),
    );
    return request && resendStep({ compiled }, { snapshot }, request);
  }
  const { kind, reason } = database.commands.get(causeId) ?? {};
  if (kind !== "compensate" && kind !== "undo") return undefined;
  const payload: JsonObject = reason === undefined ? {} : { reason };
  if (event !== ABANDON_EVENT) return stepInstance(compiled, snapshot, { type: event, payload });
  const pivot = sagaModelOf(compiled.chart)?.pivot;
  return abandonStep(compiled, snapshot, payload, pivot?.kind === "call" ? pivot.name : undefined);
}

/** Reconstruct the event that the engine passed to the chart in a recorded step; undefined if there was none. */
function eventOf(
  engine: MemoryEngine,
  machine: CompiledMachine,
  { causeKind, causeId, causeSeq, event }: HistoryWrite,
  effects: readonly EffectState[],
  before: StepResult | undefined,
): EngineEvent | undefined {
  if (causeKind === "timer") return timerFired({ event: timerEventOf(machine, causeId, event) });
  if (causeKind === "event") return storedEventOf(engine, machine, causeId, event, causeSeq);
  const effect = effects.find(({ id }) => id === causeId);
  if (causeKind !== "effect" || effect === undefined) return undefined;
  if (!isCallFailure(event)) return serviceDone(effect.ref, effect.output);
  const error = effect.errors.at(-1) ?? { name: "Error", message: "" };
  const saga = sagaModelOf(machine.chart);
  return serviceFailed(effect.ref, {
    ...error,
    ...(FINAL_ERRORS.includes(error.name) && { nonRetryable: true }),
    isStopped:
      before !== undefined && isSecondFailure({ compiled: machine, saga }, before, effect.ref),
  });
}

/** The events that a recorded step handled together with a call's result, before their envelopes were delivered. */
function sentWith(
  engine: MemoryEngine,
  machine: CompiledMachine,
  recorded: HistoryWrite,
  before: JsonValue = null,
): readonly SentEvent[] {
  const ids = handledEarlyBy(before, recorded.snapshot);
  return ids.flatMap((id) => (storedEventOf(engine, machine, id) as SentEvent | undefined) ?? []);
}

function storedEventOf(
  { database, project }: MemoryEngine,
  machine: CompiledMachine,
  id: string,
  name?: string,
  seq?: string,
): EngineEvent | undefined {
  const found = database.events
    .rows()
    .find((row) => (seq === undefined ? row.id === id : String(row.seq) === seq));
  if (found === undefined) return undefined;
  const event = acceptedEventOf(machine, readEnvelope(found.envelope), found.topic, name);
  const parse = dataParsersOf(project)(machine.id, found.topic, found.type);
  return event && parse ? { ...event, payload: parse(event.payload) } : event;
}
