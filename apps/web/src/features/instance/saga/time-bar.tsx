import { cx } from "@/lib/cx.ts";
import { formatDuration } from "@/lib/format-duration.ts";
import type { SagaRun, Span, StepTiming } from "@/server/reads/sagas/saga-run.ts";

/** Waits are thinner than calls, so that the two differ without colour too. */
const SPANS: Record<Span["kind"], { readonly label: string; readonly style: string }> = {
  running: { label: "running", style: "h-3 bg-blue" },
  failed: { label: "failed attempt", style: "h-3 bg-red" },
  waiting: { label: "waiting", style: "h-1.5 bg-line-strong" },
  retrying: { label: "retrying", style: "h-1.5 bg-amber-line" },
  pending: { label: "pending", style: "h-1.5 bg-teal" },
  compensating: { label: "undoing", style: "h-3 bg-violet-line inset-ring inset-ring-violet" },
};

/** Where a step's time went, in words; empty if no time is recorded. */
export function timingText({
  durationMs = 0,
  runningMs,
  compensationMs,
  spans,
}: StepTiming): string {
  const wasRetried = spans.some(({ kind }) => kind === "retrying");
  const parts = [
    ["running", runningMs],
    [wasRetried ? "waiting or retrying" : "waiting", durationMs - runningMs],
    ["undoing", compensationMs],
  ] as const;
  return parts.flatMap(([what, ms]) => (ms > 0 ? `${formatDuration(ms)} ${what}` : [])).join(", ");
}

/** A run's place on the time axis, which a saga shares with its children. */
export interface TimeAxis {
  /** How long after the axis begins the run started. */
  readonly offsetMs: number;
  readonly lengthMs: number;
}

/** A step's row of the waterfall. What a child did outside the axis is drawn at its edge. */
export function TimeBar({ step, axis }: { readonly step: StepTiming; readonly axis: TimeAxis }) {
  const percent = (ms: number): number =>
    Math.min(100, Math.max(0, (100 * (ms + axis.offsetMs)) / Math.max(1, axis.lengthMs)));
  return (
    <span title={timingText(step)} className="relative flex h-5 min-w-0 flex-1 items-center">
      <span className="h-px w-full bg-line" />
      {step.spans.map(({ kind, fromMs, toMs }) => (
        <span
          key={`${kind} ${fromMs}`}
          className={cx("absolute min-w-[3px] rounded-[2px]", SPANS[kind].style)}
          style={{ left: `${percent(fromMs)}%`, width: `${percent(toMs) - percent(fromMs)}%` }}
        />
      ))}
    </span>
  );
}

/** Explains the kinds of bar that a run has. */
export function TimeLegend({ steps }: Pick<SagaRun, "steps">) {
  const used = new Set<string>(steps.flatMap(({ spans }) => spans.map(({ kind }) => kind)));
  return Object.entries(SPANS)
    .filter(([kind]) => used.has(kind))
    .map(([kind, { label, style }]) => (
      <span key={kind} className="flex items-center gap-1 font-normal">
        <span className={cx("w-2 rounded-[2px]", style)} />
        {label}
      </span>
    ));
}
