import type { ChartGraph } from "@sagascope/core/internal/charts";
import { namedStepsOf, type SagaModel } from "@sagascope/core/internal/sagas";
import type { StepMark, StepMarks } from "@/components/saga/step-marks.ts";
import { kindStyle } from "@/components/saga/step-styles.ts";
import { formatCount } from "@/lib/format-number.ts";
import type { Report } from "./report.ts";

function countsAt({ steps }: Report, name: string): { reached: number; stopped: number } {
  const step = steps.find((one) => one.name === name);
  return { reached: step?.reached.current ?? 0, stopped: step?.stopped.current ?? 0 };
}

/** Marks each step with how many sagas reached it, and how many stopped there. */
export function stepFunnelOf(saga: SagaModel, report: Report): StepMarks {
  return new Map(
    namedStepsOf(saga).map((step): [string, StepMark] => {
      const { reached, stopped } = countsAt(report, step.name);
      const label = `${formatCount(stopped)} stopped`;
      const mark: StepMark = {
        ...kindStyle(step),
        label: `${formatCount(reached)} reached`,
        tone: reached > 0 ? "plain" : "faint",
        isReached: reached > 0,
        ...(stopped > 0 && { counter: { label, words: label, tone: "violet", glyph: "alert" } }),
      };
      return [step.name, mark];
    }),
  );
}

/** The same for a chart's states. The tint is the share of the started instances that reached a state. */
export function stateFunnelOf({ states }: ChartGraph, report: Report) {
  const marks = states
    .filter(({ path, kind }) => path !== "" && kind !== "history")
    .map(({ path }) => {
      const { reached, stopped } = countsAt(report, path);
      const heat = {
        share: reached / Math.max(1, report.started.current),
        instances: reached > 0 ? formatCount(reached) : undefined,
        letters: undefined,
        words: `reached: ${formatCount(reached)}, stopped: ${formatCount(stopped)}`,
      };
      const text = `${formatCount(stopped)} stopped`;
      const fact = stopped > 0 ? ({ kind: "text", text } as const) : undefined;
      return [path, { mark: "rest", heat, fact }] as const;
    });
  return { states: Object.fromEntries(marks), transitions: {}, tokens: [] };
}
