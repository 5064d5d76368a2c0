// What the generated states, transitions and guards of a saga's chart stand for. Browser-safe.

import type { ChartGraph, GraphState, GraphTransition } from "../charts/graph.ts";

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

/** The step that a generated state such as `chargeRetrying` or `chargeIf` belongs to. */
function ownerOf(state: GraphState, suffix: string, graph: ChartGraph): string | undefined {
  if (state.parent !== "steps" || !state.name.endsWith(suffix)) return undefined;
  const step = state.name.slice(0, -suffix.length);
  const isGenerated = state.invokes.length === 0 && state.kind === "atomic";
  return isGenerated && graph.states.some(({ path }) => path === `steps.${step}`)
    ? step
    : undefined;
}

/** Names a generated saga state after the step that the user declared. */
export function sagaStateName(state: GraphState, graph: ChartGraph): string {
  if (state.parent === "compensating") return `undo ${state.name}`;
  if (state.path === "compensationFailed") return "compensation failed";
  const retried = ownerOf(state, "Retrying", graph);
  if (retried !== undefined) return `retry ${retried}`;
  const optional = ownerOf(state, "If", graph);
  return optional === undefined ? state.name : `run ${optional}?`;
}

/**
 * Classifies the arrows of a saga, so that the layout puts the steps in one row and the compensations in a parallel row
 * that runs backwards.
 */
export function sagaCourses(
  graph: ChartGraph,
): (edge: { readonly from: string; readonly to: string }) => Course {
  const steps = graph.states.filter(
    (state) => state.parent === "steps" && ownerOf(state, "Retrying", graph) === undefined,
  );
  const line = ["idle", ...steps.map(({ path }) => path), "completed"];
  const stageOf = (path: string) => path.split(".").slice(0, 2).join(".");
  return (edge) => {
    const [from, to] = [stageOf(edge.from), stageOf(edge.to)];
    if (from === to) return "within";
    if (line.includes(from) && line[line.indexOf(from) + 1] === to) return "step";
    if (to === "compensationFailed") return "undoFail";
    if (to === `${from}Retrying`) return "wait";
    if (from === `${to}Retrying`) return "retry";
    if (to !== "failed" && !to.startsWith("compensating.")) return "skip";
    if (from.startsWith("compensating.")) return "undo";
    return line.includes(from) ? "fail" : "exhausted";
  };
}

/** For a guard that the saga builder generates, returns the labels for when it passes and for when it fails. */
export function generatedGuardLabels(
  guard: string,
  { kind, from }: GraphTransition,
): readonly [string, string?] | undefined {
  if (guard === "sagaWasSkipped") return ["was skipped"];
  if (guard === "sagaHasUnconfirmedItems") return ["done"];
  if (guard === "sagaHasNoWakeTime") return ["invalid time"];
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
  ["sagaHasResult", "the step has a result"],
  ["sagaHasNoWakeTime", "there is no time to wait for"],
]);

/**
 * The text for a guard, shown after "if". Guards that the saga builder generates get a description; others keep their
 * name.
 */
export function guardWords(guard: string): string {
  return SAGA_GUARDS.get(guard) ?? guard;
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
 * Why a transition leaves a compensation without having undone its whole step: the step's `when` was false, the step
 * failed in a parallel group, or items of a `forEach` have an unknown outcome.
 */
export function bypassOf({
  kind,
  guard,
}: GraphTransition): "unneeded" | "failed" | "items" | undefined {
  if (guard === "sagaHasUnconfirmedItems") return "items";
  if (kind !== "always") return undefined;
  if (guard === "sagaWasSkipped") return "unneeded";
  return guard === "sagaAnyFailed" ? "failed" : undefined;
}

/** What a transition with these actions completes: a wait or request, a compensation, or neither. */
export function completedBy(actions: readonly string[]): "wait" | "compensation" | undefined {
  if (actions.includes("sagaReceive")) return "wait";
  return actions.includes("sagaCompensated") ? "compensation" : undefined;
}
