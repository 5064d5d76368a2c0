import { sentence } from "@/lib/sentence.ts";

const REASONS: Readonly<Record<string, string>> = {
  max_attempts: "all attempts failed",
  unknown_event: "no route for this event type",
  corrupt: "the message is malformed or does not fit its schema",
  instance_done: "the instance had already finished",
  no_instance: "its instance was never started",
  idempotency_mismatch: "the id was already used for different content",
  dead_letter_state: "entered a dead-letter state",
  imported: "another service dead-lettered it",
  causation_depth: "the causation chain is too long",
  unstorable_result: "the call succeeded, but its result cannot be stored",
  paused: "the step failed, and its saga is paused",
  unknown_outcome: "the step may have taken effect, and was not compensated",
  unused_event: "the event was deferred and never used",
  missing_machine: "the machine is not registered",
};

/** Why work was given up, in words; a reason that this version does not know is shown as it is. */
export function reasonWords(reason: string): string {
  return REASONS[reason] ?? reason;
}

const RESOLUTIONS: Readonly<Record<string, string>> = {
  replayed: "replayed",
  covered: "by a related replay",
  "retried elsewhere": "by a retry elsewhere",
  "removed elsewhere": "by removal elsewhere",
  resolved: "without a replay",
  compensated: "the step was compensated",
  "failure reply": "a late failure reply confirmed that the step had no effect",
  superseded: "replaced by the dead letter of its late success",
  cancelled: "its instance was terminated",
  skipped: "an operator supplied the result",
};

/** How a letter was resolved, in words. */
export function resolutionWords(resolution: string | null): string {
  return RESOLUTIONS[resolution ?? ""] ?? resolution ?? "";
}

/** The machine of a letter; a project keeps in its own name what none of its machines takes. */
export function machineWords(letter: {
  readonly reason: string;
  readonly project: string;
  readonly consumer: string;
  readonly subject?: string;
}): string {
  const { reason, project, consumer } = letter;
  return (reason === "unknown_event" || letter.subject === "") && consumer === project
    ? "none"
    : consumer;
}

/** What a letter is called: what its last error said, as it said it; else its cause. */
export function titleOf(letter: {
  readonly causeTitle: string;
  readonly errors: readonly { readonly message: string }[];
}): string {
  return letter.errors.at(-1)?.message || splitTitle(letter.causeTitle).text;
}

/** A cause's title in two parts: the kind of error, and what it says, as a heading. */
export function splitTitle(title: string): {
  readonly name: string | undefined;
  readonly text: string;
} {
  const match = /^([A-Za-z_][\w.]*): (.+)$/s.exec(title);
  const text = match?.[2] ?? title;
  return { name: match?.[1], text: sentence(text) };
}

/** Whether a dead letter's work failed. Otherwise it reports an outcome, and has no failed attempts to show. */
export function isFailedWork({ reason }: { readonly reason: string }): boolean {
  return !["unstorable_result", "unknown_outcome", "unused_event"].includes(reason);
}

/** Whether a dead letter holds a broker's raw message instead of an envelope. */
export function isBrokerMessage({ source }: { readonly source: string }): boolean {
  return source === "intake" || source === "external";
}
