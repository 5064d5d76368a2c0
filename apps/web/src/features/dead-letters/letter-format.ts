import { reasonTextsOf } from "@sagascope/core/internal/reasons";
import { sentence } from "@/lib/sentence.ts";

/** @param last - the dead letter's last error, which may report that its call succeeded */
export function deadLetterReasonLabel(
  reason: string,
  last?: { readonly name: string; readonly isAfterSuccess?: boolean | undefined },
): string {
  if (last?.isAfterSuccess) return "the call succeeded, but the transition after it failed";
  if (reason === "unknown_outcome" && last?.name === "LateSuccess") return "the step took effect";
  return reasonTextsOf(reason).label;
}

const RESOLUTIONS: Readonly<Record<string, string>> = {
  replayed: "replayed",
  covered: "by a related replay",
  "retried elsewhere": "by a retry elsewhere",
  "removed elsewhere": "by removal elsewhere",
  resolved: "without a replay",
  "resolved as kept": "the step took effect and stays",
  "resolved as no effect": "the step had no effect",
  "resolved as undone by hand": "the step was undone by hand",
  compensated: "the step was compensated",
  "failure reply": "a late failure reply confirmed that the step had no effect",
  superseded: "replaced by the dead letter of its late success",
  "never started": "its instance never started, and its machine ignores such events",
  "moved on": "an event moved its instance out of the dead-letter state",
  cancelled: "its instance was terminated",
  refused: "its sender received the refusal",
  skipped: "an operator supplied the result",
};

export function resolutionLabel(resolution: string | null): string {
  return RESOLUTIONS[resolution ?? ""] ?? resolution ?? "";
}

/**
 * The machine name shown for a dead letter. If no machine consumes the event, the project is stored as the consumer,
 * and the label is `none`.
 */
export function letterMachineLabel(letter: {
  readonly reason: string;
  readonly project: string;
  readonly consumer: string;
  readonly subject?: string;
  readonly source?: string;
}): string {
  const { reason, project, consumer, subject, source } = letter;
  const isUnrouted =
    ["unknown_event", "missed_runs"].includes(reason) || subject === "" || source === "intake";
  return isUnrouted && consumer === project ? "none" : consumer;
}

/** The last error's exact message, or else the cause's title. */
export function deadLetterTitle(letter: {
  readonly causeTitle: string;
  readonly errors: readonly { readonly message: string }[];
}): string {
  return letter.errors.at(-1)?.message || splitTitle(letter.causeTitle).text;
}

/** Splits a cause's title into the error name and its message, capitalised as a heading. */
export function splitTitle(title: string): {
  readonly name: string | undefined;
  readonly text: string;
} {
  const match = /^([A-Za-z_][\w.]*): (.+)$/s.exec(title);
  const text = match?.[2] ?? title;
  return { name: match?.[1], text: sentence(text) };
}

/**
 * Whether a dead letter is for work that failed. The other kinds report an outcome (an unstorable result, an unknown
 * outcome or an unused event) and have no failed attempts to show.
 */
export function isFailedWork({ reason }: { readonly reason: string }): boolean {
  return reasonTextsOf(reason).isFailure;
}

/** Whether a dead letter holds a broker's raw message instead of an envelope. */
export function isBrokerMessage({ source }: { readonly source: string }): boolean {
  return source === "intake" || source === "external";
}

/** Describes a dead letter's repeat failures. The first occurrence is the original failure, so it is not counted. */
export function failedAgainLabel(letter: {
  readonly occurrences: number;
  readonly reason: string;
}): string {
  const label = isFailedWork(letter) ? "failed again" : "updated";
  return letter.occurrences > 2 ? `${label}, ${letter.occurrences - 1}×` : label;
}
