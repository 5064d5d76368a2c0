import type { Answer } from "@sagascope/core";
import type {
  DiagnosedCause,
  Diagnosis,
  ProblemOf,
  RemainingEffect,
  SuggestedAction,
} from "@sagascope/core/internal";
import { FINDINGS } from "@/lib/answer-words.ts";
import { ANSWER_LABELS, withoutYes } from "../command/answer-field.tsx";
import type { Confirmation } from "../command/command-panel.tsx";
import type { Order } from "../command/order.ts";
import { stepName } from "./cause-words.ts";

/** One way to deal with a cause: an action that the diagnosis suggests, with one of its answers. */
export interface Choice {
  readonly value: string;
  readonly label: string;
  /** What it does, to follow "Would". */
  readonly effect: string;
  /** What it is, with its step and item, to follow "Succeeded:". */
  readonly action: string;
  /** Whether it calls a compensation, which can take effect although it fails. */
  readonly isUndo?: boolean | undefined;
  readonly confirmation: Confirmation;
  readonly order: Order;
  readonly permission: "operate" | "replay" | "resolve";
  /** Whether it may be preselected. A finding of the operator, a cancellation and a retry that was refused may not. */
  readonly mayBeDefault: boolean;
  readonly needsResult: boolean;
}

type Words = Pick<Choice, "label" | "effect" | "action" | "isUndo" | "confirmation">;

/** Undefined for an answer that the engine does not accept for a step that is passed over. */
const PASS_OVER_LABELS = {
  kept: "Partly: keep that, and continue",
  undone: undefined,
  "no-effect": "No, continue without it",
} as const satisfies Record<Answer, string | undefined>;

const DUPLICATE_LABELS = {
  ...ANSWER_LABELS,
  kept: "Yes, keep the duplicate",
} as const satisfies Record<Answer, string>;

/**
 * The choices for a cause, best first. While a dead letter lacks its answer, they are only about that one.
 *
 * @param inEffect - names the step of a choice that is about another step than the cause
 */
export function choicesOf(
  cause: DiagnosedCause,
  inEffect: Diagnosis["inEffect"] = [],
): readonly Choice[] {
  const first = firstAnswerable(cause.actions);
  const asked = first?.kind === "resolve" ? letterOf(first) : undefined;
  const isQuestion = asksForFinding(cause);
  const isRefused = ({ kind }: SuggestedAction): boolean =>
    cause.problem.isRetryRefused === true && (kind === "resume" || kind === "replay");
  const isLateLookup = (action: SuggestedAction): boolean =>
    action.kind === "lookup" && action !== cause.actions[0] && action === cause.actions.at(-1);
  // "No" comes after every "Yes", and only a refused retry, or a lookup that is advised last, comes after that.
  const rank = ({ action, answer }: { action: SuggestedAction; answer?: Answer }): number =>
    isRefused(action) || isLateLookup(action)
      ? 2
      : Number(isQuestion && (answer === "no-effect" || action.isKeyExpired === true));
  return cause.actions
    .filter((action) => asked === undefined || letterOf(action) === asked)
    .flatMap((action) => answersOf(action).map((answer) => ({ action, answer })))
    .sort((one, other) => rank(one) - rank(other))
    .flatMap(({ action, answer }) => {
      const { kind, onlyIf, needsResult } = action;
      const words = wordsOf(
        action,
        answer,
        cause,
        stepName(targetOf(cause, inEffect)) || "the step",
      );
      if (words === undefined) return [];
      const isFinding =
        Boolean(answer ?? onlyIf ?? action.isKeyExpired) || isKnownToHaveSucceeded(cause);
      return {
        ...words,
        label: isKnownToHaveSucceeded(cause) ? withoutYes(words.label) : words.label,
        value: `${kind} ${answer}`,
        order: orderOf(action, answer),
        permission: permissionOf(action),
        mayBeDefault:
          !isFinding && kind !== "compensate" && !isRefused(action) && !isLateLookup(action),
        needsResult: needsResult === true,
      };
    });
}

/** A lookup needs no answer, so the action after it says what the operator is asked. */
function firstAnswerable(actions: readonly SuggestedAction[]): SuggestedAction | undefined {
  return actions.find(({ kind }) => kind !== "lookup");
}

function answersOf({ answers }: SuggestedAction): readonly (Answer | undefined)[] {
  const isNo = (answer: Answer): number => Number(answer === "no-effect");
  return answers?.toSorted((one, other) => isNo(one) - isNo(other)) ?? [undefined];
}

/** The step or item that a cause's choices are about. */
export function targetOf(
  { actions: [first], problem }: DiagnosedCause,
  inEffect: Diagnosis["inEffect"],
): RemainingEffect | DiagnosedCause["problem"] {
  const id = first && letterOf(first);
  return inEffect.find(({ letterId }) => id !== undefined && letterId === id) ?? problem;
}

function permissionOf({ request: { kind } }: SuggestedAction): Choice["permission"] {
  if (kind === "instance") return "operate";
  return kind === "resolve" ? "resolve" : "replay";
}

/** Whether the choices depend on what the operator finds in the step's service. */
export function asksForFinding({ actions, problem }: DiagnosedCause): boolean {
  if (problem.kind === "stopped" && problem.pivot === "after" && !problem.isInDoubt) return false;
  const first = firstAnswerable(actions);
  return (
    (problem.kind === "unknown-outcome" && problem.hasSucceeded === true && actions.length > 0) ||
    (first?.kind === "resolve" && first.answers !== undefined) ||
    actions.some(({ onlyIf }) => onlyIf)
  );
}

/** Whether the operator need not find out if the step took effect, but only decide if it stays. */
export function isKnownToHaveSucceeded({ problem }: DiagnosedCause): boolean {
  return problem.kind === "unknown-outcome" && problem.hasSucceeded === true;
}

/** What to do before choosing, for a cause that asks for no finding. */
export function instructionOf({ problem }: DiagnosedCause): string {
  if (problem.kind === "unknown-outcome" && problem.compensation === "confirmed")
    return "Check the step in its service, and correct it there if necessary.";
  if (problem.kind === "compensation-failed" && problem.isKeyRefused)
    return "Its key cannot be sent again. Undo the step in its service, or keep it.";
  return problem.isRetryRefused
    ? "A retry was refused too. Settle the step in its service, or fix the cause first."
    : "Fix the cause first, or settle the step in its service.";
}

/** A choice's order, with the step's result that the operator supplied. */
export function withResult(order: Order, result: unknown): Order {
  if (result === undefined) return order;
  if (order.kind === "send") return { ...order, payload: result };
  return order.kind === "skip" ? { ...order, output: result } : order;
}

function letterOf({ request }: SuggestedAction): string | undefined {
  return request.kind === "instance" ? undefined : request.target.letterId;
}

function orderOf({ request, isKeyExpired }: SuggestedAction, answer: Answer | undefined): Order {
  if (request.kind === "instance")
    return { ...request.action, ...request.target, ...(answer && { answer }) } as Order;
  const { letterId: id, seen } = request.target;
  if (request.kind === "lookup") return { kind: "lookup", id, seen };
  return request.kind === "resolve"
    ? { kind: "resolve", id, answer, seen }
    : { kind: "replay", id, force: false, seen, ...(isKeyExpired && { answer: "no-effect" }) };
}

/** Undefined for an action that the repair form does not offer. */
function wordsOf(
  { kind, onlyIf, isKeyExpired }: SuggestedAction,
  answer: Answer | undefined,
  cause: DiagnosedCause,
  step: string,
): Words | undefined {
  const { problem } = cause;
  const unknown = problem.kind === "unknown-outcome" ? problem : undefined;
  const isQuestion = asksForFinding(cause);
  const button = (verb: string, glyph: Confirmation["glyph"]): Confirmation => ({
    verb,
    glyph,
    kind: kind === "resolve" || kind === "lookup" ? "solid" : "danger",
  });
  const undo = `the compensation of ${step}`;
  const skip = button("Skip the compensation", "right");
  if (answer !== undefined) {
    const finding = FINDINGS[answer];
    if (kind === "pass-over") {
      const outcome = answer === "kept" ? "stays partly done" : finding;
      return {
        label: (isQuestion && PASS_OVER_LABELS[answer]) || `Pass over it: the step ${outcome}`,
        effect: `continue without ${step}, and record that the step ${outcome}`,
        action: `passing over ${step}, which ${outcome}`,
        confirmation: button("Pass over the step", "right"),
      };
    }
    const labels = unknown?.isDuplicate ? DUPLICATE_LABELS : ANSWER_LABELS;
    return kind === "skip"
      ? {
          label: `Skip it: the step ${finding}`,
          effect: `skip ${undo}, and record that the step ${finding}`,
          action: `skipping ${undo}, which ${finding}`,
          confirmation: skip,
        }
      : {
          label: isQuestion ? labels[answer] : `Resolve it: the step ${finding}`,
          effect: `record that ${step} ${finding}`,
          action: `the answer that ${step} ${finding}`,
          confirmation: button("Record the answer", "check"),
        };
  }
  if (kind === "skip" && problem.kind === "compensation-failed")
    return {
      label: skip.verb,
      effect: `skip ${undo}`,
      action: `skipping ${undo}`,
      confirmation: skip,
    };
  if (isKeyExpired) {
    const isUndo = problem.isCompensation === true || unknown !== undefined;
    const what = isUndo ? undo : step;
    return {
      label: isUndo
        ? "The service has no record of the compensation: send its expired key again"
        : "No, send its expired key again",
      effect: `record that ${what} had no effect, and retry it`,
      action: `retrying ${what}`,
      isUndo,
      confirmation: button(`Retry the ${isUndo ? "compensation" : "step"}`, "replay"),
    };
  }
  const cancel = button("Cancel and compensate", "st-compensated");
  const isChosen = onlyIf !== undefined || unknown?.replayError === undefined;
  switch (kind) {
    case "replay":
      return unknown
        ? {
            label: isChosen ? undoLabelOf(unknown) : "Retry the compensation",
            effect: isChosen ? `undo ${step}` : `retry ${undo}`,
            action: isChosen ? `undoing ${step}` : `retrying ${undo}`,
            isUndo: true,
            confirmation: button(isChosen ? "Undo the step" : "Retry the compensation", "replay"),
          }
        : {
            label: "Replay the dead letter",
            effect: `replay the dead letter of ${step}`,
            action: `replaying the dead letter of ${step}`,
            confirmation: button("Replay the dead letter", "replay"),
          };
    case "lookup":
      return {
        label: "Ask the provider",
        effect: `ask the provider about ${step}`,
        action: `asking the provider about ${step}`,
        confirmation: button("Ask the provider", "search"),
      };
    case "resolve":
      return {
        label: "Resolve the dead letter",
        effect: `resolve the dead letter of ${step}`,
        action: `the resolution of the dead letter of ${step}`,
        confirmation: button("Resolve the dead letter", "check"),
      };
    case "skip":
    case "send-reply":
      return {
        label: onlyIf
          ? `${isQuestion ? "Yes," : "It was done by hand:"} continue with its result`
          : "Continue with its result",
        effect: `continue as if ${step} had returned this result`,
        action: `supplying the result of ${step}`,
        confirmation: button("Continue with its result", "right"),
      };
    case "abandon-pivot":
      return {
        label: "No, cancel and compensate",
        effect: `undo the steps before ${step}`,
        action: `cancelling the saga at ${step}`,
        confirmation: cancel,
      };
    case "compensate":
      return {
        label: cancel.verb,
        effect: "cancel the saga",
        action: "cancelling the saga",
        confirmation: cancel,
      };
    case "resume": {
      const { isCompensation } = problem;
      const verb = `Retry the ${isCompensation ? "compensation" : "step"}`;
      const label = isQuestion ? "Not sure: retry with the same key" : verb;
      const what = isCompensation ? undo : step;
      return {
        label,
        effect: `retry ${what}`,
        action: `retrying ${what}`,
        isUndo: isCompensation,
        confirmation: button(verb, "replay"),
      };
    }
    default:
      kind satisfies "restart" | "retry" | "ask-now" | "send" | "pass-over";
      return undefined;
  }
}

function undoLabelOf({ compensation, isDuplicate }: ProblemOf<"unknown-outcome">): string {
  if (compensation === "sent") return "Yes, send the compensation again";
  return isDuplicate ? "Yes, undo the duplicate" : "Yes, undo it";
}
