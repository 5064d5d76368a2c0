import { cx } from "../lib/cx.ts";
import { GLYPH_SHAPES, type GlyphName } from "./glyph-shapes.tsx";

/** 16, 14 and 12 px; the smallest has a heavier line so that it keeps its weight. */
const SIZES = { md: "size-4", sm: "size-3.5", xs: "size-3 [stroke-width:2.4]" } as const;

/** What a glyph needs; without a `label` it is decoration and hidden from assistive technology. */
export interface GlyphProps {
  readonly name: GlyphName;
  readonly size?: keyof typeof SIZES;
  readonly className?: string;
  readonly label?: string;
}

/** A drawing in the current text colour. */
export function Glyph({ name, size = "md", className, label }: GlyphProps) {
  const Icon = GLYPH_SHAPES[name];
  return (
    <Icon
      className={cx("flex-none", SIZES[size], className)}
      role={label ? "img" : undefined}
      aria-label={label}
      aria-hidden={label ? undefined : true}
    />
  );
}
