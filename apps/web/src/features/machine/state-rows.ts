import type { ChartGraph } from "@sagascope/core/internal/charts";
import { formatAge } from "@/lib/format-duration.ts";
import { formatCount, formatKnownCount } from "@/lib/format-number.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";

/** A machine with its instance counts. */
export type Machine = NonNullable<RouterOutputs["machines"]["get"]>;

export interface StateRow {
  readonly path: string;
  /** The step or state name under which the report lists this row's figures, if any. */
  readonly name: string | undefined;
  /** Replaces the path in a saga's table of steps. */
  readonly label?: string | undefined;
  /** Set if the row counts only those sagas in an ending that stopped at one step. */
  readonly stop?: Machine["stops"][number];
  /** Whether the state is in the drawn chart. False for a state that only other versions have. */
  readonly isDrawn: boolean;
  readonly isContainer: boolean;
  readonly active: number;
  readonly letters: number;
  readonly longestWaitMs: number | undefined;
}

/**
 * One row per state: the drawn chart's states in document order, then the states of other versions that have instances.
 */
export function stateRowsOf(graph: ChartGraph, counts: Machine["states"]): StateRow[] {
  const drawn = new Map(graph.states.map((state) => [state.path, state.kind]));
  const counted = new Map(counts.map((each) => [each.path, each]));
  return [...new Set([...drawn.keys(), ...counted.keys()])]
    .filter((path) => path !== "" && drawn.get(path) !== "history")
    .map((path) => {
      const kind = drawn.get(path);
      const { active = 0, letters = 0, longestWaitMs } = counted.get(path) ?? {};
      return {
        path,
        name: path,
        active,
        letters,
        longestWaitMs,
        isDrawn: kind !== undefined,
        isContainer: kind === "compound" || kind === "parallel",
      };
    });
}

function waitTextOf({ longestWaitMs }: StateRow): string | undefined {
  if (longestWaitMs === undefined) return undefined;
  return `oldest ${longestWaitMs < 1_000 ? "<1 s" : formatAge(longestWaitMs)}`;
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
    const instances = formatCount(row.active);
    const letters = formatKnownCount(row.letters, atLeast.letters);
    const heat = {
      share: Math.min(1, Math.sqrt(row.active / fullest)),
      instances: row.active > 0 ? instances : undefined,
      letters: row.letters > 0 ? letters : undefined,
      words: `in-flight instances: ${instances}, open dead letters: ${letters}`,
    };
    const text = waitTextOf(row);
    const fact = text === undefined ? undefined : ({ kind: "text", text } as const);
    return [row.path, { mark: "rest", heat, fact }] as const;
  });
  return { states: Object.fromEntries(states), transitions: {}, tokens: [] };
}
