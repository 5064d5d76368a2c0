import { groupBy } from "@sagascope/core/internal/group-by";
import type { MapLink } from "../choreography.ts";

/** The maximum number of rows in a label. Surplus types are shown as a count. */
const ROWS_MAX = 4;
/** Longer event types lose their middle, because types often differ only at the end. */
const TYPE_MAX = 36;

/** All links from one node to another. */
export interface MapArrow {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  readonly links: readonly MapLink[];
}

/** A line between two nodes, with the id and direction of its first arrow. A second arrow points the other way. */
export interface MapLine extends Omit<MapArrow, "links"> {
  readonly arrows: readonly MapArrow[];
  readonly label: readonly string[];
  /** Set for a line of the process, which has no links. */
  readonly process?: {
    readonly description: string;
    /** Its share of the busiest line's orders. */
    readonly weight: number;
    /** Whether it closes a cycle, and so runs upwards. */
    readonly isBack: boolean;
    /** Whether quiet orders wait on it. */
    readonly isStalled: boolean;
    /** The first row of the label that reports a problem. */
    readonly warningRow: number;
  };
}

export function arrowId({ from, to }: Pick<MapLink, "from" | "to">): string {
  return `${from} → ${to}`;
}

/** Groups links by their ends, since one arrow per event type would clutter the map. */
export function linesOf(links: readonly MapLink[], isLabelled: boolean): readonly MapLine[] {
  const arrows = [...groupBy(links, arrowId)]
    .map(
      ([id, own]): MapArrow => ({ id, from: own[0]?.from ?? "", to: own[0]?.to ?? "", links: own }),
    )
    .sort((one, other) => one.id.localeCompare(other.id));
  const lines = groupBy(arrows, ({ id, from, to }) =>
    isLabelled ? id : JSON.stringify([from, to].sort()),
  );
  return [...lines.values()].flatMap((both) =>
    both.slice(0, 1).map(({ links: own, ...ends }) => ({
      ...ends,
      arrows: both,
      label: isLabelled ? labelOf(own) : [],
    })),
  );
}

/** An arrow's style is that of its most severe link. */
export function arrowStyle({
  links,
}: Pick<MapArrow, "links">): "failed" | "warning" | "rest" | "untaken" {
  if (links.some(({ openLetters, isUnhandled }) => openLetters > 0 || isUnhandled)) return "failed";
  if (links.some(({ isEndless }) => isEndless)) return "warning";
  return links.some(({ count }) => count > 0) ? "rest" : "untaken";
}

export function shortType(type: string, lengthMax = TYPE_MAX): string {
  const head = Math.floor(lengthMax / 3);
  return type.length > lengthMax
    ? `${type.slice(0, head)}…${type.slice(head + 1 - lengthMax)}`
    : type;
}

function labelOf(links: readonly MapLink[]): readonly string[] {
  const types = [...new Set(links.map(({ type }) => type))].sort().map((type) => shortType(type));
  if (types.length <= ROWS_MAX) return types;
  return [...types.slice(0, ROWS_MAX - 1), `and ${types.length - ROWS_MAX + 1} more`];
}
