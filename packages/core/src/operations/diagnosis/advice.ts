import { adviseOn } from "../../dead-letters/advise.ts";
import {
  type AdvisedAction,
  adviseWithoutContradiction,
} from "../../dead-letters/advise-on-step.ts";
import { isReservedEventName } from "../../envelope/event-names.ts";
import { ANSWERS, type Answer } from "../../ports/ledger-entry.ts";
import { COMPENSATION_PREFIX } from "../../sagas/saga-names.ts";
import type { InstanceRequest, LetterRequest } from "../commands/command-request.ts";
import type { InstanceAction } from "../instances/instance-action.ts";
import { advisedStepOf } from "./advised-step.ts";
import type { Explanation, Problem, ProblemOf } from "./explanation.ts";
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
    /** Go on without a step after the pivot. */
    | "pass-over"
    /** Record that a step was undone by hand. */
    | "record"
    | "send"
    | "send-reply"
    | "abandon-pivot"
    | "compensate"
    | "undo"
    | "restart"
    | "retry"
    /** Run the lookup of a pending call at once. */
    | "ask-now"
    /** Ask the provider. */
    | "lookup";
  readonly request: SuggestedRequest;
  /** If set, ask the operator what became of the step, and pass one of these to {@link withAnswer}. */
  readonly answers?: readonly Answer[];
  /** If set, the action is right only if the operator finds this in the step's service. */
  readonly onlyIf?: "took-effect" | "no-effect";
  /** Set if the operator has to supply the step's result, as the action's `output` or `payload`. */
  readonly needsResult?: true;
  /**
   * Set if the call's idempotency key has expired. The request then answers that this call, which may be a compensation, has
   * had no effect, so the operator must check its provider first.
   */
  readonly isKeyExpired?: true;
  /** Set if the answer is right only once the operator has repeated a step that its provider has refused or compensated. */
  readonly isRepeatedByHand?: true;
  /** What the action does not compensate, as a sentence to show with it. */
  readonly warning?: string;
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

/** An action on a dead letter. */
export function onLetter(kind: "replay" | "resolve" | "lookup", letterId: string): SuggestedAction {
  return { kind, request: { kind, target: { letterId } } };
}

/** The actions that would help with a problem, best first. `offer` then drops those that a dry run would refuse. */
export function actionsOf(cause: Explanation): readonly SuggestedAction[] {
  const { at, problem } = cause;
  switch (problem.kind) {
    case "stopped":
    case "compensation-failed":
    case "unknown-outcome": {
      const step = advisedStepOf(cause);
      // If a contradicted step blocks the saga, `contradictionActions` replaces these actions later.
      return step
        ? adviseWithoutContradiction(step).actions.flatMap((one) => suggest(cause, one))
        : [];
    }
    case "dead-letter":
      return letterActions(cause, problem);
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
    case "pending":
      return [onInstance("ask-now", at, { kind: "retry" })];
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

/** Add the request that performs an advised action. Returns `[]` if none can be built, as for an edit or a rewind. */
function suggest(
  { at, problem }: Explanation,
  { kind, explanation: _text, ...conditions }: AdvisedAction,
): SuggestedAction | [] {
  const { letterId, thrownAt } = problem;
  const call = callOf(problem);
  if (kind === "edit" || kind === "rewind") return [];
  if (kind === "replay" || kind === "resolve")
    return letterId === undefined ? [] : { ...onLetter(kind, letterId), ...conditions };
  const event = problem.kind === "stopped" ? problem.request?.success : undefined;
  const requests: Record<typeof kind, InstanceAction | undefined> = {
    resume: problem.kind === "stopped" ? { kind: "resume", call } : { kind: "resume", letterId },
    skip: { kind: "skip", call },
    "pass-over": { kind: "skip", call },
    "send-reply": event ? { kind: "send", event } : undefined,
    compensate: { kind: "compensate" },
    // The steps of a child take their own answers.
    "abandon-pivot": {
      kind: "compensate",
      abandonPivot: true,
      ...(!thrownAt && { answer: "no-effect" }),
    },
  };
  const action = requests[kind];
  return action ? { ...onInstance(kind, at, action), ...conditions } : [];
}

function callOf(problem: Problem): string | undefined {
  if (problem.kind === "stopped") return problem.call ? problem.call.ref : problem.step;
  return problem.kind === "dead-letter" ? problem.ref : COMPENSATION_PREFIX + problem.step;
}

function letterActions(
  cause: Explanation,
  problem: ProblemOf<"dead-letter">,
): readonly SuggestedAction[] {
  const { letterId, source, reason = "", standing } = problem;
  // Suggest nothing while the event is still early: scripts run the first action, a replay would fail, and resolving loses it.
  if (letterId === undefined || standing.kind === "later") return [];
  // Never suggest cancelling here: only a `StepProblem` has the facts that decide whether the saga may be cancelled.
  const actions = adviseOn({ source, reason }, standing)
    .actions.filter(({ kind }) => kind !== "compensate")
    .flatMap((one) => suggest(cause, one));
  if (!problem.isRetryRefused && !problem.isStray) return actions;
  return [onLetter("resolve", letterId), ...actions.filter(({ kind }) => kind !== "resolve")];
}
