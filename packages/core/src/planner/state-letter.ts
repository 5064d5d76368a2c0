import { isWithin } from "../charts/is-within.ts";
import type { LetterFacts } from "../dead-letters/build-letter.ts";
import type { ErrorRecord, NewDeadLetter } from "../dead-letters/letter.ts";
import { CANCEL_EVENT } from "../envelope/event-names.ts";
import type { InstanceRecord } from "../ports/records.ts";
import type { HistoryWrite, Settlement } from "../ports/step-commit.ts";
import { instanceLetter, type LetterPosition } from "./instance-letter.ts";
import type { MachineRuntime } from "./machines/machine-runtime.ts";
import type { PlanEnvironment } from "./plan-environment.ts";
import { failedCompensationOf, failureRecordOf } from "./saga/failed-compensation.ts";

/** What caused the instance to enter the dead-letter state. */
interface StateCause extends Pick<LetterFacts, "eventType" | "envelopeId"> {
  /** The errors of the failed call, if any. */
  readonly attemptErrors?: readonly ErrorRecord[] | undefined;
  /** An error record added after the state was entered. */
  readonly update?: ErrorRecord;
}

/** The dead letter of a state tagged `dead-letter`. Writing it again for the same revision updates it. */
export function stateLetter(
  env: PlanEnvironment,
  runtime: MachineRuntime,
  position: LetterPosition,
  { attemptErrors = [], update, ...cause }: StateCause,
): NewDeadLetter {
  // For a failed compensating request, read the error from the saga's context: a request makes no service call, so
  // there are no attempt errors.
  const request = failedCompensationOf(runtime, position);
  const errors = request ? [failureRecordOf(env, runtime, position, request)] : attemptErrors;
  return instanceLetter(env, runtime, {
    ...position,
    ...cause,
    workKey: `state:${runtime.machineId}/${position.subject}/${position.revision}`,
    source: "state",
    reason: "dead_letter_state",
    ...(runtime.saga === undefined && { causeStates: deadStatesAmong(runtime, position.states) }),
    attempts: errors.length,
    errors: update === undefined ? errors : [...errors, update],
  });
}

/**
 * Resolve the dead letters of missed deadlines, once an event has moved their instance out of the dead-letter state. A timer or a
 * cancellation only abandons it, and a saga's dead letter stands for its ledger, so those stay open.
 */
export function endStateLetters(
  runtime: MachineRuntime,
  instance: InstanceRecord | undefined,
  { states, revision }: LetterPosition,
  cause: { readonly kind: HistoryWrite["causeKind"]; readonly event: string },
): readonly Settlement[] {
  if (instance?.phase !== "failed" || runtime.saga !== undefined) return [];
  if (cause.kind !== "event" || cause.event === CANCEL_EVENT) return [];
  const isActive = (tagged: string) => states.some((path) => isWithin(path, tagged));
  const within = (tagged: readonly string[]) =>
    runtime.graph.states.flatMap(({ path }) =>
      tagged.some((one) => isWithin(path, one)) ? path : [],
    );
  const left = deadStatesAmong(runtime, instance.states).filter((one) => !isActive(one));
  if (left.length === 0) return [];
  const kept = within(deadStatesAmong(runtime, instance.states).filter(isActive));
  const resolution = "moved on";
  return [{ kind: "letters-of-states-resolved", left: within(left), kept, revision, resolution }];
}

/** The states tagged `dead-letter` that are active, given the innermost active states. */
function deadStatesAmong(runtime: MachineRuntime, states: readonly string[]): readonly string[] {
  return [...runtime.deadLetterStates].filter((tagged) =>
    states.some((path) => isWithin(path, tagged)),
  );
}
