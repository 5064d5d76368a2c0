import type { ReactNode } from "react";
import { cx } from "../lib/cx.ts";
import { Glyph } from "./glyph.tsx";
import type { GlyphName } from "./glyph-shapes.tsx";
import {
  STATES,
  type StateName,
  stateStyle,
  TONE_CHIP,
  TONE_TEXT,
  type Tone,
} from "./state-table.ts";

/** A small neutral label, such as a version, type or count. `outlined` marks a link, such as a subject. */
export function Chip(props: {
  readonly children: ReactNode;
  readonly glyph?: GlyphName;
  readonly mono?: boolean;
  readonly outlined?: boolean;
  readonly tone?: Tone;
  readonly title?: string;
  readonly className?: string;
}) {
  const { children, glyph, mono, outlined, tone, title, className } = props;
  return (
    <span
      title={title}
      className={cx(
        "inline-flex h-5 items-center gap-[5px] rounded-1 px-[7px] font-medium whitespace-nowrap inset-ring",
        mono ? "mono font-book" : "text-11",
        mono && "text-[11px]",
        tone
          ? TONE_CHIP[tone]
          : outlined
            ? "bg-surface text-ink-2 inset-ring-line-strong"
            : "bg-surface-2 text-ink-2 inset-ring-line",
        className,
      )}
    >
      {glyph && <Glyph name={glyph} size="xs" />}
      {children}
    </span>
  );
}

/** A coloured chip for labels that are not in `STATES`: "1 cause not recorded", "2 breaking". */
export function ToneChip(props: {
  readonly tone: Tone;
  readonly glyph?: GlyphName;
  readonly children: ReactNode;
  readonly title?: string;
  readonly className?: string;
}) {
  return (
    <span
      title={props.title}
      className={cx(
        "inline-flex h-5.5 items-center gap-1.5 rounded-1 pr-2 pl-1.5 text-12 font-strong whitespace-nowrap inset-ring",
        TONE_CHIP[props.tone],
        props.className,
      )}
    >
      {props.glyph && <Glyph name={props.glyph} size="sm" />}
      {props.children}
    </span>
  );
}

/** A state's icon, colour and label. `children` replaces the label ("1 dead letter"). */
export function StateChip(props: {
  readonly state: StateName;
  readonly children?: ReactNode;
  readonly className?: string;
}) {
  const appearance = stateStyle(props.state);
  return (
    <ToneChip tone={appearance.tone} glyph={appearance.glyph} className={props.className}>
      {props.children ?? appearance.label}
    </ToneChip>
  );
}

/** A state's coloured icon. The state's label is its accessible name, unless `decorative` is set. */
export function StateGlyph(props: {
  readonly state: StateName;
  readonly size?: "md" | "sm" | "xs";
  readonly decorative?: boolean;
  readonly className?: string;
}) {
  const { label, tone, glyph } = STATES[props.state];
  return (
    <Glyph
      name={glyph}
      size={props.size ?? "sm"}
      className={cx(TONE_TEXT[tone], props.className)}
      label={props.decorative ? undefined : label}
    />
  );
}
