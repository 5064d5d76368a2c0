import type { ChartGraph, GraphState, GraphTransition } from "@sagascope/core/internal/charts";
import {
  isDrawnAsSaga,
  SAGA_LANES,
  sagaCourses,
  sagaStateName,
  stepFactsOf,
} from "@sagascope/core/internal/sagas";
import { PIVOT_LABEL } from "../../../lib/step-options.ts";
import type { Drawing, DrawingEdge, DrawingNode, DrawingStart } from "./drawing.ts";
import { LABEL_LINE, labelWidth, nodeSize } from "./node-size.ts";
import {
  arrowLabelLines,
  invokedServiceLabel,
  transitionLabelText,
  untruncatedLabel,
} from "./transition-label.ts";

/** Reduces a chart to boxes and arrows. Pure: the same chart always gives the same drawing. */
export function buildDrawing(graph: ChartGraph): Drawing {
  const saga = isDrawnAsSaga(graph);
  const hidden = new Set([...(rootIsDrawn(graph) ? [] : [""]), ...(saga ? SAGA_LANES : [])]);
  const byPath = new Map(graph.states.map((state) => [state.path, state]));
  const edges = buildEdges(graph, byPath);
  const courseOf = saga ? sagaCourses(graph) : undefined;
  const shown = (paths: readonly string[]) => paths.filter((path) => !hidden.has(path));
  return {
    id: graph.id,
    nodes: graph.states
      .filter(({ path }) => !hidden.has(path))
      .map((state) => buildNode(state, graph, hidden, saga)),
    edges: edges.map((edge) => ({ ...edge, enters: shown(edge.enters), course: courseOf?.(edge) })),
    starts: buildStarts(graph, byPath, edges).map((start) => ({
      ...start,
      enters: shown(start.enters),
    })),
  };
}

/**
 * The root gets its own box only if it has something to show: regions, services or transitions that apply in every
 * state.
 */
function rootIsDrawn(graph: ChartGraph): boolean {
  const root = graph.states[0];
  return (
    root !== undefined &&
    (root.kind === "parallel" ||
      root.invokes.length > 0 ||
      graph.transitions.some((transition) => transition.from === ""))
  );
}

function buildNode(
  state: GraphState,
  graph: ChartGraph,
  hidden: ReadonlySet<string>,
  saga: boolean,
): DrawingNode {
  const children = graph.states.filter((other) => other.parent === state.path);
  const parent = graph.states.find((other) => other.path === state.parent);
  const isContainer = children.length > 0;
  const name = saga ? sagaStateName(state, graph) : state.name;
  const { isPivot, child } = stepFactsOf(state);
  const services = [
    ...(isPivot ? [PIVOT_LABEL] : []),
    ...(child ? [`saga ${child}`] : []),
    ...state.invokes.flatMap(({ src }) => invokedServiceLabel(src, state.name) ?? []),
  ];
  return {
    path: state.path,
    name,
    kind: state.kind,
    history: state.history,
    parent: hidden.has(state.parent ?? "") ? undefined : state.parent,
    children: children.map((child) => child.path),
    isContainer,
    isRegion: isContainer && parent?.kind === "parallel",
    invokes: state.invokes,
    hasTimer: state.afters.length > 0,
    services,
    ...nodeSize({ ...state, name }, services),
  };
}

/**
 * Follows initial states from `path` down to a leaf or parallel state. Returns that state and the containers entered on
 * the way.
 */
function defaultEntry(
  path: string,
  byPath: ReadonlyMap<string, Pick<GraphState, "kind" | "initial">>,
): { readonly leaf: string; readonly entered: readonly string[] } {
  const entered: string[] = [];
  let leaf = path;
  for (;;) {
    const state = byPath.get(leaf);
    if (state?.kind !== "compound" || state.initial === undefined) return { leaf, entered };
    entered.push(leaf);
    leaf = state.initial;
  }
}

function buildEdges(
  graph: ChartGraph,
  byPath: ReadonlyMap<string, GraphState>,
): readonly DrawingEdge[] {
  const ends = new Map<string, { first: DrawingEdge; transitions: GraphTransition[] }>();
  for (const transition of graph.transitions) {
    for (const target of transition.to) {
      const edge = bareEdge(transition.from, target, byPath);
      const known = ends.get(edge.id);
      if (known) known.transitions.push(transition);
      else ends.set(edge.id, { first: edge, transitions: [transition] });
    }
  }
  return [...ends.values()].map(({ first, transitions }) =>
    labelled(first, transitions, graph.transitions),
  );
}

function bareEdge(
  from: string,
  target: string,
  byPath: ReadonlyMap<string, GraphState>,
): DrawingEdge {
  const { leaf, entered } = defaultEntry(target, byPath);
  const enters = entered.filter((path) => path !== from && !from.startsWith(`${path}.`));
  const id = `${from} ${leaf}`;
  return { id, from, to: leaf, enters, transitions: [], lines: [], labelWidth: 0, labelHeight: 0 };
}

/** The order of transitions in an arrow's label. */
const LABEL_ORDER: readonly GraphTransition["kind"][] = [
  "event",
  "done",
  "error",
  "after",
  "stateDone",
  "always",
];

function labelled(
  edge: DrawingEdge,
  transitions: readonly GraphTransition[],
  all: readonly GraphTransition[],
): DrawingEdge {
  const siblings = all.filter((other) => other.from === edge.from);
  const inOrder = [...transitions].sort(
    (a, b) => LABEL_ORDER.indexOf(a.kind) - LABEL_ORDER.indexOf(b.kind),
  );
  const words = inOrder.map((one) => transitionLabelText(one, siblings));
  const lines = arrowLabelLines(words);
  const whole = untruncatedLabel(words, lines);
  return {
    ...edge,
    transitions: transitions.map((transition) => transition.id),
    lines,
    ...(whole === undefined ? {} : { whole }),
    labelWidth: Math.max(...lines.map(labelWidth)),
    labelHeight: lines.length * LABEL_LINE,
  };
}

/**
 * Builds the start dots: one for the chart, and one for each region, unless an arrow already enters that region through
 * its initial state.
 */
function buildStarts(
  graph: ChartGraph,
  byPath: ReadonlyMap<string, GraphState>,
  edges: readonly DrawingEdge[],
): readonly DrawingStart[] {
  const crossed = new Set(edges.flatMap((edge) => edge.enters));
  const rootParent = rootIsDrawn(graph) ? "" : undefined;
  return graph.states.flatMap((state) => {
    if (state.kind !== "compound" || state.initial === undefined) return [];
    const inRegion = byPath.get(state.parent ?? "")?.kind === "parallel" && state.path !== "";
    if (state.path !== "" && (!inRegion || crossed.has(state.path))) return [];
    const { leaf, entered } = defaultEntry(state.initial, byPath);
    return [{ parent: state.path === "" ? rootParent : state.path, to: leaf, enters: entered }];
  });
}
