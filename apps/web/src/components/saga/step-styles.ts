import {
  type ModelStep,
  type OptionWith,
  stepsBetweenRounds,
} from "@sagascope/core/internal/sagas";
import { joinOr } from "@/lib/event-words.ts";
import { formatDuration } from "@/lib/format-duration.ts";
import { toleranceText } from "@/lib/step-options.ts";
import type { Effect, StepRun, StepStatus } from "@/server/reads/sagas/saga-run.ts";
import type { GlyphName } from "@/ui/glyph-shapes.tsx";
import type { Tone } from "@/ui/state-table.ts";

export interface Style {
  readonly label: string;
  readonly tone: Tone;
  readonly glyph: GlyphName;
}

const STATUSES: Record<StepStatus, Style> = {
  pending: { label: "Not started", tone: "faint", glyph: "st-possible" },
  notRun: { label: "Not run", tone: "faint", glyph: "st-possible" },
  skipped: { label: "Skipped", tone: "faint", glyph: "st-unreachable" },
  queued: { label: "Queued", tone: "teal", glyph: "st-stuck" },
  running: { label: "Running", tone: "blue", glyph: "st-active" },
  waiting: { label: "Waiting", tone: "teal", glyph: "st-waiting" },
  accepted: { label: "Pending", tone: "teal", glyph: "st-waiting" },
  retrying: { label: "Retrying", tone: "amber", glyph: "replay" },
  paused: { label: "Paused", tone: "amber", glyph: "st-stuck" },
  stuck: { label: "Stuck", tone: "amber", glyph: "st-stuck" },
  done: { label: "Done", tone: "green", glyph: "st-done" },
  failed: { label: "Failed", tone: "red", glyph: "st-failed" },
  continued: { label: "Failed, continued", tone: "amber", glyph: "alert" },
  stopped: { label: "Stopped", tone: "plain", glyph: "st-unreachable" },
};

/** The status of a step or, once that has begun and until it succeeds, of its compensation. */
export function statusStyle(step: StepRun): Style {
  const { status, compensation, tolerated, hasTimedOut, isPassedOver } = step;
  if (isPassedOver) return { label: "Passed over", tone: "amber", glyph: "right" };
  if (hasTimedOut) return { label: "Timed out", tone: "plain", glyph: "st-overdue" };
  if (compensation === undefined)
    return tolerated
      ? { label: "Done with errors", tone: "amber", glyph: "alert" }
      : STATUSES[status];
  if (["queued", "running", "waiting"].includes(compensation.status))
    return { label: "Undoing", tone: "violet", glyph: "st-compensating" };
  const style = STATUSES[compensation.status];
  return { ...style, label: `Undo ${style.label.toLowerCase()}` };
}

interface EffectStyle extends Omit<Style, "glyph"> {
  readonly meaning: string;
}

const EFFECTS: Record<Effect, EffectStyle> = {
  unknown: { label: "Unknown", tone: "red", meaning: "It may be in effect." },
  confirmed: {
    label: "Took effect",
    tone: "red",
    meaning: "It took effect, but the saga has not used its result.",
  },
  "child-missing": {
    label: "Child not visible",
    tone: "amber",
    meaning: "Its child saga was erased, or your role cannot see it. Its steps may be in effect.",
  },
  applied: { label: "In effect", tone: "green", meaning: "It took effect and was not undone." },
  pending: {
    label: "Not yet known",
    tone: "plain",
    meaning: "It may be in effect. The step or its compensation has not ended.",
  },
  accepted: {
    label: "At its provider",
    tone: "teal",
    meaning: "Its provider has accepted the step or its compensation, and has not finished it.",
  },
  unsent: { label: "Not sent", tone: "faint", meaning: "It waits for a worker or a limit." },
  "step-skipped": {
    label: "Declared done",
    tone: "amber",
    meaning: "An operator skipped the step. No service confirmed it.",
  },
  "compensation-skipped": {
    label: "Undo skipped",
    tone: "amber",
    meaning: "An operator skipped the compensation, so the saga did not undo it.",
  },
  resolved: {
    label: "Marked resolved",
    tone: "amber",
    meaning: "An operator resolved the unknown outcome without a replay. No service confirmed it.",
  },
  kept: {
    label: "Kept",
    tone: "amber",
    meaning: "An operator found that it took effect, and kept it.",
  },
  "undone-by-hand": {
    label: "Undone by hand",
    tone: "violet",
    meaning: "An operator undid it in its service.",
  },
  "no-effect": {
    label: "No effect found",
    tone: "plain",
    meaning: "An operator found that it had no effect.",
  },
  undone: { label: "Undone", tone: "violet", meaning: "Its compensation succeeded." },
  assumed: {
    label: "No effect assumed",
    tone: "plain",
    meaning: "It failed, but its error is no evidence that it had no effect.",
  },
  refused: { label: "No effect", tone: "faint", meaning: "Every attempt was refused." },
  "read-only": { label: "Read-only", tone: "faint", meaning: "It is declared to change nothing." },
};

/** An effect that stands is good news only while the saga can still complete. */
export function effectStyle(effect: Effect, isAbandoned: boolean): EffectStyle {
  return effect === "applied" && isAbandoned
    ? { ...EFFECTS.applied, label: "Still in effect", tone: "amber" }
    : EFFECTS[effect];
}

const KINDS: Record<ModelStep["kind"], Omit<Style, "tone">> = {
  call: { label: "Call", glyph: "call" },
  forEach: { label: "For each", glyph: "copy" },
  request: { label: "Request", glyph: "send" },
  wait: { label: "Wait", glyph: "st-stuck" },
  sleep: { label: "Sleep", glyph: "st-waiting" },
};

export function kindStyle({ kind, child }: ModelStep): Omit<Style, "tone"> {
  if (child === undefined) return KINDS[kind];
  return { label: kind === "forEach" ? "Child sagas" : "Child saga", glyph: "machine" };
}

type Clause = (step: ModelStep, delay: string | undefined) => string | false | undefined;

/** What each option adds to the first sentence of {@link declarationText}, in order. */
const CLAUSES: Record<OptionWith<"isDescribed">, Clause> = {
  when: (step) => step.choiceState && "if its condition holds",
  timeoutMs: (step, delay) =>
    delay
      ? step.kind !== "sleep" && `with a timeout of ${delay}`
      : step.kind === "wait" && step.timer && "with a computed timeout",
  rounds: ({ rounds }) => rounds !== undefined && `in up to ${rounds} rounds`,
  continueOn: ({ continueOn }) =>
    continueOn &&
    `and the saga continues ${continueOn === "refusal" ? "if it is refused" : "if it fails"}`,
  onTimeout: (step) =>
    step.kind === "wait" && step.continuesOnTimeout && "after which the saga continues",
  tolerate: ({ tolerate }) => tolerate && `and tolerates errors in ${toleranceText(tolerate)}`,
};

/**
 * What the author declared, in words.
 *
 * @param steps - all steps of its saga, which include those between its rounds
 */
export function declarationText(step: ModelStep, steps: readonly ModelStep[] = []): string {
  const delayMs = step.timeoutMs ?? step.timer?.delayMs;
  const delay = delayMs === undefined ? undefined : formatDuration(delayMs);
  const clauses = Object.values(CLAUSES).map((clause) => clause(step, delay));
  const parts = [actionText(step, delay), ...clauses];
  const hasEffect = !step.isReadOnly && step.kind !== "sleep" && step.kind !== "wait";
  const undo = step.compensation ? " Has a compensation." : hasEffect ? " Cannot be undone." : "";
  return `${parts.filter(Boolean).join(", ")}.${betweenText(step, steps)}${undo}${pauseText(step)}`;
}

function betweenText({ name, kind, rounds }: ModelStep, steps: readonly ModelStep[]): string {
  if (rounds === undefined) return "";
  const { notify, wait } = stepsBetweenRounds({ steps }, name);
  const delay = wait?.timer?.delayMs && formatDuration(wait.timer.delayMs);
  const [event] = wait?.events ?? [];
  const waits = event
    ? `waits ${delay ? `up to ${delay} ` : ""}for ${event}`
    : `waits ${delay ?? "for a computed time"}`;
  const parts = [notify && "sends a notification", wait && waits].filter(Boolean);
  const anyway = event && wait?.continuesOnTimeout ? ", which also starts without the event" : "";
  const end = kind === "wait" ? "a timeout" : "a refusal";
  return parts.length === 0
    ? ` The next round follows ${end}.`
    : ` After ${end}, it ${parts.join(" and ")} before the next round${anyway}.`;
}

function pauseText({ isPivot, isAfterPivot, canPause }: ModelStep): string {
  if (isPivot) return " Point of no return: once it has succeeded, the saga only goes forward.";
  if (!canPause) return "";
  return isAfterPivot
    ? " If it fails, the saga pauses and compensates nothing."
    : " Its failure can pause the saga.";
}

function actionText(step: ModelStep, delay: string | undefined): string {
  if (step.kind === "request") return `Sends ${step.request.command} to ${step.request.service}`;
  if (step.kind === "wait") return `Waits for ${joinOr(step.events)}`;
  if (step.kind === "sleep") return delay ? `Sleeps for ${delay}` : "Sleeps until a computed time";
  if (step.child)
    return `Runs the saga ${step.child}${step.kind === "forEach" ? " for each item" : ""}`;
  return step.kind === "forEach" ? `Calls ${step.name} for each item` : `Calls ${step.src}`;
}
