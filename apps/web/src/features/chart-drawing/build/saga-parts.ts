import type { ChartGraph, GraphState } from "@sagascope/core/internal/charts";
import type { DrawingEdge } from "./drawing.ts";

/**
 * The containers that the saga builder puts around steps and compensations. They are not drawn; their children form two
 * rows instead.
 */
export const SAGA_LANES: readonly string[] = ["steps", "compensating"];

/** Whether a chart has the shape that the saga builder generates. */
export function isSaga({ states, transitions }: ChartGraph): boolean {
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
): (edge: Pick<DrawingEdge, "from" | "to">) => DrawingEdge["course"] {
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
