import type { LetterFacts } from "../../dead-letters/build-letter.ts";
import type { ErrorRecord, NewDeadLetter } from "../../dead-letters/letter.ts";
import {
  LATE_COMPENSATION,
  LATE_SUCCESS_AFTER_UNDO,
  LOOKUP_REMEDY,
} from "../../dead-letters/saga-errors.ts";
import { unknownOutcomeWorkKey } from "../../dead-letters/unknown-outcome-work-key.ts";
import type { Evidence, UnknownOutcome } from "../../ledger/outcome-reports.ts";
import { groupRefOf } from "../../ports/item-groups.ts";
import { missedEventWorkKey, requestWorkKey } from "../../ports/saga-work-keys.ts";
import { findStep, type ModelStep } from "../../sagas/saga-model.ts";
import { instanceLetter, type LetterPosition } from "../instance-letter.ts";
import type { MachineRuntime } from "../machines/machine-runtime.ts";
import type { PlanEnvironment } from "../plan-environment.ts";

/**
 * The dead letter of an unknown outcome, or none if the step is `readOnly`. Reporting the same call again reopens its
 * dead letter.
 *
 * @param position - without a snapshot for a `forEach` item, because each item's dead letter would repeat all the items
 */
export function reportUnknownOutcome(
  env: PlanEnvironment,
  runtime: MachineRuntime,
  position: LetterPosition | Pick<LetterPosition, "subject" | "revision">,
  outcome: UnknownOutcome,
): readonly NewDeadLetter[] {
  const { ref, source, ...facts } = factsOf(runtime, position.subject, outcome);
  const step = runtime.saga && findStep(runtime.saga, groupRefOf(ref));
  if (step?.isReadOnly) return [];
  const at = env.clock.now().toISOString();
  const { evidence } = outcome;
  const isAnswer = !["unconfirmed", "result-lost", "undo-sent", "unused"].includes(evidence.kind);
  const error = {
    ...(runtime.saga ? errorOf(ref, step, evidence) : errorOfMachine(source, evidence)),
    at,
    attempt: facts.attempts,
    source,
    report: evidence.kind,
  };
  const errors: readonly ErrorRecord[] = [isAnswer ? { ...error, isLateAnswer: true } : error];
  const kind = { source: "effect", reason: "unknown_outcome" } as const;
  const letter = instanceLetter(env, runtime, { ...position, ...facts, ...kind, errors });
  const { resolution } = outcome;
  return [resolution === undefined ? letter : { ...letter, resolution }];
}

function factsOf(
  { machineId }: MachineRuntime,
  subject: string,
  outcome: UnknownOutcome,
): Pick<LetterFacts, "workKey" | "eventType" | "envelopeId" | "attempts"> & {
  readonly ref: string;
  readonly source: string;
} {
  if ("request" in outcome) {
    const { request, cause } = outcome;
    const workKey = requestWorkKey(request);
    return { ...cause, ref: request.step, source: cause.eventType, workKey, attempts: 1 };
  }
  const { ref, src, revision, attempts, causeEventId: envelopeId } = outcome.call;
  const workKey = outcome.missed
    ? missedEventWorkKey(outcome.missed)
    : unknownOutcomeWorkKey(machineId, subject, ref, revision);
  return { ref, source: src, workKey, attempts, eventType: `invoke.${src}`, envelopeId };
}

function errorOfMachine(src: string, evidence: Evidence): Pick<ErrorRecord, "name" | "message"> {
  const [name, text] =
    evidence.kind === "unconfirmed"
      ? [
          "UnknownOutcome",
          `may have taken effect, ${evidence.isHandled ? "although its machine handled it as a failure" : "but its machine had stopped waiting for it"}: ${evidence.why}`,
        ]
      : ["LateSuccess", "succeeded after its machine had stopped waiting for it"];
  return { name, message: `service '${src}' ${text}` };
}

function errorOf(
  ref: string,
  step: ModelStep | undefined,
  evidence: Evidence,
): Pick<ErrorRecord, "name" | "message"> {
  const error = (name: string, text: string) => ({ name, message: `step '${ref}' ${text}` });
  const irreversible = step?.compensation === undefined ? "has no compensation" : undefined;
  switch (evidence.kind) {
    case "unconfirmed":
      return error(
        "UnknownOutcome",
        `may have taken effect and ${irreversible ?? "was not compensated"}: ${evidence.why}${evidence.lacksLookup ? LOOKUP_REMEDY : ""}`,
      );
    case "result-lost":
      return error(
        "LateSuccess",
        `took effect and ${irreversible ?? "was not compensated, because its result was not stored"}: ${evidence.why}`,
      );
    case "late":
      return error(
        "LateSuccess",
        `succeeded after the saga had stopped waiting for it, and ${irreversible ?? "has not been compensated since"}`,
      );
    case "found":
      return error(
        "LateSuccess",
        `took effect, as its lookup has found, and ${irreversible ?? "is not known to be compensated"}`,
      );
    case "late-after-undo":
      return error(
        LATE_SUCCESS_AFTER_UNDO,
        "succeeded after an operator had undone it by hand, and may have taken effect again",
      );
    case "overtaken":
      return error(
        "LateSuccess",
        "may have taken effect again: an earlier attempt succeeded after the compensation had started",
      );
    case "unused":
      return error(
        "UnknownOutcome",
        "was kept for a restart, but the new run went on without it, so its effect may be a duplicate",
      );
    case "late-refusal":
    case "reply-refused":
      return error("UnknownOutcome", "was refused after an operator had settled it");
    case "undone-late":
      return error(LATE_COMPENSATION, "is compensated: its service confirmed that late");
    case "undone-twice":
      return error(
        LATE_COMPENSATION,
        "may have been undone twice: its service confirmed a compensation late, after the step had been undone in another way",
      );
    case "undone-repeated":
      return error(
        LATE_COMPENSATION,
        "may have been undone twice: its service confirmed a replay's compensation late, after the restarted saga had sent its own",
      );
    case "undone-after-restart":
      return error(
        LATE_COMPENSATION,
        "is no longer in effect: its service confirmed a compensation late, after the saga was restarted and relied on the step being kept",
      );
    case "undone-unordered":
      return error(
        "UnknownOutcome",
        "may or may not be in effect: its service has confirmed both the step and a compensation, in an unknown order",
      );
    case "undo-spent":
      return error(
        "UnknownOutcome",
        "may still be in effect: the saga compensated it under the key of an earlier compensation, which may have run before the step took effect",
      );
    case "undo-sent":
      return error("UnknownOutcome", `may have taken effect, and ${evidence.why}`);
    case "undo-rejected":
      return error("Rejected", `is not compensated: ${evidence.why}`);
  }
}
