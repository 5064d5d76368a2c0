import type { CompiledMachine } from "../charts/compile-chart.ts";
import { START_EVENT } from "../envelope/event-names.ts";
import { StepFailedError } from "../instances/errors.ts";
import type { MachineEvent } from "../instances/machine-events.ts";
import { startInstance, stepInstance } from "../instances/step.ts";
import { joinSteps, type StepResult } from "../instances/step-result.ts";
import type { JsonValue } from "../kernel/json.ts";
import { toTypedJson } from "../kernel/lost-values.ts";
import type { InstanceRecord } from "../ports/records.ts";
import { DataMismatchError } from "../schemas/errors.ts";
import { parseWith } from "../schemas/standard-schema.ts";

/**
 * Step an instance, starting it first if it does not exist. The start and the first event form one step, so calls and
 * timers that the start creates and the event cancels are never stored.
 *
 * @throws {StepFailedError} if the chart's own code throws or an error is unhandled
 * @throws {DataMismatchError} if the event starts a saga, and that saga's schema refuses the input
 */
export function takeStep(
  machine: CompiledMachine,
  instance: Pick<InstanceRecord, "snapshot"> | undefined,
  event: MachineEvent,
  subject?: string,
): StepResult {
  const { inputSchema, startEvent } = machine.logic;
  const carriesInput = event.type === startEvent || (event.type === START_EVENT && !instance);
  const parsed =
    inputSchema && carriesInput ? { ...event, payload: parseInput(machine, event.payload) } : event;
  if (instance !== undefined) return stepInstance(machine, instance.snapshot, parsed);
  if (event.type === START_EVENT) return startWith(machine, parsed.payload, subject);
  // Without a start event, any event starts the first step, and gives it no input.
  const input = startEvent === undefined ? parseInput(machine, undefined) : undefined;
  return startAndStep(machine, parsed, input, subject);
}

/**
 * A saga's input after its schema has run; unchanged if it has none.
 *
 * @throws {DataMismatchError} if the schema refuses it
 */
export function parseInput(
  { id, logic }: CompiledMachine,
  input: JsonValue | undefined,
): JsonValue | undefined {
  const refuse = (field: string, problem: string): Error =>
    new DataMismatchError(id, field, problem);
  return logic.inputSchema
    ? parseWith(logic.inputSchema, input, "input", refuse, toTypedJson)
    : input;
}

/** Start an instance and pass it an event, without running its input schema. */
export function startAndStep(
  machine: CompiledMachine,
  event: MachineEvent,
  input?: JsonValue,
  subject?: string,
): StepResult {
  const start = startInstance(machine, input, subject);
  return start.status === "done"
    ? start
    : joinSteps(start, stepInstance(machine, start.snapshot, event));
}

/** Implements `client.start`. A JSON chart with no `input` in its context rejects the input instead of losing it. */
function startWith(
  machine: CompiledMachine,
  input: JsonValue | undefined,
  subject?: string,
): StepResult {
  const { logic, internals, id } = machine;
  if (logic.startEvent !== undefined) {
    const event = { type: logic.startEvent, payload: input ?? {} };
    return startAndStep(machine, event, undefined, subject);
  }
  const hasPlace = internals.tree !== undefined || "input" in internals.initialContext(undefined);
  if (input === undefined || hasPlace) return startInstance(machine, input, subject);
  const error = new TypeError("the chart has no place for the input; add 'input' to its context");
  throw new StepFailedError(id, START_EVENT, "threw", error);
}
