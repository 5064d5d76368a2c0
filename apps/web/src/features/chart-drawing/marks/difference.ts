/** How a state or transition differs from the other chart in a comparison. */
export type Difference =
  | "added"
  | "removed"
  | "changed"
  /** When two instances are compared: only this instance visited the state or took the transition. */
  | "only";

interface DifferenceStyle {
  readonly label: string;
  /** Shown before names and on badges, so that colour is never the only indicator. */
  readonly sign: string;
}

/** The label and sign of each difference. Line styles and colours are in `chart.css`. */
export const DIFFERENCES = {
  added: { label: "Added", sign: "+" },
  removed: { label: "Removed", sign: "−" },
  changed: { label: "Changed", sign: "≠" },
  only: { label: "Only here", sign: "◆" },
} as const satisfies Record<Difference, DifferenceStyle>;

/**
 * The differences of one chart in a comparison: states by path, and transitions by their id from core's `chartGraph`.
 */
export interface ChartDifferences {
  readonly states: Readonly<Record<string, Difference>>;
  readonly transitions: Readonly<Record<string, Difference>>;
}

/** The most significant difference among the transitions that share an arrow. */
export function differenceOf(
  transitions: readonly string[],
  differences: ChartDifferences | undefined,
): Difference | undefined {
  const own = transitions.map((id) => differences?.transitions[id]);
  const found = PRECEDENCE.find((kind) => own.includes(kind));
  // If only some of an arrow's transitions were added or removed, the arrow exists in both charts and counts as
  // changed.
  return (found === "added" || found === "removed") && own.includes(undefined) ? "changed" : found;
}

const PRECEDENCE: readonly Difference[] = ["changed", "added", "removed", "only"];
