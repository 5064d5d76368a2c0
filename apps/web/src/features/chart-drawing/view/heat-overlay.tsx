import { cx } from "../../../lib/cx.ts";
import { Glyph } from "../../../ui/glyph.tsx";
import type { Heat } from "../marks/chart-marks.ts";

/** The tint's opacity in percent. Text is still readable at the maximum. */
const TINT_MIN = 8;
const TINT_MAX = 28;
const PILL =
  "absolute -top-3 flex h-[18px] items-center gap-1 rounded-full border px-1.5 text-12 leading-none font-strong";

/** Tints a state by its share of instances, and puts its counts on the upper edge. */
export function HeatOverlay({ heat }: { readonly heat: Heat }) {
  const { share, instances, letters } = heat;
  const percent = TINT_MIN + share * (TINT_MAX - TINT_MIN);
  return (
    <>
      {share > 0 && (
        <div
          className="absolute inset-0 rounded-2"
          style={{ background: `color-mix(in srgb, var(--blue) ${percent}%, transparent)` }}
        />
      )}
      {instances !== undefined && (
        <span
          className={cx(
            PILL,
            "left-1.5 bg-surface",
            share > 0 ? "border-blue text-blue" : "border-line-strong text-ink-2",
          )}
        >
          {instances}
        </span>
      )}
      {letters !== undefined && (
        <span className={cx(PILL, "right-1.5 border-red bg-surface text-red")}>
          <Glyph name="st-dead" size="xs" />
          {letters}
        </span>
      )}
    </>
  );
}
