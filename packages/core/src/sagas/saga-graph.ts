// What the generated states, transitions and guards of a saga's chart stand for. Browser-safe.

import type { ChartGraph, GraphState, GraphTransition } from "../charts/graph.ts";
import { KEEP_RECEIVED, NAMES_RESULTS_MARK, nextRoundState } from "./saga-names.ts";
import type { StepFacts } from "./step-facts.ts";

type Course =
  | "within"
  | "step"
  | "skip"
  | "wait"
  | "retry"
  | "fail"
  | "exhausted"
  | "undo"
  | "undoFail";

/**
 * The containers that the saga builder puts around steps and compensations. They are not drawn; their children form two
 * rows instead.
 */
export const SAGA_LANES: readonly string[] = ["steps", "compensating"];

/** Whether a chart has the generated shape, with nothing on its lanes that would have to be drawn. */
export function isDrawnAsSaga({ states, transitions }: ChartGraph): boolean {
  const is = (path: string, kind: GraphState["kind"]) =>
    states.some((state) => state.path === path && state.kind === kind);
  const isLane = (path: string) => path === "" || SAGA_LANES.includes(path);
  return (
    is("", "compound") &&
    is("steps", "compound") &&
    ["completed", "failed", "compensationFailed"].every((path) => is(path, "final")) &&
    !is("compensating", "atomic") &&
    !transitions.some(({ from }) => isLane(from)) &&
    !states.some(({ path, invokes }) => isLane(path) && invokes.length > 0)
  );
}

/** Whether a state is the backoff of a step, such as `chargeRetrying`. */
function isBackoff({ path, invokes, kind }: GraphState, graph: ChartGraph): boolean {
  return (
    kind === "atomic" &&
    invokes.length === 0 &&
    graph.states.some((step) => `${step.path}Retrying` === path)
  );
}

/** The label of a state on the way to a step's next round, such as `charge: notify`; undefined for any other state. */
export function roundStateLabel(path: string, { states }: ChartGraph): string | undefined {
  const state = states.find((one) => one.path === path);
  const owner = state && stepFactsOf(state).betweenRoundsOf;
  if (state && owner) return `${owner}: ${state.invokes.length > 0 ? "notify" : "wait"}`;
  const step = states.find((one) => stepFactsOf(one).rounds && nextRoundState(one.path) === path);
  return step && `${step.name}: next round`;
}

/** A state's name in a drawing without lanes, where a compensation would otherwise look like its step. */
export function sagaStateName({ parent, name, path }: GraphState, graph: ChartGraph): string {
  return parent === "compensating" ? `undo ${name}` : (roundStateLabel(path, graph) ?? name);
}

/**
 * Classifies the arrows of a saga, so that the layout puts the steps in one row and the compensations in a parallel row
 * that runs backwards.
 */
export function sagaCourses(
  graph: ChartGraph,
): (edge: { readonly from: string; readonly to: string }) => Course {
  const stages = graph.states.filter(({ parent }) => parent === "steps");
  const between = stages.flatMap(({ path }) => (roundStateLabel(path, graph) ? path : []));
  const steps = stages.filter((state) => !isBackoff(state, graph) && !between.includes(state.path));
  const line = ["idle", ...steps.map(({ path }) => path), "completed"];
  const stageOf = (path: string) => path.split(".").slice(0, 2).join(".");
  return (edge) => {
    const [from, to] = [stageOf(edge.from), stageOf(edge.to)];
    if (from === to) return "within";
    if (line.includes(from) && line[line.indexOf(from) + 1] === to) return "step";
    if (to === "compensationFailed") return "undoFail";
    // The way to a step's next round leaves the row and returns to it, like a backoff.
    if (between.includes(to)) return between.includes(from) ? "within" : "wait";
    if (between.includes(from) && line.includes(to)) return "retry";
    if (to === `${from}Retrying`) return "wait";
    if (from === `${to}Retrying`) return "retry";
    if (to !== "failed" && !to.startsWith("compensating.")) return "skip";
    if (from.startsWith("compensating.")) return "undo";
    return line.includes(from) ? "fail" : "exhausted";
  };
}

/** The options of the step that a state performs; empty for any other state. */
export function stepFactsOf({ sagaStep }: GraphState): StepFacts {
  return (sagaStep ?? {}) as StepFacts;
}

/** Whether a transition is the computed timeout of a wait, whose delay has a generated name. */
export function isWaitTimeout({ kind, event, actions }: GraphTransition): boolean {
  const endsWait = ["sagaTimeOut", "sagaFail", "sagaEndRound", KEEP_RECEIVED];
  return (
    kind === "after" && event.endsWith("Sleep") && endsWait.some((one) => actions.includes(one))
  );
}

const RESEND_GUARD = /^(command|compensation)_.+CanResend$/;

/** For a guard that the saga builder generates, returns the labels for when it passes and for when it fails. */
export function generatedGuardLabels(
  guard: string,
  { kind, from }: GraphTransition,
): readonly [string, string?] | undefined {
  if (guard === "sagaWasSkipped") return ["was skipped"];
  if (guard === "sagaHasUnconfirmedItems") return ["done"];
  if (guard === "sagaHasNoWakeTime") return ["invalid time"];
  if (guard === "sagaHasTimedOut") return ["had timed out"];
  if (guard === "sagaHasNoResult") return ["was refused"];
  if (guard === "sagaIsRefused") return ["refused", "other error"];
  if (guard === "sagaIsRefusedWithRoundLeft") return ["refused, rounds left"];
  if (RESEND_GUARD.test(guard)) return ["send again", "no reply"];
  if (guard === "sagaAnyFailed")
    return kind === "always" ? ["had failed"] : ["any failed", "all done"];
  if (kind === "after" && guard.endsWith("RetryCanRetry")) return ["retry", "retries exhausted"];
  const isChoice = kind === "always" && /^steps\..*(If|\.deciding)$/.test(from);
  return isChoice && guard.endsWith("When") ? ["yes", "no"] : undefined;
}

const SAGA_GUARDS: ReadonlyMap<string, string> = new Map([
  ["sagaWasSkipped", "the step was skipped"],
  ["sagaAnyFailed", "a parallel step has failed"],
  ["sagaHasUnconfirmedItems", "the outcome of an item is unknown"],
  ["sagaHasTimedOut", "the wait timed out"],
  ["sagaHasResult", "the step has a result"],
  ["sagaHasNoResult", "the step has no result"],
  ["sagaIsRefused", "the call was refused"],
  ["sagaHasRoundLeft", "a round is left"],
  ["sagaIsRefusedWithRoundLeft", "the call was refused and a round is left"],
  ["sagaHasNoWakeTime", "there is no time to wait for"],
]);

/**
 * The text for a guard, shown after "if". Guards that the saga builder generates get a description; others keep their
 * name.
 */
export function guardWords(guard: string): string {
  return RESEND_GUARD.test(guard) ? "attempts are left" : (SAGA_GUARDS.get(guard) ?? guard);
}

const REFUSAL_CONDITIONS: ReadonlyMap<string | undefined, string> = new Map([
  ["sagaIsRefused", "if it is refused"],
  ["sagaIsRefusedWithRoundLeft", "if it is refused and a round is left"],
]);

/** When a call takes the transition with this guard, if that lets its saga survive a refusal; otherwise undefined. */
export function refusalCondition(guard: string | undefined): string | undefined {
  return REFUSAL_CONDITIONS.get(guard);
}

/** The text for a state's entry action. The one that the saga builder generates gets a description. */
export function entryActionWords(action: string): string {
  return action === NAMES_RESULTS_MARK ? "publish only the named results" : action;
}

/**
 * The label of a saga's compensation, such as `undo debit`. Undefined for other charts, where `compensating.refund`
 * does not undo a refund.
 */
export function compensationStateLabel(path: string, graph: ChartGraph): string | undefined {
  const [, step, rest] = /^compensating\.([^.]+)(.*)$/.exec(path) ?? [];
  const isUndo = step !== undefined && graph.states.some((one) => one.path === `steps.${step}`);
  return isUndo ? `undo ${step}${rest}` : undefined;
}

/** Whether a transition means that a request or a sleep failed. */
export function isStepFailure({ actions, guard }: GraphTransition): boolean {
  return actions.includes("sagaFailRequest") || guard === "sagaHasNoWakeTime";
}

/**
 * Why a transition leaves a compensation without having undone its whole step: the step's `when` was false, the wait
 * timed out, the saga continued after a refusal, the step failed in a parallel group, or items of a `forEach` have an unknown outcome.
 */
export function bypassOf({
  kind,
  guard,
}: GraphTransition): "unneeded" | "failed" | "items" | undefined {
  if (guard === "sagaHasUnconfirmedItems") return "items";
  if (kind !== "always") return undefined;
  if (["sagaWasSkipped", "sagaHasTimedOut", "sagaHasNoResult"].includes(guard ?? ""))
    return "unneeded";
  return guard === "sagaAnyFailed" ? "failed" : undefined;
}

/** What a transition with these actions completes: a wait or request, a compensation, or neither. */
export function completedBy(actions: readonly string[]): "wait" | "compensation" | undefined {
  if (actions.includes("sagaReceive")) return "wait";
  return actions.includes("sagaCompensated") ? "compensation" : undefined;
}
