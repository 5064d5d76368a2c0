import { wireOf } from "../../dead-letters/build-letter.ts";
import type { Envelope } from "../../envelope/envelope.ts";
import type { MachineEvent } from "../../instances/machine-events.ts";
import { priorityOfSnapshot } from "../../kernel/priority.ts";
import type { Judgement } from "../../ledger/outcome-reports.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import type { InstanceRecord, PastLetter } from "../../ports/records.ts";
import { findStepCall } from "../../ports/saga-snapshot.ts";
import { type RequestLetterKey, requestOfLetter } from "../../ports/saga-work-keys.ts";
import { type EventWrite, type Settlement, settleOnly } from "../../ports/step-commit.ts";
import type { ChartRequest } from "../../sagas/chart-requests.ts";
import type { RequestId } from "../../sagas/request-id.ts";
import { eventsOf } from "../build-step-commit.ts";
import { causationDepthOf } from "../causation-depth.ts";
import type { Handling } from "../failures/failure-plans.ts";
import { positionOf } from "../instance-letter.ts";
import type { MachineRuntime } from "../machines/machine-runtime.ts";
import type { Plan } from "../plan.ts";
import { laneOfDelivery } from "../work/delivery-work.ts";
import { reportUnknownOutcome } from "./report-unknown-outcome.ts";
import { compensatedByReplay } from "./saga-events.ts";

/** The handling of a delivery whose machine version and envelope are known. */
export type ResolvedHandling = Handling & {
  readonly runtime: MachineRuntime;
  readonly envelope: Envelope;
};

/** A reply to a request of this instance. */
export interface Reply {
  readonly handling: ResolvedHandling;
  readonly instance: InstanceRecord;
  readonly request: ChartRequest;
  readonly id: RequestId;
  readonly event: MachineEvent;
  /** The request's entry, if the ledger lists it and was loaded. */
  readonly entry: LedgerEntry | undefined;
}

/** Whether the id belongs to the latest request of its step. */
export function isCurrent({ snapshot }: InstanceRecord, { step, ofStep }: RequestId): boolean {
  return findStepCall(snapshot, step)?.requestId === ofStep;
}

/** The dead letters of a request and of its compensations. */
export function lettersOf({ work }: Handling, { ofStep }: RequestId): readonly PastLetter[] {
  return work.pastLetters?.filter((one) => requestOfLetter(one)?.ofStep === ofStep) ?? [];
}

/** The `.compensated` event of a step that this reply leaves without any effect. */
export function undone({ handling, instance }: Reply): readonly EventWrite[] {
  const { env, runtime, envelope, work } = handling;
  const { subject, correlationId } = instance;
  const cause = {
    causeEventId: envelope.id,
    causeDepth: causationDepthOf(envelope),
    correlationId,
    priority: priorityOfSnapshot(instance.snapshot),
  };
  const outgoing = compensatedByReplay(runtime, work.undoneStep);
  return eventsOf(env, runtime, subject, undefined, outgoing, cause);
}

/** A plan that records the reply in its request's dead letter, without stepping the instance. */
export function reported(
  reply: Reply,
  key: RequestLetterKey,
  judgement: Judgement,
  more: readonly Settlement[] = [],
): Plan {
  const { handling, instance, request, event } = reply;
  const { env, runtime, envelope, work, settlements } = handling;
  const text = work.delivery.envelope;
  const isResult = !request.isCompensation && event.type === request.success;
  const cause = {
    eventType: request.command,
    envelopeId: envelope.id,
    ...(isResult && { envelope: { decoded: envelope, wire: wireOf(text), text } }),
  };
  const outcome = { request: { ...key, step: request.step }, cause, ...judgement };
  const deadLetters = reportUnknownOutcome(env, runtime, positionOf(instance), outcome);
  const commit = settleOnly(instance, [...settlements.done, ...more], { deadLetters });
  if (judgement.resolution !== undefined)
    return { outcome: "processed", commit: { ...commit, events: undone(reply) } };
  const error = deadLetters[0]?.errors[0];
  return { outcome: "dead_lettered", reason: "unknown_outcome", error, commit };
}

/** A plan that only settles the delivery. */
export function settled(
  { work, settlements }: Handling,
  outcome: Plan["outcome"],
  more: readonly Settlement[] = [],
): Plan {
  return { outcome, commit: settleOnly(laneOfDelivery(work), [...settlements.done, ...more]) };
}
