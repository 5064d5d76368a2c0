import type { Answer } from "@sagascope/core";
import type {
  DiagnosedCause,
  DiagnosedEffect,
  Diagnosis,
  ProblemOf,
  SuggestedAction,
} from "@sagascope/core/internal";
import { adviceText, adviseOnStep, CONTRADICTION_ADVICE } from "@sagascope/core/internal/reasons";
import {
  ANSWER_WORDS,
  actionWords,
  advisedStepOf,
  fullNameOf,
  type OperatorAction,
  ownActionsOf,
  stepPhrases,
  stepText,
} from "@sagascope/core/internal/words";
import { withoutYes } from "../command/answer-field.tsx";
import type { Order } from "../command/order.ts";

/** One way to deal with a cause: an action that the diagnosis suggests, with one of its answers. */
export interface Choice {
  readonly value: string;
  readonly label: string;
  /** What it does, to follow "Would". */
  readonly effect: string;
  /** What it is, with its step and item, to follow "Succeeded:". */
  readonly action: string;
  readonly kind: OperatorAction;
  readonly order: Order;
  readonly permission: "operate" | "replay" | "resolve";
  /** Whether it may be preselected. A finding of the operator, a cancellation and a retry that was refused may not. */
  readonly mayBeDefault: boolean;
  readonly needsResult: boolean;
  readonly warning: string | undefined;
}

/** Undefined for an answer that the engine does not accept for a step that is passed over. */
const PASS_OVER_LABELS = {
  kept: "Partly: keep that, and continue",
  undone: undefined,
  "no-effect": "No, continue without it",
} as const satisfies Record<Answer, string | undefined>;

/**
 * The choices for a cause, best first. While a dead letter lacks its answer, they are only about that one.
 *
 * @param inEffect - names the step of a choice that is about another step than the cause
 */
export function choicesOf(
  cause: DiagnosedCause,
  inEffect: Diagnosis["inEffect"] = [],
): readonly Choice[] {
  const actions = ownActionsOf(cause);
  const first = firstAnswerable(actions);
  const asked = first?.kind === "resolve" ? letterOf(first) : undefined;
  const isQuestion = asksForFinding(cause);
  const isRefused = ({ kind }: SuggestedAction): boolean =>
    cause.problem.isRetryRefused === true && (kind === "resume" || kind === "replay");
  const isLateLookup = (action: SuggestedAction): boolean =>
    action.kind === "lookup" && action !== actions[0] && action === actions.at(-1);
  // "No" comes after every "Yes", and only a refused retry, or a lookup that is advised last, comes after that.
  const rank = ({ action, answer }: { action: SuggestedAction; answer?: Answer }): number =>
    isRefused(action) || isLateLookup(action)
      ? 2
      : Number(isQuestion && (answer === "no-effect" || action.isKeyExpired === true));
  return actions
    .filter((action) => asked === undefined || letterOf(action) === asked)
    .flatMap((action) => answersOf(action).map((answer) => ({ action, answer })))
    .sort((one, other) => rank(one) - rank(other))
    .flatMap(({ action, answer }) => {
      const { kind, onlyIf, needsResult } = action;
      const words = wordsOf(action, answer, cause);
      if (words === undefined) return [];
      const label = words[1] || actionWords(words[0]).verb;
      const target = action.isRepeatedByHand ? undefined : targetOf(cause, inEffect);
      const step = (target && stepText(target)) || "the step";
      const [effect, doing] = stepPhrases(
        words[0],
        step,
        answer ?? (action.isKeyExpired && "no-effect"),
        action.request.kind === "instance" ? fullNameOf(action.request.target) : undefined,
      );
      const isFinding =
        Boolean(answer ?? onlyIf ?? action.isKeyExpired) || isKnownToHaveSucceeded(cause);
      return {
        kind: words[0],
        effect,
        action: doing,
        label: isKnownToHaveSucceeded(cause) ? withoutYes(label) : label,
        value: `${kind} ${answer}`,
        order: orderOf(action, answer),
        permission: permissionOf(action),
        mayBeDefault:
          !isFinding && kind !== "compensate" && !isRefused(action) && !isLateLookup(action),
        needsResult: needsResult === true,
        warning: action.warning,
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
): DiagnosedEffect | DiagnosedCause["problem"] {
  const id = first && letterOf(first);
  return inEffect.find(({ letterId }) => id !== undefined && letterId === id) ?? problem;
}

function permissionOf({ request: { kind } }: SuggestedAction): Choice["permission"] {
  if (kind === "instance") return "operate";
  return kind === "resolve" ? "resolve" : "replay";
}

/** Whether the choices depend on what the operator finds in the step's service. */
export function asksForFinding({ actions, problem }: DiagnosedCause): boolean {
  if (isAfterSuccess(problem) || actions.some(({ isRepeatedByHand }) => isRepeatedByHand))
    return false;
  if (problem.kind === "unknown-outcome" && problem.isRefused) return false;
  if (problem.kind === "stopped" && problem.pivot === "after" && !problem.isInDoubt) return false;
  const first = firstAnswerable(actions);
  return (
    (problem.kind === "unknown-outcome" && problem.hasSucceeded === true && actions.length > 0) ||
    (first?.kind === "resolve" && first.answers !== undefined) ||
    actions.some(({ onlyIf }) => onlyIf)
  );
}

function isAfterSuccess(problem: DiagnosedCause["problem"]): boolean {
  return problem.kind === "stopped" && problem.afterSuccess !== undefined;
}

/** Whether the operator need not find out if the step took effect, but only decide if it stays. */
export function isKnownToHaveSucceeded({ problem }: DiagnosedCause): boolean {
  return problem.kind === "unknown-outcome" && problem.hasSucceeded === true;
}

/** What to do before choosing, for a cause that asks for no finding. */
export function instructionOf(cause: DiagnosedCause): string {
  if (cause.actions.some(({ isRepeatedByHand }) => isRepeatedByHand))
    return adviceText(CONTRADICTION_ADVICE);
  const step = advisedStepOf(cause);
  if (step === undefined) return "Fix the cause first, or settle the step in its service.";
  // Omit the situation and the `UNMARKED_REFUSAL` note, which the diagnosis above the form already shows.
  const { notes = [], actions } = adviseOnStep({ ...step, isUnmarkedRefusal: undefined });
  const best = actions.find(({ kind }) => cause.actions.some((one) => one.kind === kind));
  return [...notes, best?.explanation].join(" ").trim();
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

/** What an action is, and its label if that answers a question. Undefined for an action that the form does not offer. */
function wordsOf(
  { kind, onlyIf, isKeyExpired, isRepeatedByHand }: SuggestedAction,
  answer: Answer | undefined,
  cause: DiagnosedCause,
): readonly [action: OperatorAction, label?: string | false] | undefined {
  const { problem } = cause;
  const unknown = problem.kind === "unknown-outcome" ? problem : undefined;
  const isQuestion = asksForFinding(cause);
  if (answer !== undefined) {
    const { label, finding } = ANSWER_WORDS[answer];
    const outcome = answer === "kept" ? "stays partly done" : finding;
    if (kind === "pass-over")
      return [
        kind,
        (isQuestion && PASS_OVER_LABELS[answer]) || `Pass over it: the step ${outcome}`,
      ];
    if (isRepeatedByHand) return ["answer", "I have repeated that step by hand: go on"];
    if (kind === "skip") return ["skip-undo", `Skip it: the step ${finding}`];
    if (!isQuestion) return ["answer", `Resolve it: the step ${finding}`];
    return [
      "answer",
      unknown?.isDuplicate && answer === "kept" ? "Yes, keep the duplicate" : label,
    ];
  }
  if (kind === "skip" && problem.kind === "compensation-failed") return ["skip-undo"];
  if (isKeyExpired)
    return problem.isCompensation || unknown
      ? ["retry-undo", "The service has no record of the compensation: send its expired key again"]
      : ["retry-step", "No, send its expired key again"];
  switch (kind) {
    case "replay":
      if (!unknown) return [kind, "Replay the dead letter"];
      return onlyIf || unknown.replayError === undefined
        ? ["undo-step", undoLabelOf(unknown)]
        : ["retry-undo"];
    case "resolve":
      return [kind, "Resolve the dead letter"];
    case "lookup":
    case "compensate":
      return [kind];
    case "skip":
    case "send-reply":
      if (isAfterSuccess(problem)) return ["supply-result", "Continue with its result"];
      return [
        "supply-result",
        onlyIf && `${isQuestion ? "Yes," : "It was done by hand:"} continue with its result`,
      ];
    case "abandon-pivot":
      return [kind, "No, cancel and compensate"];
    case "resume":
      if (isRefusedStep(problem)) return ["take-refusal"];
      return [
        problem.isCompensation ? "retry-undo" : "retry-step",
        isQuestion && "No, or not sure: retry with the same key",
      ];
    default:
      kind satisfies "restart" | "retry" | "ask-now" | "send" | "pass-over" | "record" | "undo";
      return undefined;
  }
}

/** Whether a provider has refused a step since it paused, which outdates the error that it paused on. */
export function isRefusedStep(problem: DiagnosedCause["problem"]): boolean {
  return problem.kind === "stopped" && problem.isRefusedSince === true && !problem.isCompensation;
}

function undoLabelOf({ compensation, isDuplicate }: ProblemOf<"unknown-outcome">): string {
  if (compensation === "sent") return "Yes, send the compensation again";
  return isDuplicate ? "Yes, undo the duplicate" : "Yes, undo it";
}
