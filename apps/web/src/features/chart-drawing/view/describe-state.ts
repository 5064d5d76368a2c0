import { formatMoment } from "../../../lib/format-time.ts";
import { STATES } from "../../../ui/state-table.ts";
import type { DrawingEdge, DrawingNode } from "../build/drawing.ts";
import { delayLabel, invokedServiceLabel } from "../build/transition-label.ts";
import type { Fact, StateMark } from "../marks/chart-marks.ts";
import { DIFFERENCES, type Difference } from "../marks/difference.ts";

const FACT_PREFIXES = { last: "last", since: "since", undone: "undone" } as const;

/** Formats a state's status line. Times before today include the day, since an instance can be idle for weeks. */
export function formatFact(fact: Fact, zone: string, now: Date = new Date()): string {
  if (fact.kind === "text") return fact.text;
  return `${FACT_PREFIXES[fact.kind]} ${formatMoment(fact.at, now, zone)}`;
}

/** For example, `visited once, 12:31:05` or `visited 3 times, last 12:31:05`. */
function formatVisits(
  { visits, lastAt, fact }: StateMark,
  zone: string,
  now?: Date,
): string | undefined {
  if (!visits) return undefined;
  const words = visits === 1 ? "visited once" : `visited ${visits} times`;
  if (fact && fact.kind !== "text" && fact.kind !== "last")
    return `${words}, ${formatFact(fact, zone, now)}`;
  const at = fact?.kind === "last" ? fact.at : lastAt;
  if (!at) return words;
  return visits === 1
    ? `${words}, ${formatMoment(at, now ?? new Date(), zone)}`
    : `${words}, ${formatFact({ kind: "last", at }, zone, now)}`;
}

/**
 * Describes everything that is drawn for a state. Used as the node's accessible name and as the heading of its details.
 */
export function describeState(
  node: Pick<DrawingNode, "path" | "name" | "invokes" | "kind">,
  mark: StateMark | undefined,
  zone: string,
  difference?: Difference,
  now?: Date,
): string {
  const visits = mark && formatVisits(mark, zone, now);
  // The visit count already contains "visited", so do not repeat it as the status.
  const isStatusRedundant = mark?.mark === "visited" && visits !== undefined;
  const words = [
    node.path === "" ? node.name : node.path,
    difference && DIFFERENCES[difference].label.toLowerCase(),
    mark && mark.mark !== "rest" && !isStatusRedundant ? STATES[mark.mark].label : undefined,
    node.kind === "final" ? "final state" : undefined,
    visits,
    mark?.heat?.words,
    ...node.invokes.map(({ src }) => `calls ${invokedServiceLabel(src, "") ?? src}`),
    mark?.fact && (mark.fact.kind === "text" || !visits)
      ? formatFact(mark.fact, zone, now)
      : undefined,
    mark?.badge === "dead" ? "with a dead letter" : undefined,
    mark?.timer?.running ? `timer ${delayLabel(mark.timer.label)} running` : undefined,
  ];
  return words.filter(Boolean).join(", ");
}

/**
 * The full text of truncated labels by source state, such as `arrow to paid in full: payment.authorization.confirmed`.
 */
export function fullLabelsByState({
  edges,
}: {
  readonly edges: readonly Pick<DrawingEdge, "from" | "to" | "whole">[];
}): ReadonlyMap<string, string> {
  const words = new Map<string, string>();
  for (const { from, to, whole } of edges) {
    if (whole === undefined) continue;
    const before = words.get(from);
    words.set(from, `${before === undefined ? "" : `${before}, `}arrow to ${to} in full: ${whole}`);
  }
  return words;
}
