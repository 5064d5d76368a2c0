import type { JsonObject, Redactor, StepOutcome } from "@sagascope/core";
import { escapePointerName, findMaskedParts, withoutParts } from "@sagascope/core/internal";
import { type readRedaction, shown, shownResult } from "../reads/redacted.ts";

type Redaction = Awaited<ReturnType<typeof readRedaction>>;

export type SagaFailure = Extract<StepOutcome, { readonly status: "failed" }>["failure"];

/** The fields of a response without their masked parts, which `omitted` lists as JSON Pointers. */
export function withoutMasked(fields: object, masked: object): object {
  const paths = findMaskedParts(fields, masked);
  const omitted = paths.map((path) =>
    path.map((key) => `/${escapePointerName(String(key))}`).join(""),
  );
  return paths.length === 0
    ? masked
    : { ...(withoutParts(masked as JsonObject, paths) as JsonObject), omitted };
}

/** Mask a step's outcome. Pending data gets the rules of every machine, because it may come from a child saga. */
export function maskStep(
  name: string,
  outcome: StepOutcome,
  machine: string,
  redaction: Redaction,
): object {
  switch (outcome.status) {
    case "succeeded":
      return {
        ...outcome,
        result: shownResult(name, outcome.result, redaction.stored.of(machine)).value,
      };
    case "pending":
      return { ...outcome, data: maskIfSet(outcome.data, redaction.stored.shared) };
    case "failed":
      return { ...outcome, failure: maskFailure(outcome.failure, machine, redaction) };
    case "skipped":
      return outcome;
  }
}

/** Mask a saga's failure. One that quotes a child saga's gets the rules of every machine. */
export function maskFailure(failure: SagaFailure, machine: string, redaction: Redaction): object {
  const { child } = failure;
  const [ofText, ofData] = [redaction, redaction.stored].map((rules) =>
    child ? rules.shared : rules.of(machine),
  ) as [Redactor, Redactor];
  const mask = (one: Omit<SagaFailure, "child">): object => ({
    ...one,
    message: ofText.redactErrorText(one.message, one.data),
    data: maskIfSet(one.data, ofData),
  });
  return { ...mask(failure), child: child && mask(child) };
}

function maskIfSet(value: unknown, redactor: Redactor): unknown {
  return value === undefined ? undefined : shown(value, redactor).value;
}
