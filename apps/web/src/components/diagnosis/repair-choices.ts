import type { Answer } from "@sagascope/core";
import type {
  DiagnosedCause,
  Diagnosis,
  RemainingEffect,
  SuggestedAction,
} from "@sagascope/core/internal";
import { ANSWER_LABELS } from "../command/answer-field.tsx";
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
  /** Whether it states a finding of the operator, and so must never be preselected. */
  readonly isFinding: boolean;
  readonly needsResult: boolean;
}

type Words = Pick<Choice, "label" | "effect" | "action" | "isUndo" | "confirmation">;

const FINDINGS = {
  kept: "stays in effect",
  undone: "was undone by hand",
  "no-effect": "had no effect",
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
  const [first] = cause.actions;
  const asked = first?.kind === "resolve" ? letterOf(first) : undefined;
  return (
    cause.actions
      .filter((action) => asked === undefined || letterOf(action) === asked)
      .filter(({ kind }) => kind !== "restart" && kind !== "retry" && kind !== "send")
      .flatMap((action) => (action.answers ?? [undefined]).map((answer) => ({ action, answer })))
      // "No" comes after every "Yes".
      .sort(
        (one, other) => Number(one.answer === "no-effect") - Number(other.answer === "no-effect"),
      )
      .map(({ action, answer }) => ({
        ...wordsOf(action, answer, cause, stepName(targetOf(cause, inEffect)) || "the step"),
        value: `${action.kind} ${answer}`,
        order: orderOf(action, answer),
        permission: permissionOf(action),
        isFinding: answer !== undefined || action.onlyIf !== undefined,
        needsResult: action.needsResult === true,
      }))
  );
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
  return kind === "replay" ? "replay" : "resolve";
}

/** Whether the choices depend on what the operator finds in the step's service. */
export function asksForFinding({ actions }: DiagnosedCause): boolean {
  const [first] = actions;
  return (
    (first?.kind === "resolve" && first.answers !== undefined) ||
    actions.some(({ onlyIf }) => onlyIf)
  );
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

function orderOf({ request }: SuggestedAction, answer: Answer | undefined): Order {
  if (request.kind === "instance")
    return { ...request.action, ...request.target, ...(answer && { answer }) } as Order;
  const id = request.target.letterId;
  return request.kind === "resolve"
    ? { kind: "resolve", id, answer }
    : { kind: "replay", id, force: false };
}

function wordsOf(
  { kind, onlyIf }: SuggestedAction,
  answer: Answer | undefined,
  cause: DiagnosedCause,
  step: string,
): Words {
  const button = (verb: string, glyph: Confirmation["glyph"]): Confirmation => ({
    verb,
    glyph,
    kind: kind === "resolve" ? "solid" : "danger",
  });
  const undo = `the compensation of ${step}`;
  const skip = button("Skip the compensation", "right");
  if (answer !== undefined) {
    const finding = FINDINGS[answer];
    return kind === "skip"
      ? {
          label: `Skip it: the step ${finding}`,
          effect: `skip ${undo}, and record that the step ${finding}`,
          action: `skipping ${undo}, which ${finding}`,
          confirmation: skip,
        }
      : {
          label: asksForFinding(cause) ? ANSWER_LABELS[answer] : `Resolve it: the step ${finding}`,
          effect: `record that ${step} ${finding}`,
          action: `the answer that ${step} ${finding}`,
          confirmation: button("Record the answer", "check"),
        };
  }
  if (kind === "skip" && cause.problem.kind === "compensation-failed")
    return {
      label: skip.verb,
      effect: `skip ${undo}`,
      action: `skipping ${undo}`,
      confirmation: skip,
    };
  const cancel = button("Cancel and compensate", "st-compensated");
  switch (kind) {
    case "replay":
      return cause.problem.kind === "unknown-outcome"
        ? {
            label: onlyIf ? "Yes, undo it" : "Retry the compensation",
            effect: `run ${undo}`,
            action: `undoing ${step}`,
            isUndo: true,
            confirmation: button("Run the compensation", "replay"),
          }
        : {
            label: "Replay the dead letter",
            effect: `replay the dead letter of ${step}`,
            action: `replaying the dead letter of ${step}`,
            confirmation: button("Replay 1 dead letter", "replay"),
          };
    case "resolve":
      return {
        label: "Resolve without a replay",
        effect: `resolve the dead letter of ${step}`,
        action: `the resolution of the dead letter of ${step}`,
        confirmation: button("Resolve 1 dead letter", "check"),
      };
    case "skip":
    case "send-reply":
      return {
        label: onlyIf ? "Yes, continue with its result" : "Supply its result",
        effect: `continue as if ${step} had returned this result`,
        action: `supplying the result of ${step}`,
        confirmation: button("Continue with this result", "right"),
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
    default: {
      const { isCompensation } = cause.problem;
      const label = asksForFinding(cause)
        ? "Not sure: retry with the same key"
        : `Retry the ${isCompensation ? "compensation" : "step"}`;
      const what = isCompensation ? undo : step;
      return {
        label,
        effect: `retry ${what}`,
        action: `retrying ${what}`,
        isUndo: isCompensation,
        confirmation: button("Resume 1 instance", "replay"),
      };
    }
  }
}
