import type { ReactNode } from "react";
import { cx } from "../lib/cx.ts";
import { Glyph } from "./glyph.tsx";
import type { GlyphName } from "./glyph-shapes.tsx";
import { Time } from "./time.tsx";

/** Shown when a result is known to be empty: a one-sentence title, its meaning, and when it was checked. */
export function EmptyState(props: {
  readonly title: string;
  readonly children?: ReactNode;
  readonly checkedAt?: Date;
  readonly action?: ReactNode;
  /**
   * Why the result is empty. `empty` (default): there are no items; only this shows a green tick. `filtered`: filters
   * hide the existing items. `none`: no items could exist.
   */
  readonly because?: "empty" | "filtered" | "none";
  readonly className?: string;
}) {
  const { because = "empty" } = props;
  return (
    <div className={cx(CENTRED, props.className)}>
      <Glyph
        name={GLYPHS[because]}
        className={cx("mb-1.5 size-5.5!", because === "empty" ? "text-green" : "text-ink-3")}
      />
      <b className="text-13 font-strong">{props.title}</b>
      {props.children && <span className="text-ink-2">{props.children}</span>}
      {props.checkedAt && (
        <span className="text-ink-3">
          Checked <Time at={props.checkedAt} show="age" />
        </span>
      )}
      {props.action && <span className="mt-2">{props.action}</span>}
    </div>
  );
}

const GLYPHS = {
  empty: "st-done",
  filtered: "filter",
  none: "minus",
} as const satisfies Record<string, GlyphName>;

export const CENTRED =
  "flex min-h-40 flex-1 flex-col items-center justify-center gap-[3px] p-3.5 text-center text-12 wrap-anywhere";
