import { UNDO_EVENT } from "../envelope/event-names.ts";
import type { Chart } from "./chart.ts";
import { graphTransitionsOf, transitionEventType } from "./graph.ts";
import { PUBLISH_TAG, publishedResultsOf, UNDONE_ENDING } from "./publish-declaration.ts";
import { type IndexedState, indexStates } from "./state-index.ts";
import { derivedFactsOf } from "./xstate/derived-facts.ts";

/** An event that a chart declares it may publish. */
export interface PublicationSpec {
  readonly type: string;
  readonly source: "transition" | "state";
  /** The state that declares the publication, as machine id and state path: `order.open`. */
  readonly from: string;
  /** The triggering event's label; null for a publication on state entry. */
  readonly event: string | null;
  /** Context fields copied into the data; null if there is no data, or if the whole context is published. */
  readonly fields: readonly string[] | null;
}

/**
 * All publications that a chart declares, in document order. There is one entry per declaration, so types may repeat.
 */
export function publicationsOf(chart: Chart): PublicationSpec[] {
  const index = indexStates(chart);
  const declared = index.all.flatMap((state) => [
    ...graphTransitionsOf(chart, index, state).flatMap(({ publishes, event }) =>
      publishes === undefined
        ? []
        : { ...publishes, source: "transition" as const, from: fullPath(chart, state), event },
    ),
    ...statePublication(chart, state),
  ]);
  const emitted = (derivedFactsOf(chart)?.emits ?? []).map(({ type, state, event }) => ({
    type,
    source: "transition" as const,
    event,
    fields: null,
    from: state === "" ? chart.id : `${chart.id}.${state}`,
  }));
  return [...declared, ...emitted, ...undonePublication(chart, index.all)];
}

/**
 * The end event of a saga that is undone after its completion, which no state declares. It is listed only for a saga that
 * uses `publishResults` or `undoWithinMs`, so that any other has the same document as in xstate-statemachine.
 */
function undonePublication(chart: Chart, states: readonly IndexedState[]): PublicationSpec[] {
  const isListed = publishedResultsOf(chart.states?.failed) ?? chart.meta?.undoWithinMs;
  if (!isListed || states.some(({ state }) => Object(state.meta?.sagaStep).isPivot)) return [];
  const type = transitionEventType(chart.id, UNDONE_ENDING);
  return [
    { type, source: "state", from: `${chart.id}.completed`, event: UNDO_EVENT, fields: null },
  ];
}

/** A transition, with the states that it enters. */
export interface TakenTransition {
  readonly from: string;
  readonly event: string;
  readonly entered: readonly string[];
}

/** The path of the state that declares a publication; empty for the root. */
export function declaringPathOf(chart: Pick<Chart, "id">, { from }: PublicationSpec): string {
  return from.slice(chart.id.length + 1);
}

/** Whether a transition may make a publication. Any may, if the chart does not say where its type is emitted. */
export function mayPublish(
  chart: Pick<Chart, "id">,
  publication: PublicationSpec,
  { from, event, entered }: TakenTransition,
): boolean {
  const path = declaringPathOf(chart, publication);
  if (publication.event !== null) return path === from && publication.event === event;
  if (entered.includes(path)) return true;
  // An emit without an event is a state's entry or exit action.
  return publication.source === "transition" && (path === "" || path === from);
}

function statePublication(chart: Chart, state: IndexedState): PublicationSpec[] {
  if (state.state.tags?.includes(PUBLISH_TAG) !== true) return [];
  return [
    {
      type: transitionEventType(chart.id, state.path),
      source: "state",
      from: fullPath(chart, state),
      event: null,
      fields: null,
    },
  ];
}

function fullPath(chart: Chart, { keys }: IndexedState): string {
  return [chart.id, ...keys].join(".");
}
