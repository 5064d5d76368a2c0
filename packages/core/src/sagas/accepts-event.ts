import type { Chart } from "../charts/chart.ts";
import { matchesEvent } from "../charts/matches-event.ts";
import { indexStates } from "../charts/state-index.ts";
import { CANCEL_EVENT, START_EVENT } from "../envelope/event-names.ts";
import { sagaModelOf } from "./saga-model.ts";

/**
 * Whether a machine can handle an event: its chart has a transition on it, by name or by wildcard, or the engine
 * handles it. The engine starts any machine, and cancels sagas.
 */
export function acceptsEvent(chart: Chart, event: string): boolean {
  if (event === START_EVENT) return true;
  if (event === CANCEL_EVENT && sagaModelOf(chart) !== undefined) return true;
  return indexStates(chart).all.some(({ state }) =>
    Object.keys(state.on ?? {}).some((pattern) => matchesEvent(event, pattern)),
  );
}
