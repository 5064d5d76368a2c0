import { hasUsedRounds, roundText } from "@sagascope/core/internal/sagas";
import { formatCount } from "@/lib/format-number.ts";
import type { Effect, ItemCounts, SagaRun, StepRun } from "@/server/reads/sagas/saga-run.ts";
import type { Tone } from "@/ui/state-table.ts";
import { effectStyle, type Style, statusStyle } from "./step-styles.ts";

/** What the diagram shows on a step. */
export interface StepMark extends Style {
  /** Whether the step is tinted, to draw attention. */
  readonly isProminent?: boolean;
  readonly isReached?: boolean;
  /** A badge on the top edge, with its meaning in words. */
  readonly counter?: Style & { readonly words: string };
  readonly compensationTone?: Tone;
  readonly items?: ItemCounts | undefined;
  /** `round 2 of 3`, once the first round has ended. */
  readonly round?: string | undefined;
}

export type StepMarks = ReadonlyMap<string, StepMark>;

/** The effects that an operator settled without an answer. */
const DECLARED = ["compensation-skipped", "resolved", "step-skipped"] as const;

function hasEffect({ effects }: StepRun, ...wanted: Effect[]): boolean {
  return effects.some(({ effect }) => wanted.includes(effect));
}

/** Whether the saga is at this step, or ended there. */
function isCurrent({ status }: StepRun): boolean {
  return !["pending", "notRun", "skipped", "done", "continued"].includes(status);
}

/** Whether the saga is at this step, or something went wrong here. */
export function isProminent(step: StepRun): boolean {
  return (
    isCurrent(step) ||
    step.tolerated !== undefined ||
    step.compensation !== undefined ||
    hasEffect(step, "unknown", "confirmed")
  );
}

/** The step to keep in view. */
export function focusOf({ steps }: SagaRun): string | undefined {
  return (
    steps.find(({ compensation }) => compensation) ??
    steps.find(isCurrent) ??
    steps.find(isProminent)
  )?.name;
}

/** What the status of an ended saga leaves out: effects that it did not undo, or errors that it tolerated. */
export function caveatOf({ steps, isAbandoned }: SagaRun): string | undefined {
  const has = (...effects: Effect[]): boolean => steps.some((step) => hasEffect(step, ...effects));
  if (!isAbandoned)
    return steps.some(({ tolerated }) => tolerated) ? "With item errors" : undefined;
  if (has("compensation-skipped")) return "Compensation skipped";
  if (has("confirmed")) return "Not fully undone";
  if (has("child-missing")) return effectStyle("child-missing", true).label;
  return has("unknown", ...DECLARED) ? "Outcome unconfirmed" : undefined;
}

export function marksOfRun({ steps }: SagaRun): StepMarks {
  return new Map(steps.map((step) => [step.name, markOf(step)]));
}

function markOf(step: StepRun): StepMark {
  const { status, compensation, effects, items, round } = step;
  const { attempts } = compensation ?? step;
  const isUndone = effects[0]?.effect === "undone";
  const style = styleOf(step, isUndone);
  const words = `${formatCount(attempts)} attempts`;
  return {
    ...style,
    items,
    round: hasUsedRounds(round)
      ? `${round.isBetween ? "after " : ""}${roundText(round)}`
      : undefined,
    isProminent: isProminent(step),
    isReached: status !== "pending" && status !== "notRun",
    compensationTone:
      compensation || hasEffect(step, "compensation-skipped")
        ? style.tone
        : isUndone
          ? "violet"
          : undefined,
    counter:
      attempts > 1
        ? { label: formatCount(attempts), words, tone: "amber", glyph: "replay" }
        : undefined,
  };
}

function styleOf(step: StepRun, isUndone: boolean): Style {
  if (step.compensation !== undefined) return statusStyle(step);
  if (step.status === "done" && isUndone)
    return { label: "Undone", tone: "violet", glyph: "st-compensated" };
  if (["done", "failed", "stopped"].includes(step.status) && hasEffect(step, "unknown"))
    return { label: "Unknown", tone: "red", glyph: "alert" };
  if (["done", "failed", "stopped"].includes(step.status) && hasEffect(step, "confirmed"))
    return { label: effectStyle("confirmed", false).label, tone: "red", glyph: "alert" };
  if (hasEffect(step, "child-missing") && step.status === "done") {
    const { label, tone } = effectStyle("child-missing", false);
    return { label, tone, glyph: "alert" };
  }
  const declared = [...DECLARED, "kept" as const, "undone-by-hand" as const].find((effect) =>
    hasEffect(step, effect),
  );
  if ((step.status === "done" && declared) || declared === "kept") {
    const { label, tone } = effectStyle(declared, false);
    return { label, tone, glyph: declared === "undone-by-hand" ? "st-compensated" : "alert" };
  }
  return statusStyle(step);
}
