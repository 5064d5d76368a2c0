import type { ChartGraph } from "@sagascope/core/internal/charts";
import { formatAge, formatDuration } from "@/lib/format-duration.ts";
import { formatKnownCount } from "@/lib/format-number.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";

/** A machine with its instance counts. */
export type Machine = NonNullable<RouterOutputs["machines"]["get"]>;
type Duration = RouterOutputs["machines"]["durations"]["states"][number];

export interface StateRow {
  readonly path: string;
  /** Replaces the path in a saga's table of steps. */
  readonly label?: string | undefined;
  /** Set if the row counts only those sagas in an ending that stopped at one step. */
  readonly stop?: Machine["stops"][number];
  /** Whether the state is in the drawn chart. False for a state that only other versions have. */
  readonly isDrawn: boolean;
  readonly isFinal: boolean;
  readonly isContainer: boolean;
  readonly active: number;
  readonly ended: number;
  readonly letters: number;
  readonly longestWaitMs: number | undefined;
  readonly duration: Duration | undefined;
}

/**
 * One row per state: the drawn chart's states in document order, then the states of other versions that have instances.
 */
export function stateRowsOf(
  graph: ChartGraph,
  counts: Machine["states"],
  durations: readonly Duration[],
): StateRow[] {
  const drawn = new Map(graph.states.map((state) => [state.path, state.kind]));
  const counted = new Map(counts.map((each) => [each.path, each]));
  return [...new Set([...drawn.keys(), ...counted.keys()])]
    .filter((path) => path !== "" && drawn.get(path) !== "history")
    .map((path) => {
      const kind = drawn.get(path);
      const { active = 0, ended = 0, letters = 0, longestWaitMs } = counted.get(path) ?? {};
      return {
        path,
        active,
        ended,
        letters,
        longestWaitMs,
        isDrawn: kind !== undefined,
        isFinal: kind === "final",
        isContainer: kind === "compound" || kind === "parallel",
        duration: durations.find((each) => each.path === path),
      };
    });
}

/**
 * Whether to show a state's count of finished instances instead of active ones. True for a final state with no active
 * instance.
 */
export function showsEnded({ isFinal, active }: StateRow): boolean {
  return isFinal && active === 0;
}

/**
 * The duration shown on a state. A state with instances shows the longest current wait, because during an outage the
 * median of past durations would be misleading.
 */
function timeTextOf({ longestWaitMs, duration }: StateRow): string | undefined {
  if (longestWaitMs !== undefined)
    return `oldest ${longestWaitMs < 1_000 ? "<1 s" : formatAge(longestWaitMs)}`;
  return duration && `median ${formatDuration(duration.medianMs)}`;
}

/**
 * Converts the rows to marks on the chart. The tint follows the square root of a state's share of instances, so that
 * small counts stay visible.
 */
export function heatMarksOf(rows: readonly StateRow[], atLeast: Machine["isLowerBound"]) {
  const fullest = Math.max(
    1,
    ...rows.filter((row) => !row.isContainer).map(({ active }) => active),
  );
  const states = rows.map((row) => {
    const isEnded = showsEnded(row);
    const count = isEnded ? row.ended : row.active;
    const instances = formatKnownCount(count, isEnded && atLeast.ended);
    const letters = formatKnownCount(row.letters, atLeast.letters);
    const heat = {
      share: Math.min(1, Math.sqrt(row.active / fullest)),
      instances: count > 0 ? instances : undefined,
      letters: row.letters > 0 ? letters : undefined,
      words: `${isEnded ? "ended" : "in-flight"} instances: ${instances}, open dead letters: ${letters}`,
    };
    const text = timeTextOf(row);
    const fact = text === undefined ? undefined : ({ kind: "text", text } as const);
    return [row.path, { mark: "rest", heat, fact }] as const;
  });
  return { states: Object.fromEntries(states), transitions: {}, tokens: [] };
}
