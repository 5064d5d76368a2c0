import { consumedEventsOf } from "@sagascope/core/charts";
import type { Moment } from "../instance.ts";

/**
 * The events that can be sent: those accepted in the current state (`now`), and those accepted only in other states
 * (`elsewhere`).
 */
export interface EventChoices {
  readonly now: readonly string[];
  readonly elsewhere: readonly string[];
  /** Whether the chart has a wildcard transition, so that unlisted events can be sent too. */
  readonly any: boolean;
}

/** Derive the choices from the chart, assuming that any guard can pass. */
export function eventChoices({ chart, graph, reachability }: Moment): EventChoices {
  const known = consumedEventsOf(chart);
  const next = new Set(
    reachability.possibleNext.flatMap(({ kind, event }) => (kind === "event" ? [event] : [])),
  );
  return {
    now: known.filter((event) => next.has(event)),
    elsewhere: known.filter((event) => !next.has(event)),
    any: graph.transitions.some(
      ({ kind, event }) => kind === "event" && (event === "*" || event.endsWith(".*")),
    ),
  };
}
