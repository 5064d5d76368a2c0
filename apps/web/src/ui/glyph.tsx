import { cx } from "../lib/cx.ts";
import { GLYPH_SHAPES, type GlyphName } from "./glyph-shapes.tsx";

/** Icon sizes of 16, 14 and 12 px. The smallest has a thicker stroke, so that it looks as bold as the others. */
const SIZES = { md: "size-4", sm: "size-3.5", xs: "size-3 [stroke-width:2.4]" } as const;

/** Without a `label` the icon is decorative, and hidden from assistive technology. */
export interface GlyphProps {
  readonly name: GlyphName;
  readonly size?: keyof typeof SIZES;
  readonly className?: string;
  readonly label?: string;
}

/** An icon in the current text colour. */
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
