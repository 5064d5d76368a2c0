import { cx } from "../../../lib/cx.ts";
import { DIFFERENCES, type Difference } from "../marks/difference.ts";

export const DIFFERENCE_TEXT = {
  added: "text-green",
  removed: "text-red",
  changed: "text-amber",
  only: "text-ink-2",
} as const satisfies Record<Difference, string>;

const EDGES = {
  added: "border-green",
  removed: "border-red",
  changed: "border-amber",
  only: "border-ink-2",
} as const satisfies Record<Difference, string>;

/**
 * Shows how a state differs from the compared chart. A leaf state gets only the sign (such as `+`), since text would
 * cover its arrows' labels.
 */
export function DifferenceBadge({
  difference,
  of,
}: {
  readonly difference: Difference;
  readonly of: "container" | "state";
}) {
  const { sign, label } = DIFFERENCES[difference];
  return (
    <span
      className={cx(
        "absolute z-10 inline-flex h-4.5 items-center justify-center gap-1 rounded-full border bg-surface text-[11px] leading-none font-strong whitespace-nowrap",
        of === "container" ? "-top-[14px] left-2 px-[7px]" : "-top-[9px] -left-[9px] w-4.5",
        DIFFERENCE_TEXT[difference],
        EDGES[difference],
      )}
    >
      <span aria-hidden="true">{sign}</span>
      {of === "container" && label.toLowerCase()}
    </span>
  );
}
