import type { Redactor, StepOutcome } from "@sagascope/core";
import type { DisplayRedaction } from "@sagascope/core/internal";
import { shown } from "../reads/redacted.ts";

export type SagaFailure = Extract<StepOutcome, { readonly status: "failed" }>["failure"];

/** Mask a step's outcome. Pending data gets the rules of every machine, because it may come from a child saga. */
export function maskStep(
  name: string,
  outcome: StepOutcome,
  machine: string,
  redaction: DisplayRedaction,
): object {
  switch (outcome.status) {
    case "succeeded": {
      // In its place in the context, because the step's name may be a secret key.
      const { value } = shown({ results: { [name]: outcome.result } }, redaction.of(machine));
      return { ...outcome, result: partOf(partOf(value, "results"), name) };
    }
    case "pending":
      return { ...outcome, data: maskIfSet(outcome.data, redaction.shared) };
    case "failed":
      return { ...outcome, failure: maskFailure(outcome.failure, machine, redaction) };
    case "skipped":
      return outcome;
  }
}

/** Mask a saga's failure. One that quotes a child saga's gets the rules of every machine. */
export function maskFailure(
  failure: SagaFailure,
  machine: string,
  redaction: DisplayRedaction,
): object {
  const { child } = failure;
  const redactor = child ? redaction.shared : redaction.of(machine);
  const mask = (one: Omit<SagaFailure, "child">): object => ({
    ...one,
    message: redactor.redactErrorText(one.message, one.data),
    data: maskIfSet(one.data, redactor),
  });
  return { ...mask(failure), child: child && mask(child) };
}

function maskIfSet(value: unknown, redactor: Redactor): unknown {
  return value === undefined ? undefined : shown(value, redactor).value;
}

/** A field of a masked object, or the mask that has replaced the whole object. */
function partOf(masked: unknown, key: string): unknown {
  return typeof masked === "string" ? masked : Object(masked)[key];
}
