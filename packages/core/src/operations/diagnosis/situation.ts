import type { Chart } from "../../charts/chart.ts";
import { omit } from "../../kernel/omit.ts";
import { keyOfChild } from "../../kernel/share.ts";
import { ownerOfCall } from "../../ledger/entries/ledger-of.ts";
import { progressOf } from "../../ledger/entries/saga-progress.ts";
import { itemIndexOf } from "../../ports/item-groups.ts";
import { requestsOf } from "../../sagas/chart-requests.ts";
import { findStep, sagaModelOf } from "../../sagas/saga-model.ts";
import { hasFailedToCompensate, isTerminated } from "../../sagas/saga-state.ts";
import type { Ending, Situation } from "./explanation.ts";
import { isAt, type PathLevel, type Position, type StepPlace } from "./place.ts";
import type { InstanceFacts, SubjectFacts } from "./subject-facts.ts";

/** The step or item that a saga's call performs or compensates; empty for any other machine. */
export function placeOfCall(chart: Chart, ref: string | undefined): StepPlace {
  const saga = sagaModelOf(chart);
  if (saga === undefined || ref === undefined) return {};
  const { step, isCompensation } = ownerOfCall(saga, { ref });
  if (findStep(saga, step) === undefined) return {};
  const item = itemIndexOf(ref.split("#")[0] ?? ref);
  return { step, item, isCompensation: isCompensation || undefined };
}

/** A child saga that was read, with the step of its parent that ran it. */
export interface Child extends StepPlace {
  readonly instance: InstanceFacts;
}

/** The children of an instance that were read and exist. */
export function childrenOf(facts: SubjectFacts, parent: InstanceFacts): readonly Child[] {
  return (facts.children ?? [])
    .filter((one) => isAt(parent)(one.parent))
    .flatMap(({ ref, child }) => {
      const instance = facts.instances.find(isAt(child));
      return instance === undefined ? [] : { ...placeOfCall(parent.chart, ref), instance };
    });
}

/** Where an instance is that does not exist, or of which nothing is known. */
export function notStarted(
  { machineId, subject }: Position,
  states: readonly string[] = [],
): Situation {
  return { machineId, subject, isStarted: false, states };
}

export function situationOf(facts: SubjectFacts, instance: InstanceFacts): Situation {
  const { machineId, subject, states, status, chart } = instance;
  const progress = sagaModelOf(chart)?.steps.map((step) => ({
    name: step.betweenRoundsOf ?? step.name,
    events: step.kind === "wait" ? step.events : undefined,
    ...progressOf(step, { status, states, snapshot: undefined }),
  }));
  const canBeCancelled = instance.phase === "running" && !instance.isCancelling;
  const current = progress?.filter((one) => one.isAtStep || one.isAtCompensation);
  return {
    machineId,
    subject,
    isStarted: true,
    states,
    since: status === "active" ? instance.updatedAt.toISOString() : undefined,
    steps: current?.map(({ name }) => name),
    ...(instance.round && { round: instance.round }),
    awaitedEvents: current?.[0]?.events,
    isCompensating: current?.some(({ isAtCompensation }) => isAtCompensation) || undefined,
    cancellation: cancellationOf(instance),
    ...(instance.isUndone && { isUndone: true }),
    ...(instance.cancelAt && canBeCancelled && { cancelAt: instance.cancelAt.toISOString() }),
    ending: status === "active" ? undefined : endingOf(facts, instance),
  };
}

function cancellationOf(instance: InstanceFacts): Situation["cancellation"] {
  const { isCancelling, phase, chart, states } = instance;
  if (!isCancelling) return undefined;
  if (phase === "compensating") return "compensating";
  const pivot = sagaModelOf(chart)?.pivot;
  if (pivot && states.some((state) => `${state}.`.startsWith(`${pivot.state}.`))) return "pivot";
  return requestsOf(chart).some(({ waiting }) => states.includes(waiting)) ? "request" : "calls";
}

function endingOf(facts: SubjectFacts, instance: InstanceFacts): Ending {
  const { failure, cancellation, tolerated, turnedBy, endReason: reason } = instance;
  const known = failure ?? cancellation;
  const endedBy = sagaModelOf(instance.chart) ? undefined : instance.endedBy;
  return {
    kind: endingKindOf(instance),
    ...originOf(facts, instance),
    failedCompensation: known?.failedCompensation?.step,
    effects:
      known &&
      omit(known, [
        "step",
        "error",
        "round",
        "failedCompensation",
        "isCancelled",
        "isRetryRefused",
        "repeatable",
      ]),
    tolerated,
    endedBy,
    ...(turnedBy &&
      turnedBy.revision < instance.revision && {
        turnedBy: { kind: turnedBy.kind, event: turnedBy.event },
      }),
    ...(reason && { reason }),
    failedSender: endedBy?.kind === "event" ? failedSenderOf(facts, instance) : undefined,
  };
}

/** The saga that sent an instance its last event, if that saga has failed at a step. */
function failedSenderOf(facts: SubjectFacts, instance: InstanceFacts): Ending["failedSender"] {
  const sender = facts.story?.arrivals.find(
    (one) => isAt(instance)(one) && one.revision === instance.revision,
  )?.sender;
  const saga = sender && facts.instances.find(isAt(sender));
  if (sender === undefined || saga?.failure?.step === undefined) return undefined;
  const { failedAt, error } = originOf(facts, saga);
  return { ...sender, failedAt, error };
}

function endingKindOf(instance: InstanceFacts): Ending["kind"] {
  const { chart, status, phase, failure } = instance;
  const isSaga = sagaModelOf(chart) !== undefined;
  if (failure !== undefined)
    return failure.isCancelled && failure.step === undefined ? "cancelled" : "failed";
  if (isTerminated(instance, isSaga)) return "terminated";
  if (status === "cancelled") return "cancelled";
  if (isSaga && hasFailedToCompensate(instance)) return "failed";
  if (phase === "failed") return "dead-letter-state";
  return phase === "compensated" ? "unsuccessful" : "completed";
}

/** The step at which a saga failed, followed into the children that failed, with the error of the deepest. */
export function originOf(
  facts: SubjectFacts,
  instance: InstanceFacts,
): Pick<Ending, "failedAt" | "error" | "failedItem" | "round"> {
  const { machineId, subject, failure, ledger } = instance;
  if (failure?.step === undefined) return { failedAt: [] };
  const { step, error, round } = failure;
  const isCurrent = (child: Position): boolean =>
    !ledger?.some(({ key, isSuperseded }) => isSuperseded && key === keyOfChild(child.subject));
  const failed = childrenOf(facts, instance).find(
    (one) =>
      one.step === step && one.instance.failure?.step !== undefined && isCurrent(one.instance),
  );
  const own: PathLevel = { machineId, subject, step, item: failed?.item };
  if (failed === undefined) {
    const { item, error: thrown } =
      ledger?.find((one) => one.step === step && one.error && !one.isSuperseded) ?? {};
    const failedItem = item !== undefined && thrown ? { item, error: thrown.message } : undefined;
    return { failedAt: [own], error, failedItem, ...(round && { round }) };
  }
  const below = originOf(facts, failed.instance);
  return { ...below, failedAt: [own, ...below.failedAt] };
}
