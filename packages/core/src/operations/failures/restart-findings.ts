import { matchesEvent } from "../../charts/matches-event.ts";
import type { MachineRuntime } from "../../dispatcher/machine-runtime.ts";
import type { InstanceRecord, SagaPast } from "../../ports/records.ts";
import type { ActionContext } from "../action-context.ts";
import { awaitedEvents } from "../diagnosis/awaited-events.ts";
import { type Finding, finding } from "../findings.ts";
import type { RestartAction } from "../instance-action.ts";
import { type FailureReview, reviewFailure, stepsWithoutCompensation } from "./review-failure.ts";
import { labelItems } from "./review-items.ts";

/** A machine of the project that has routes for a saga's events. */
export interface Parent {
  readonly machineId: string;
  /** The parent chart's names for the saga events that report success. */
  readonly events: readonly string[];
  /** Whether the parent consumes the saga's completion, or reacts to both its successes and its failures. */
  readonly needsResult: boolean;
  /** The parent's instance with the saga's subject. Undefined if a route takes the key from the event data. */
  readonly instance: InstanceRecord | undefined;
  readonly runtime: MachineRuntime | undefined;
}

type Restart = ActionContext<RestartAction>;

const refuse = (name: string, why: string): Finding => finding(name, "refusal", why);

/** Check whether running a saga again could repeat an effect, or contradict a decision made since it failed. */
export function restartFindings(
  situation: Restart,
  { compiled: { chart } }: MachineRuntime,
  past: SagaPast | undefined,
  parents: readonly Parent[],
): readonly Finding[] {
  const { instance, action } = situation;
  const notFailed = whyNotFailed(instance);
  if (notFailed !== undefined) return [refuse("Saga", notFailed)];
  if (past === undefined) return [refuse("Store", "this store cannot list a saga's earlier calls")];
  const review = reviewFailure(chart, instance.snapshot, past.calls, past.requestLetters);
  if (review === undefined) return [refuse("Saga", "only a saga can be restarted")];
  const bare = stepsWithoutCompensation(chart);
  const repeat = (action.repeat ?? []).filter((step) => bare.includes(step));
  const cancelled = "a cancellation was requested for this subject";
  return [
    ...(action.repeat ?? [])
      .filter((step) => !bare.includes(step))
      .map((step) => refuse("Repeat", `'${step}' is not a step without a compensation`)),
    ...(past.isCancelRequested ? [refuse("Cancellation", cancelled)] : []),
    ...effectFindings(review, repeat, bare),
    ...openWorkFindings(situation, review),
    ...parents.map(parentFinding),
    ...awaitFindings(situation, chart),
    finding(
      "Published events",
      "warning",
      "the events and onFailure actions of the failed run are not undone: consumers also receive those of the new run",
    ),
  ];
}

/**
 * The reason why an instance is not a failed saga that has finished compensating; undefined if its status and phase
 * allow that it is.
 */
function whyNotFailed({ status, phase }: InstanceRecord): string | undefined {
  if (status === "active") return "it is running";
  if (status === "cancelled") return "it was cancelled or terminated";
  if (phase === "failed") return "its compensation is incomplete: resume it first";
  return phase === "completed" ? "it has completed" : undefined;
}

function effectFindings(
  review: FailureReview,
  repeat: readonly string[],
  bare: readonly string[],
): readonly Finding[] {
  const { irreversible, outstanding, unknown, resolved } = review;
  const { compensated } = labelItems(review, review.items);
  const unlessRepeated = (name: string, step: string, fact: string) => {
    if (repeat.includes(step)) return finding(name, "warning", `${fact}, and runs again`);
    const advice = bare.includes(step) ? ": if it is safe to run twice, allow it to repeat" : "";
    return refuse(name, `${fact}${advice}`);
  };
  const undone =
    compensated.length === 0
      ? "the failed run compensated no step"
      : `the failed run compensated '${compensated.join("', then '")}'`;
  return [
    finding("Compensation", "fine", undone),
    ...outstanding.map((step) => refuse("Not compensated", `step '${step}' was not compensated`)),
    ...irreversible.map((step) =>
      unlessRepeated("Not compensated", step, `step '${step}' took effect and has no compensation`),
    ),
    ...unknown.map((step) =>
      unlessRepeated(
        "Unknown outcome",
        step,
        `step '${step}' may have taken effect and was not compensated`,
      ),
    ),
    // The new run uses a new idempotency key, so a mistaken resolution would apply the step twice.
    ...resolved.map((step) =>
      refuse(
        "Unknown outcome",
        `step '${step}' may have taken effect, and its dead letter was resolved without compensation: force a replay of that dead letter first`,
      ),
    ),
  ];
}

function openWorkFindings({ work }: Restart, { unknown }: FailureReview): readonly Finding[] {
  const hasUnknown = work.letters.some(({ reason }) => reason === "unknown_outcome");
  const lead = unknown.length === 0 ? "a step may have taken effect: " : "";
  return [
    ...(hasUnknown
      ? [refuse("Dead letter", `${lead}replay its dead letter to compensate the step first`)]
      : []),
    ...(!hasUnknown && work.letters.length > 0
      ? [finding("Dead letter", "warning", "its open dead letters stay open")]
      : []),
    ...work.calls
      .filter(({ status }) => status === "pending")
      .map(({ src }) => refuse("Running call", `'${src}' of the failed run has not finished`)),
  ];
}

/**
 * Check that a parent machine can still accept the saga's result. If the parent has moved on, a successful restart
 * would be wasted.
 */
function parentFinding(parent: Parent): Finding {
  const { machineId, instance, runtime, events, needsResult } = parent;
  if (instance === undefined || !needsResult) {
    const detail = `machine '${machineId}' consumes this saga's events and is not rewound`;
    return finding("Parent", "warning", detail);
  }
  const where = `'${instance.states.join("', '")}'`;
  if (instance.status !== "active") {
    const why = `machine '${machineId}' has ended in ${where} and cannot take the saga's result: rewind it first`;
    return refuse("Parent", why);
  }
  const awaited = runtime ? awaitedEvents(runtime.compiled.chart, instance.states) : [];
  return events.some((event) => awaited.some((key) => matchesEvent(event, key)))
    ? finding("Parent", "fine", `machine '${machineId}' accepts this saga's events in ${where}`)
    : refuse(
        "Parent",
        `machine '${machineId}' no longer waits for this saga in ${where}: rewind it first`,
      );
}

/**
 * Warn about steps that will wait for an event again, because the events that the failed run consumed are not
 * redelivered.
 */
function awaitFindings(
  { instance }: Restart,
  chart: MachineRuntime["compiled"]["chart"],
): readonly Finding[] {
  const { results } = (instance.snapshot as { readonly context: { readonly results: object } })
    .context;
  const steps = chart.states?.steps?.states ?? {};
  return Object.keys(results)
    .filter((step) => steps[step]?.invoke === undefined && steps[step]?.on !== undefined)
    .map((step) => finding("Wait", "warning", `step '${step}' waits for its event again`));
}
