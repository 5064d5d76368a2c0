import { isReservedEventName } from "../../envelope/event-names.ts";
import { ANSWERS, type Answer } from "../../ports/ledger-entry.ts";
import type { InstanceRequest, LetterRequest } from "../commands/command-request.ts";
import type { InstanceAction } from "../instances/instance-action.ts";
import type { Explanation, ProblemOf } from "./explanation.ts";
import type { Position } from "./place.ts";

/** An operator's request without its `project`, `actor`, `reason` and `dryRun`. */
export type SuggestedRequest =
  | Pick<LetterRequest, "kind" | "target" | "answer">
  | Pick<InstanceRequest, "kind" | "target" | "action">;

/** Something that an operator can do about a cause. */
export interface SuggestedAction {
  readonly kind:
    | "resume"
    | "replay"
    | "resolve"
    | "skip"
    | "send"
    | "send-reply"
    | "abandon-pivot"
    | "compensate"
    | "restart"
    | "retry";
  readonly request: SuggestedRequest;
  /** If set, ask the operator what became of the step, and pass one of these to {@link withAnswer}. */
  readonly answers?: readonly Answer[];
  /** If set, the action is right only if the operator finds this in the step's service. */
  readonly onlyIf?: "took-effect" | "no-effect";
  /** Set if the operator has to supply the step's result, as the action's `output` or `payload`. */
  readonly needsResult?: true;
}

/** The request of an action that has `answers`, with the operator's answer. */
export function withAnswer({ request }: SuggestedAction, answer: Answer): SuggestedRequest {
  if (request.kind !== "instance") return { ...request, answer };
  const { action } = request;
  return action.kind === "skip" ? { ...request, action: { ...action, answer } } : request;
}

/** An action on an instance. */
export function onInstance(
  kind: SuggestedAction["kind"],
  { machineId, subject }: Position,
  action: InstanceAction,
): SuggestedAction {
  return { kind, request: { kind: "instance", target: { machineId, subject }, action } };
}

/** Resolving the dead letter of an unknown outcome with what the operator found. */
export function answerLetter(letterId: string): SuggestedAction {
  return { ...onLetter("resolve", letterId), answers: ANSWERS };
}

function onLetter(kind: "replay" | "resolve", letterId: string): SuggestedAction {
  return { kind, request: { kind, target: { letterId } } };
}

/** The actions that would help with a problem, best first. */
export function actionsOf({ links, at, problem }: Explanation): readonly SuggestedAction[] {
  switch (problem.kind) {
    case "stopped":
      return stoppedActions(at, problem);
    case "compensation-failed":
      return compensationActions(at, problem);
    case "unknown-outcome": {
      // A step is wanted unless its saga, or one above it, has been rolled back.
      const family = [...links.flatMap((link) => (link.kind === "child" ? link.at : [])), at];
      const isWanted = family.every(
        ({ ending, isCompensating }) =>
          !isCompensating && (ending?.kind ?? "completed") === "completed",
      );
      return unknownOutcomeActions(problem, isWanted);
    }
    case "dead-letter":
      return letterActions(at, problem);
    case "command-undelivered":
      return problem.letterId === undefined ? [] : [onLetter("replay", problem.letterId)];
    case "child-missing":
      return [
        { ...onInstance("skip", at, { kind: "skip", call: problem.ref }), needsResult: true },
      ];
    case "retries":
      return problem.retries.some(({ nextAt, isExhausted }) => nextAt && !isExhausted)
        ? [onInstance("retry", at, { kind: "retry" })]
        : [];
    case "awaits-event":
      return sendActions(at, problem);
    case "awaits-timer":
      return sendEach(at, problem.events);
    default:
      return [];
  }
}

/** An event that a service or a hidden machine publishes is not the operator's to send. */
function sendActions(
  at: Explanation["at"],
  { event, clientEvent, producer }: ProblemOf<"awaits-event">,
): readonly SuggestedAction[] {
  const name = producer === "unrouted" ? event : clientEvent;
  if (!at.isStarted || producer === "external") return [];
  if (name === undefined) return producer === "hidden" ? [] : sendEach(at, at.awaitedEvents ?? []);
  return sendEach(at, at.awaitedEvents ?? [name]);
}

/** The event's data becomes the result of a saga's step, and later steps may read it. */
function sendEach(at: Explanation["at"], events: readonly string[]): readonly SuggestedAction[] {
  return events
    .filter((event) => !event.endsWith("*") && !isReservedEventName(event))
    .map((event) => ({
      ...onInstance("send", at, { kind: "send", event }),
      ...(at.awaitedEvents && { needsResult: true }),
    }));
}

function stoppedActions(
  at: Explanation["at"],
  { call, request, step, pivot, isInDoubt, isCompensation, thrownAt }: ProblemOf<"stopped">,
): readonly SuggestedAction[] {
  const ref = call === undefined ? step : call.ref;
  const resume = onInstance("resume", at, { kind: "resume", call: ref });
  if (isCompensation) return [resume, skipCompensation(at, ref, true)];
  const confirm =
    request === undefined
      ? onInstance("skip", at, { kind: "skip", call: ref })
      : request.success && onInstance("send-reply", at, { kind: "send", event: request.success });
  const abandon = onInstance("abandon-pivot", at, {
    kind: "compensate",
    abandonPivot: true,
    // The steps of a child take their own answers.
    ...(thrownAt === undefined && { answer: "no-effect" }),
  });
  // A failed child has undone its other steps, so one of them that took effect is no reason to go on.
  const mayBeDone = isInDoubt && (thrownAt === undefined || pivot === "at");
  const canCompensate = step !== undefined && pivot === undefined && at.cancellation === undefined;
  return [
    resume,
    ...(confirm && (mayBeDone || pivot === "after")
      ? [{ ...confirm, onlyIf: "took-effect", needsResult: true } as const]
      : []),
    ...(pivot === "at" ? [{ ...abandon, onlyIf: "no-effect" } as const] : []),
    ...(canCompensate ? [onInstance("compensate", at, { kind: "compensate" })] : []),
  ];
}

function compensationActions(
  at: Position,
  problem: ProblemOf<"compensation-failed">,
): readonly SuggestedAction[] {
  const { letterId, isInDoubt, confirmation, child } = problem;
  const resume = onInstance("resume", at, { kind: "resume", letterId });
  if (confirmation !== undefined || child === "settled") return [resume];
  if (child === "failed") return [onInstance("skip", at, { kind: "skip" })];
  const skip = skipCompensation(at, undefined, isInDoubt);
  return child === "remains" ? [skip, resume] : [resume, skip];
}

function skipCompensation(
  at: Position,
  call: string | undefined,
  isInDoubt: boolean,
): SuggestedAction {
  const answers = ANSWERS.filter((answer) => isInDoubt || answer !== "no-effect");
  return { ...onInstance("skip", at, { kind: "skip", call }), answers };
}

function unknownOutcomeActions(
  { letterId, compensation, replayError }: ProblemOf<"unknown-outcome">,
  isWanted: boolean,
): readonly SuggestedAction[] {
  if (letterId === undefined) return [];
  const resolve = answerLetter(letterId);
  if (compensation === "none" || compensation === "owed") return [resolve];
  // An operator has already decided to undo the step, and another replay repeats that call with its key.
  if (replayError !== undefined && compensation === "available")
    return [onLetter("replay", letterId), resolve];
  const replay = { ...onLetter("replay", letterId), onlyIf: "took-effect" } as const;
  return isWanted || compensation === "repeats" ? [resolve, replay] : [replay, resolve];
}

/** The reasons of an event that its instance can no longer take. */
const UNREPLAYABLE: readonly unknown[] = ["instance_done", "too_late", "unused_event"];

function letterActions(
  at: Explanation["at"],
  { letterId, source, reason, ref }: ProblemOf<"dead-letter">,
): readonly SuggestedAction[] {
  if (letterId === undefined) return [];
  // The dead letter stays open if a repeat of the call fails and the instance moves on.
  if (reason === "unstorable_result")
    return at.ending === undefined
      ? [{ ...onInstance("skip", at, { kind: "skip", call: ref }), needsResult: true }]
      : [onLetter("resolve", letterId)];
  if (UNREPLAYABLE.includes(reason)) return [onLetter("resolve", letterId)];
  if (source === "state") return [onInstance("resume", at, { kind: "resume", letterId })];
  return [onLetter("replay", letterId), onLetter("resolve", letterId)];
}
