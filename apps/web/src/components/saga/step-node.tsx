import type { ModelStep } from "@sagascope/core/internal/sagas";
import type { Node, NodeProps } from "@xyflow/react";
import { cx } from "@/lib/cx.ts";
import { formatCount } from "@/lib/format-number.ts";
import { PIVOT_LABEL } from "@/lib/step-options.ts";
import { Glyph } from "@/ui/glyph.tsx";
import { TONE_CHIP, TONE_TEXT, type Tone } from "@/ui/state-table.ts";
import type { StepMark } from "./step-marks.ts";
import { kindStyle } from "./step-styles.ts";

export type StepNodeType = Node<{
  readonly step: ModelStep;
  /** What its author declared, in words. */
  readonly description: string;
  readonly mark: StepMark | undefined;
  readonly isSelected: boolean;
  readonly isCompact: boolean;
  readonly onSelect: (step: string) => void;
}>;

const TINTS: Record<Tone, string> = {
  plain: "border-ink-2 bg-surface-2 ring-line",
  faint: "border-line-control bg-surface-2 ring-line",
  blue: "border-blue bg-blue-tint ring-blue-line/50",
  green: "border-green bg-green-tint ring-green-line/50",
  red: "border-red bg-red-tint ring-red-line/50",
  violet: "border-violet bg-violet-tint ring-violet-line/50",
  amber: "border-amber bg-amber-tint ring-amber-line/50",
  teal: "border-teal bg-teal-tint ring-teal-line/50",
};

/** The colour of the items that succeeded, by the tone of their compensation. */
const ITEM_BARS: Partial<Record<Tone, string>> = { violet: "bg-violet", amber: "bg-amber" };

const BADGE = "flex h-4 items-center gap-0.5 rounded-full px-1.5 text-11 font-strong inset-ring";

/** One declared step. Without a mark, it shows its kind. */
export function StepNode({
  data: { step, description, isSelected, isCompact, onSelect, ...data },
}: NodeProps<StepNodeType>) {
  const mark: StepMark = data.mark ?? { ...kindStyle(step), tone: "plain" };
  const { label, tone, glyph, counter, items, round, compensationTone = "faint" } = mark;
  const [succeeded, total] = [items?.succeeded ?? 0, items?.total ?? 0].map(formatCount);
  const progress = items && `${succeeded} of ${total} items succeeded`;
  return (
    <button
      type="button"
      data-step={step.name}
      title={description}
      aria-current={isSelected || undefined}
      onClick={() => onSelect(step.name)}
      className={cx(
        "pointer-events-auto relative flex size-full flex-col justify-center rounded-3! border px-2 text-left",
        mark.isProminent
          ? `ring-3 ${TINTS[tone]}`
          : tone === "faint"
            ? "border-dashed border-line-control bg-surface text-ink-3"
            : "border-line-strong bg-surface shadow-1 hover:border-line-control",
        isSelected && "outline-2 outline-offset-3 outline-focus",
      )}
    >
      <span className="flex items-center gap-1.5 text-13 leading-[18px] font-strong">
        <Glyph name={glyph} size="sm" className={TONE_TEXT[tone]} />
        <span className="truncate">{step.name}</span>
      </span>{" "}
      <span className={isCompact ? "sr-only" : "flex items-center justify-between gap-0.5 text-11"}>
        <span className={cx("truncate", TONE_TEXT[tone])}>{label}</span>{" "}
        {step.compensation && (
          <Glyph
            name="st-compensating"
            size="xs"
            label="has a compensation"
            className={TONE_TEXT[compensationTone]}
          />
        )}
      </span>
      <span
        className={cx("absolute right-1.5 flex gap-1", isCompact ? "-top-[11px]" : "-top-[9px]")}
      >
        {isCompact && mark.isProminent && (
          <span aria-hidden="true" className={cx(BADGE, "whitespace-nowrap", TONE_CHIP[tone])}>
            {label}
          </span>
        )}
        {items && (
          <span
            role="img"
            aria-label={progress}
            title={progress}
            className={cx(BADGE, TONE_CHIP.plain)}
          >
            {succeeded}/{total}
          </span>
        )}
        {counter && (
          <span
            role="img"
            aria-label={counter.words}
            title={counter.words}
            className={cx(BADGE, TONE_CHIP[counter.tone])}
          >
            <Glyph name={counter.glyph} size="xs" className="size-2.5!" />
            {counter.label}
          </span>
        )}
      </span>
      {(step.isPivot || round) && (
        <span
          className={cx(
            "absolute top-full left-1/2 flex -translate-x-1/2 items-center gap-0.5 text-11 leading-3.5 font-strong whitespace-nowrap text-ink-2",
            isSelected ? "mt-[5px]" : "mt-0.5",
          )}
        >
          {step.isPivot && <Glyph name="lock" size="xs" />}{" "}
          {[step.isPivot && PIVOT_LABEL, round].filter(Boolean).join(", ")}
        </span>
      )}
      {items && items.total > 0 && (
        <span className="absolute inset-x-2 bottom-0.5 flex h-[3px] overflow-hidden rounded-full bg-line-strong">
          <span
            className={ITEM_BARS[compensationTone] ?? "bg-green"}
            style={{ flexGrow: items.succeeded }}
          />
          <span className="bg-red" style={{ flexGrow: items.failed }} />
          <span style={{ flexGrow: items.total - items.succeeded - items.failed }} />
        </span>
      )}
    </button>
  );
}

/** The frame around the steps of a parallel group. */
export function GroupNode({ data }: NodeProps<Node<{ readonly name: string }>>) {
  return (
    <div className="relative size-full rounded-4 border border-line-strong bg-surface-2">
      <span className="absolute inset-x-0 top-full truncate text-center text-11 text-ink-3">
        {data.name}
      </span>
    </div>
  );
}
