import type { CompiledMachine } from "../../charts/compile-chart.ts";
import { START_EVENT } from "../../envelope/event-names.ts";
import { StepFailedError } from "../../instances/errors.ts";
import { joinSteps } from "../../instances/join-steps.ts";
import type { MachineEvent } from "../../instances/machine-events.ts";
import { startInstance, stepInstance } from "../../instances/step.ts";
import type { StepResult } from "../../instances/step-result.ts";
import type { JsonValue } from "../../kernel/json.ts";
import type { InstanceRecord } from "../../ports/records.ts";

/**
 * Step an instance, starting it first if there is none. Starting and the first event make one step: what the start
 * asked for and the event already ended is never asked for.
 *
 * @throws {StepFailedError} if the chart's own code throws or nothing handles an error
 */
export function takeStep(
  machine: CompiledMachine,
  instance: Pick<InstanceRecord, "snapshot"> | undefined,
  event: MachineEvent,
  subject?: string,
): StepResult {
  if (instance !== undefined) return stepInstance(machine, instance.snapshot, event);
  if (event.type === START_EVENT) return startWith(machine, event.payload, subject);
  const start = startInstance(machine, undefined, subject);
  return start.status === "done"
    ? start
    : joinSteps(start, stepInstance(machine, start.snapshot, event));
}

/** What `client.start` does. A JSON chart that has no place for the input refuses it instead of losing it. */
function startWith(
  machine: CompiledMachine,
  input: JsonValue | undefined,
  subject?: string,
): StepResult {
  const { logic, internals, id } = machine;
  if (logic.startEvent !== undefined) {
    return takeStep(machine, undefined, { type: logic.startEvent, payload: input ?? {} });
  }
  const hasPlace = internals.tree !== undefined || "input" in internals.initialContext(undefined);
  if (input === undefined || hasPlace) return startInstance(machine, input, subject);
  const error = new TypeError("the chart has no place for the input; add 'input' to its context");
  throw new StepFailedError(id, START_EVENT, "threw", error);
}
