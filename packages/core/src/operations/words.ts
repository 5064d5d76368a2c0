// `@sagascope/core/internal/words`: what the console and the CLI call each operator action, outcome and cause. Browser-safe, not published.

import type { MatchedService } from "../asyncapi/match-documents.ts";
import type { Answer } from "../dead-letters/answer.ts";
import { LOOKUP_TEXTS } from "../dead-letters/lookups.ts";
import { type SilentIntake, silentIntakesText } from "../dead-letters/silent-intakes.ts";
import type { JsonObject } from "../kernel/json.ts";
import { plural } from "../kernel/plural.ts";
import { isKnownInEffect, isNotSent } from "../ledger/ledger-standing.ts";
import type { LedgerEntry } from "../ports/ledger-entry.ts";
import type { SelectionPurpose } from "../ports/replay-jobs.ts";
import type { InstanceAction } from "./instances/instance-action.ts";
import type { ReplayOutcome } from "./letters/replay-report.ts";

export {
  findSilentIntakes,
  type SilentIntake,
  silenceText,
  silentIntakesText,
} from "../dead-letters/silent-intakes.ts";
export { plural } from "../kernel/plural.ts";
export { entryLabel } from "../ledger/ledger-standing.ts";
export { advisedStepOf } from "./diagnosis/advised-step.ts";
export { declaredReceivers } from "./diagnosis/culprit.ts";
export {
  cancellationNote,
  causesText,
  fullNameOf,
  headlineOf,
  hiddenText,
  namesItsMachine,
  summaryOf,
} from "./diagnosis/diagnosis-text.ts";
export { endClause, withFailedItem } from "./diagnosis/failure-text.ts";
export { type Outline, outlineOf } from "./diagnosis/lead-text.ts";
export { ownActionsOf } from "./diagnosis/own-actions.ts";
export { because, lastLookupText, stepText, type Wording } from "./diagnosis/problem-text.ts";
export { packageIn, withoutPackage } from "./diagnosis/short-types.ts";
export {
  isHeldUp,
  newAddressesText,
  pauseText,
  UNCONFIRMED_TEXT,
  usualText,
  withTied,
} from "./diagnosis/usually-text.ts";
export { isSerial } from "./story/namesakes.ts";

/** What to say of a subject that has no diagnosis. */
export function absenceText(unrecorded: { readonly isPartial: boolean } | undefined): string {
  if (unrecorded === undefined) return "This subject has no instance and no open dead letter.";
  return `Nothing ${unrecorded.isPartial ? "that your role can see " : ""}is recorded for this subject.`;
}

/** Why a subject that a service has handled may have no record; empty if no reason is known. */
export function unrecordedHint(unrecorded?: {
  readonly hasSources: boolean;
  readonly silentIntakes?: readonly SilentIntake[];
}): string {
  const { hasSources, silentIntakes } = unrecorded ?? {};
  return [silentIntakesText(silentIntakes), hasSources && EARLIER_FAILURES_TEXT]
    .filter(Boolean)
    .join(" ");
}

const EARLIER_FAILURES_TEXT =
  "A dead-letter source with 'copy' lacks the messages that failed before it first started, so also look in the service's own dead-letter queue.";

/** How many of an imported document's messages reach a project's topic, followed by a line for each that does not. */
export function matchLines({
  messages,
  unaddressed,
}: Pick<MatchedService, "messages" | "unaddressed">): string[] {
  const total = messages.length + unaddressed.length;
  if (total === 0)
    return ["Matched nothing: no operation of the document sends or receives a message."];
  const unmatched = messages.filter(({ events }) => events.length === 0);
  const types = new Set(messages.flatMap(({ events }) => events.map(({ type }) => type)));
  const count = `${messages.length - unmatched.length} of ${plural(total, "message")}`;
  return [
    `Matched ${count} to events${types.size === 0 ? "." : `: ${[...types].join(", ")}`}`,
    ...unmatched.map(({ type, address }) => `Not matched: ${type} at ${address}`),
    ...(unmatched.length > 0 ? [UNMATCHED_TEXT] : []),
    ...unaddressed.map(
      ({ type, channel }) => `Not matched: ${type} on channel '${channel}', which has no address`,
    ),
    ...(unaddressed.length > 0 ? [UNADDRESSED_TEXT] : []),
  ];
}

export const UNADDRESSED_TEXT =
  "In AsyncAPI 3, a channel's key is only an id. Set its 'address' to the topic, queue or routing key, and import the document again.";

export const UNMATCHED_TEXT =
  "A channel matches once a worker has registered an intake, relay or topic with its address. On RabbitMQ, its bindings must name the same exchange.";

interface ActionWords {
  /** Its name in a selector and in the audit log. */
  readonly label: string;
  /** The confirm button, if that says more than the label. */
  readonly verb?: string;
  /** What it does to each of its targets. */
  readonly description?: string;
  /** The action on one `{step}` of a `{saga}`, to follow "Would" and to follow "after". */
  readonly onStep?: readonly [infinitive: string, gerund: string];
  /** A job's title, in which a `{noun}` is counted, and what became of an item that succeeded. */
  readonly inBulk?: readonly [title: string, done: string];
}

const ACTIONS = {
  send: {
    label: "Send event",
    verb: "Send the event",
    description: "The instance handles the event like any external event.",
    inBulk: ["Send {event} to {instance}", "sent"],
  },
  retry: {
    label: "Retry now",
    description:
      "Makes the next attempt without waiting for its backoff. Unless the call is waiting out an outage, the attempt counts, so fix the cause first.",
    inBulk: ["Retry {instance} now", "retried"],
  },
  "ask-now": {
    label: "Ask now",
    description: "Runs the lookup of each pending call now. The call is not sent again.",
    inBulk: ["Ask now about {saga}", "looked up"],
  },
  resume: {
    label: "Resume",
    verb: "Resume the instance",
    description: "Retries the failed step with the same idempotency key, so fix the cause first.",
    inBulk: ["Resume {instance}", "resumed"],
  },
  skip: {
    label: "Skip call",
    verb: "Skip the call",
    description: "The chart continues as if the service had returned this result.",
    onStep: ["skip {step}", "skipping {step}"],
  },
  "skip-undo": {
    label: "Skip compensation",
    verb: "Skip the compensation",
    description: "Passes over the failed compensation, and runs the remaining ones.",
    onStep: ["skip the compensation of {step}", "skipping the compensation of {step}"],
  },
  record: {
    label: "Record as undone by hand",
    description:
      "Records that you have undone the step yourself. No service is called, its compensation never runs, and a running saga starts no further step.",
    onStep: ["record that {step}", "the record that {step}"],
  },
  "supply-result": {
    label: "Continue with its result",
    onStep: ["continue as if {step} had returned this result", "supplying the result of {step}"],
  },
  "pass-over": {
    label: "Pass over the step",
    onStep: ["continue without {step}", "passing over {step}"],
  },
  compensate: {
    label: "Cancel and compensate",
    description:
      "A saga lets its running calls settle, compensates in reverse and ends as cancelled. Any other machine receives the event sagascope.cancel.",
    onStep: ["cancel {saga}", "cancelling {saga}"],
    inBulk: ["Cancel and compensate {instance}", "asked to cancel"],
  },
  undo: {
    label: "Undo",
    verb: "Undo the saga",
    description:
      "Runs the compensations of a completed saga in reverse, with its original input and results. It ends as cancelled.",
    onStep: ["undo {saga}", "undoing {saga}"],
    inBulk: ["Undo {saga}", "undone"],
  },
  "abandon-pivot": {
    label: "Cancel and compensate",
    onStep: ["undo the steps before {step}", "cancelling {saga} at {step}"],
  },
  cancel: {
    label: "Terminate",
    verb: "Terminate the instance",
    description:
      "Stops the instance at once, in its current state. Nothing is compensated, and it accepts no more events. For a saga that has ended, this only stops asking about its pending calls.",
    inBulk: ["Terminate {instance}", "terminated"],
  },
  restart: {
    label: "Restart",
    verb: "Restart the saga",
    description:
      "Runs a failed saga again from its first step, with its original input. Undone and refused steps get new idempotency keys.",
    inBulk: ["Restart {saga}", "restarted"],
  },
  rewind: {
    label: "Rewind",
    verb: "Rewind the instance",
    description: "Restores the instance to an earlier revision. Later side effects are not undone.",
  },
  migrate: {
    label: "Migrate",
    verb: "Migrate the instance",
    description: "Moves the instance to another version of its chart.",
    inBulk: ["Migrate {instance}", "migrated"],
  },
  replay: {
    label: "Replay",
    verb: "Replay 1 dead letter",
    description: "Delivers the event again with the same id, or its latest edit.",
    onStep: ["replay the dead letter", "replaying the dead letter"],
    inBulk: ["Replay {dead letter}", "processed"],
  },
  resend: {
    label: "Replay",
    verb: "Replay 1 dead letter",
    description: "Sends the message, or its latest edit. A second replay would send it again.",
  },
  edit: { label: "Edit and replay", verb: "Replay 1 edited dead letter" },
  "retry-call": {
    label: "Retry the call",
    description: "Calls the service again with the same idempotency key, so fix the cause first.",
    onStep: ["retry {step}", "retrying {step}"],
    inBulk: ["Retry {call}", "retried"],
  },
  "retry-step": { label: "Retry the step", onStep: ["retry {step}", "retrying {step}"] },
  "take-refusal": {
    label: "Resume with the refusal",
    onStep: ["fail {step} as refused", "failing {step} as refused"],
  },
  "retry-undo": {
    label: "Retry the compensation",
    description: "Runs the compensation again, so fix the cause first. Any remaining ones follow.",
    onStep: ["retry the compensation of {step}", "retrying the compensation of {step}"],
    inBulk: ["Retry {compensation}", "retried"],
  },
  "undo-step": {
    label: "Undo the step",
    description: "Runs the step’s compensation, whose success resolves the dead letter.",
    onStep: ["undo {step}", "undoing {step}"],
    inBulk: ["Undo {call}", "undone"],
  },
  lookup: {
    label: "Ask the provider",
    description: "Runs the step’s lookup, and sends no call. What is not found stays open.",
    onStep: ["ask the provider about {step}", "asking the provider about {step}"],
    inBulk: ["Ask the provider about {call}", "looked up"],
  },
  resolve: {
    label: "Resolve",
    verb: "Resolve 1 dead letter",
    description: "Closes the dead letter. Nothing is sent, and no instance takes a transition.",
    onStep: ["resolve the dead letter", "resolving the dead letter"],
    inBulk: ["Resolve {dead letter}", "resolved"],
  },
  answer: {
    label: "Record the answer",
    description: "Records this answer for every selected call. No service is called.",
    onStep: ["record that {step}", "the answer that {step}"],
    inBulk: ["Record {call} as {answer}", "recorded"],
  },
  "put-back": {
    label: "Put back",
    verb: "Put back 1 dead letter",
    description: "Returns the message to its dead-letter queue. The source must be paused.",
  },
  assign: {
    label: "Assign",
    description: "Later dead letters with these causes have the same assignee.",
    inBulk: ["Assign the causes of {dead letter}", "assigned"],
  },
  archive: {
    label: "Archive",
    description: "Keeps the dead letter under Archived. It reopens if its work fails again.",
    inBulk: ["Archive {dead letter}", "archived"],
  },
  restore: {
    label: "Restore",
    description: "Lists the dead letter under Resolved again.",
    inBulk: ["Restore {dead letter}", "restored"],
  },
} as const satisfies Record<string, ActionWords> &
  Record<InstanceAction["kind"] | SelectionPurpose, ActionWords>;

/** A kind of command, or one of the things that a kind does to different targets. */
export type OperatorAction = keyof typeof ACTIONS;

/** An action that only a newer release knows is labelled with its code. */
export function actionWords(action: string): ActionWords & { readonly verb: string } {
  const words: ActionWords = Object.hasOwn(ACTIONS, action)
    ? ACTIONS[action as OperatorAction]
    : { label: action };
  return { verb: words.label, ...words };
}

/** The answers to "Did it take effect?". `finding` follows a step's name, and `state` follows "recorded as". */
export const ANSWER_WORDS = {
  kept: { label: "Yes, keep it", finding: "stays in effect", state: "kept" },
  undone: {
    label: "Yes, and it was undone by hand",
    finding: "was undone by hand",
    state: "undone by hand",
  },
  "no-effect": {
    label: "No, it had no effect",
    finding: "had no effect",
    state: "having no effect",
  },
} as const satisfies Record<Answer, object>;

/** An action on one step: `retry charge` and `retrying charge`. */
export function stepPhrases(
  action: string,
  step: string,
  answer?: Answer,
  saga = "the saga",
): readonly [string, string] {
  const { label, onStep = [label, label] } = actionWords(action);
  const finding = answer
    ? `${action === "answer" || action === "record" ? "" : ", which"} ${ANSWER_WORDS[answer].finding}`
    : "";
  const fill = (phrase: string): string =>
    phrase.replace(/\{(step|saga)\}/g, (_, name) => (name === "step" ? step : saga)) + finding;
  return [fill(onStep[0]), fill(onStep[1])];
}

/** What the replay of a dead letter does. */
export function replayActionOf(letter: {
  readonly source?: string | null;
  readonly reason?: string | null;
}): OperatorAction {
  if (letter.reason === "unknown_outcome") return "undo-step";
  if (letter.source === "external") return "resend";
  return letter.source === "effect" ? "retry-call" : "replay";
}

/** How an outcome stands. Lists show them in this order. */
export const STANDINGS = ["success", "progress", "neutral", "warning", "failure"] as const;
export type Standing = (typeof STANDINGS)[number];

/** Only a real run has an outcome without a `predicted` text. */
type Outcome = readonly [standing: Standing, actual: string, predicted?: string];
type JobOutcome =
  | "past_failed_step"
  | "failed_again"
  | "compensation_failed"
  | "became_unknown"
  | "repaired_elsewhere"
  | "resolved_without_replay"
  | "lost";

const OUTCOMES: Readonly<Record<string, Outcome>> = {
  processed: ["success", "processed", "would be processed"],
  past_failed_step: ["success", "past the failed step"],
  found_applied: ["success", "took effect"],
  found_refused: ["success", "had no effect"],
  retrying: ["progress", "retrying", "would be retried"],
  requested: ["progress", "compensation requested", "would request the compensation"],
  pending: ["progress", "pending at its provider"],
  duplicate: ["neutral", "changed nothing", "would change nothing"],
  repaired_elsewhere: ["neutral", "repaired elsewhere"],
  resolved_without_replay: ["neutral", "resolved without a replay"],
  ignored: ["warning", "ignored", "would be ignored"],
  evidence_changed: ["warning", "skipped for new evidence", "would be skipped for new evidence"],
  old_key: ["warning", "left out for an old key", "would be left out for an old key"],
  found_pending: ["warning", "not settled yet"],
  found_nothing: ["warning", "not found"],
  cancelled: ["warning", "cancelled"],
  unknown: ["warning", "not confirmed, may have arrived"],
  lost: ["warning", "unknown"],
  became_unknown: ["failure", "outcome now unknown"],
  dead_lettered: ["failure", "failed again", "would fail again"],
  failed_again: ["failure", "failed again"],
  compensation_failed: ["failure", "compensation failed"],
  failed: ["failure", "failed", "would fail"],
  refused: ["failure", "refused", "would be refused"],
} satisfies Record<ReplayOutcome | JobOutcome, Outcome>;

/** Stored outcomes that mean something else after a certain action. `instance` stands for a single action on an instance. */
const SPECIFIC: Readonly<Record<string, Outcome>> = {
  "instance processed": ["success", "done", "would succeed"],
  "instance dead_lettered": ["failure", "failed", "would fail"],
  "retry ignored": ["neutral", "nothing to retry"],
  "ask-now processed": ["success", "asked the provider", "would ask the provider"],
  "lookup retrying": ["progress", "asking the provider", "would ask the provider"],
  "lookup refused": ["warning", "cannot be looked up"],
  "undo-step retrying": ["progress", "undoing the step", "would undo the step"],
  "undo-step processed": ["success", "undone", "would be undone"],
  "answer processed": ["success", "answer recorded", "would record the answer"],
  "resolve processed": ["success", "resolved", "would be resolved"],
  // The broker's confirmation does not mean that the other service has handled the message.
  "resend processed": ["progress", "sent", "would be sent"],
  "put-back processed": ["success", "put back", "would be put back"],
} satisfies Partial<Record<`${OperatorAction | "instance"} ${ReplayOutcome}`, Outcome>>;

/** What an outcome means, for a report or an item that has no error of its own. */
const EXPLANATIONS: Readonly<Record<string, string>> = {
  ...LOOKUP_TEXTS,
  pending: "the provider has accepted the call, and will finish it later",
  duplicate: "this envelope was processed before",
  repaired_elsewhere: "another job or operator has repaired it",
  resolved_without_replay:
    "its dead letter was closed outside this job, and its work did not run again",
  ignored: "the chart has no transition for it in this state",
  evidence_changed:
    "its evidence has changed since it was selected, so it stays open: review it again",
  old_key: "its idempotency key has expired, and may have taken effect: check its provider",
  cancelled: "it was cancelled before its outcome was known",
  lost: "the command or its instance was deleted before the result was recorded",
  became_unknown: "the call may have taken effect, and has a new dead letter",
  failed_again: "see the instance for its error",
  compensation_failed: "the saga is not fully undone: repair it on its page",
  failed: "no error was recorded",
} satisfies Partial<Record<ReplayOutcome | JobOutcome, string>>;

export interface OutcomeWords {
  readonly text: string;
  readonly standing: Standing;
  readonly explanation: string | undefined;
  /** Whether the outcome's stored name alone would mislead after this action. */
  readonly isSpecific: boolean;
}

/** An outcome that only a newer release knows is labelled with its code. */
export function outcomeWords(outcome: string, action = "", isDryRun = false): OutcomeWords {
  const specific = SPECIFIC[`${action} ${outcome}`];
  const [standing, actual, predicted] = specific ?? OUTCOMES[outcome] ?? ["neutral", outcome];
  const text = (isDryRun && predicted) || actual;
  return { text, standing, explanation: EXPLANATIONS[outcome], isSpecific: specific !== undefined };
}

/** The parameters of a bulk action that its title does not give, with their labels. Only an event's own data stays JSON. */
export function parameterFields(
  action: JsonObject | null,
): readonly (readonly [label: string, value: string])[] {
  const { payload, call, repeat, states, force } = action ?? {};
  const moves = Object.entries(states ?? {}).map(([from, to]) => `${from} to ${String(to)}`);
  return Object.entries({
    "event data": payload === undefined ? "" : JSON.stringify(payload),
    call: String(call ?? ""),
    "may run twice": Array.isArray(repeat) ? repeat.join(", ") : "",
    "moves states": moves.join(", "),
    forced: force === true ? "yes, despite the checks that force overrides" : "",
  }).filter(([, value]) => value !== "");
}

/** A ledger entry's state for people. Its stored `unknown` also covers cases that leave no doubt. */
export function effectText(entry: LedgerEntry): string {
  if (entry.pending) return "pending";
  if (isNotSent(entry)) return "not sent";
  return isKnownInEffect(entry) ? "took effect" : entry.state;
}

/** Says that a number is ambiguous. */
export function choicesText(
  subject: string,
  choices: readonly { readonly machineId: string }[],
): string {
  const names = choices.map(({ machineId }) => `${machineId} ${subject}`);
  return `Unrelated instances have the number ${subject}: ${names.join(", ")}.`;
}

/** Says that retention has cut a story. */
export const EXPIRED_STORY_TEXT =
  "Retention has deleted the earliest events or transitions of this story, so parts of it may be missing.";
export { noteIdsOf, shownCausesOf, withoutLateCauses } from "./diagnosis/late-events.ts";

/** The name of an action's CLI command and procedure. A termination is stored as `cancel`. */
export function actionName<Kind extends string>(kind: Kind): Exclude<Kind, "cancel"> | "terminate" {
  return kind === "cancel" ? "terminate" : (kind as Exclude<Kind, "cancel">);
}

/**
 * The error for an operator who asks to `cancel`, which could mean either of two actions.
 *
 * @param prefix - what precedes the action in the caller's command or procedure, such as `operations.`
 */
export function ambiguousCancelText(prefix: string): string {
  return `'${prefix}cancel' does not exist: use '${prefix}compensate' to undo the completed steps, as client.cancel does, or '${prefix}terminate' to stop without undoing them`;
}
export { candidatesText } from "../receivers/receiver-text.ts";
