import type { Answer } from "@sagascope/core";
import type { DiagnosedCause, SuggestedAction } from "@sagascope/core/internal";
import { ANSWER_LABELS } from "../command/answer-field.tsx";
import type { Confirmation } from "../command/command-panel.tsx";
import type { Order } from "../command/order.ts";

/** One way to deal with a cause: an action that the diagnosis suggests, with one of its answers. */
export interface Choice {
  readonly value: string;
  readonly label: string;
  /** What it does, to follow "Would". */
  readonly effect: string;
  readonly confirmation: Confirmation;
  readonly order: Order;
  readonly permission: "operate" | "replay" | "resolve";
  /** Whether it states a finding of the operator, and so must never be preselected. */
  readonly isFinding: boolean;
  readonly needsResult: boolean;
}

type Words = Pick<Choice, "label" | "effect" | "confirmation">;

const FINDINGS = {
  kept: "stays in effect",
  undone: "was undone by hand",
  "no-effect": "had no effect",
} as const satisfies Record<Answer, string>;

/** The choices for a cause, best first. While a dead letter lacks its answer, they are only about that one. */
export function choicesOf(cause: DiagnosedCause): readonly Choice[] {
  const [first] = cause.actions;
  const asked = first?.kind === "resolve" ? letterOf(first) : undefined;
  return (
    cause.actions
      .filter((action) => asked === undefined || letterOf(action) === asked)
      .filter(({ kind }) => kind !== "restart" && kind !== "retry")
      .flatMap((action) => (action.answers ?? [undefined]).map((answer) => ({ action, answer })))
      // "No" comes after every "Yes".
      .sort(
        (one, other) => Number(one.answer === "no-effect") - Number(other.answer === "no-effect"),
      )
      .map(({ action, answer }) => ({
        ...wordsOf(action, answer, cause),
        value: `${action.kind} ${answer}`,
        order: orderOf(action, answer),
        permission: permissionOf(action),
        isFinding: answer !== undefined || action.onlyIf !== undefined,
        needsResult: action.needsResult === true,
      }))
  );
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
): Words {
  const words = (
    label: string,
    effect: string,
    verb: string,
    glyph: Confirmation["glyph"],
  ): Words => ({
    label,
    effect,
    confirmation: { verb, glyph, kind: kind === "resolve" ? "solid" : "danger" },
  });
  if (answer !== undefined) {
    const finding = `the step ${FINDINGS[answer]}`;
    return kind === "skip"
      ? words(
          `Skip it: ${finding}`,
          `skip the compensation, and record that ${finding}`,
          "Skip the compensation",
          "right",
        )
      : words(
          asksForFinding(cause) ? ANSWER_LABELS[answer] : `Resolve it: ${finding}`,
          `record that ${finding}`,
          "Record the answer",
          "check",
        );
  }
  if (kind === "skip" && cause.problem.kind === "compensation-failed")
    return words(
      "Skip the compensation",
      "skip the compensation",
      "Skip the compensation",
      "right",
    );
  switch (kind) {
    case "replay":
      return cause.problem.kind === "unknown-outcome"
        ? words(
            onlyIf ? "Yes, undo it" : "Retry the compensation",
            "run the step’s compensation",
            "Run the compensation",
            "replay",
          )
        : words(
            "Replay the dead letter",
            "replay the dead letter",
            "Replay 1 dead letter",
            "replay",
          );
    case "resolve":
      return words(
        "Resolve without a replay",
        "resolve the dead letter",
        "Resolve 1 dead letter",
        "check",
      );
    case "skip":
    case "send-reply":
      return words(
        onlyIf ? "Yes, continue with its result" : "Supply its result",
        "continue as if the step had returned this result",
        "Continue with this result",
        "right",
      );
    case "abandon-pivot":
      return words(
        "No, cancel and compensate",
        "undo the earlier steps",
        "Cancel and compensate",
        "st-compensated",
      );
    case "compensate":
      return words(
        "Cancel and compensate",
        "cancel the saga",
        "Cancel and compensate",
        "st-compensated",
      );
    default: {
      const what = cause.problem.isCompensation ? "the compensation" : "the step";
      const label = asksForFinding(cause) ? "Not sure: retry with the same key" : `Retry ${what}`;
      return words(label, `retry ${what}`, "Resume 1 instance", "replay");
    }
  }
}
