import type { ErrorRecord } from "../../dead-letters/letter.ts";
import { createEnvelope } from "../../envelope/create-envelope.ts";
import { endsCancelled } from "../../instances/cancel-saga.ts";
import { deferredEventsOf } from "../../instances/deferred-events.ts";
import type { StepResult } from "../../instances/step-result.ts";
import { engineNow } from "../../kernel/engine-time.ts";
import type { JsonValue } from "../../kernel/json.ts";
import type { InstanceRecord } from "../../ports/records.ts";
import type {
  EffectWrite,
  EventWrite,
  HistoryWrite,
  InstanceWrite,
  Settlement,
  StepCommit,
} from "../../ports/step-commit.ts";
import { outboundTopicOf } from "../../projects/define-project.ts";
import type { MachineRuntime } from "../machine-runtime.ts";
import { phaseOf } from "../phase.ts";
import { DEPTH_EXTENSION, depthAfterTimer } from "./causation-depth.ts";
import { idempotencyKeyOf } from "./idempotency-key.ts";
import type { LetterPosition } from "./instance-letter.ts";
import type { PlanEnvironment } from "./plan-environment.ts";
import { callRefOf, withQueue } from "./queue-call.ts";
import { type CallFacts, lineageOf, trackCalls } from "./saga-calls.ts";
import { type OutgoingEvent, trackRequests, unansweredRequestLetters } from "./saga-requests.ts";
import { stateLetter } from "./state-letter.ts";
import { stopsOfStep } from "./stop-steps.ts";
import { unknownOutcomeLetter } from "./unknown-outcome-letter.ts";
import { unusedEventLetters } from "./unused-events.ts";

/** The cause of a step, recorded in its history row and in the causation of the events that it publishes. */
export interface StepCause {
  readonly kind: HistoryWrite["causeKind"];
  readonly id: string;
  readonly seq?: HistoryWrite["causeSeq"];
  /** The chart event's display name. */
  readonly event: string;
  /** The envelope that caused the step, directly or through a call or timer. */
  readonly causeEventId: string;
  /** The length of the causation chain up to that envelope. */
  readonly causeDepth: number;
  readonly correlationId: string;
  readonly traceparent?: string;
  /** The errors that led to the step, recorded if it enters a dead-letter state. */
  readonly errors?: readonly ErrorRecord[];
}

type StepExtras = Partial<Pick<StepCommit, "receipt" | "audit">> & Omit<CallFacts, "revision">;

/** Build all the rows to write for a step. */
export function buildStepCommit(
  env: PlanEnvironment,
  runtime: MachineRuntime,
  subject: string,
  instance: InstanceRecord | undefined,
  step: StepResult,
  cause: StepCause,
  settlements: readonly Settlement[],
  { receipt, audit = [], unconfirmed, repeatedRefs }: StepExtras = {},
): StepCommit {
  const revision = (instance?.revision ?? 0) + 1;
  const facts = { revision, unconfirmed, repeatedRefs };
  const { snapshot: tracked, abandoned } = trackCalls(runtime, instance, step, facts);
  const { snapshot, outgoing } = trackRequests(env, runtime, step, tracked, {
    revision,
    event: cause.event,
  });
  const written = instanceWrite(runtime, instance, step, snapshot, cause);
  const { phase, states, correlationId } = written;
  const position = { subject, revision, states, snapshot, correlationId };
  return {
    machineId: runtime.machineId,
    subject,
    settlements: [...settlements, ...stopsOfStep(runtime, instance, step)],
    receipt,
    instance: written,
    history: {
      revision,
      chartId: runtime.chartId,
      causeKind: cause.kind,
      causeId: cause.id,
      causeSeq: cause.seq,
      timeMs: engineNow(),
      event: cause.event,
      transitions: step.transitions,
      entered: step.entered,
      states: step.states,
      phase,
      snapshot,
    },
    previousSnapshot: instance?.snapshot,
    events: eventsOf(env, runtime, subject, revision, outgoing, cause),
    effects: step.effects.map((effect) =>
      withQueue(runtime, subject, effectWrite(runtime, position, step, effect, cause)),
    ),
    cancelledEffects: step.stoppedEffects,
    timers: step.timers.map((timer) => ({
      revision,
      ...timer,
      ...callRefOf(runtime, timer),
      causeEventId: cause.causeEventId,
      causeDepth: depthAfterTimer(timer.delayMs, cause.causeDepth),
      ...(cause.traceparent === undefined ? {} : { traceparent: cause.traceparent }),
    })),
    cancelledTimers: step.stoppedTimers,
    deadLetters: [
      ...abandoned.map((call) =>
        unknownOutcomeLetter(env, runtime, position, call, cause.causeEventId),
      ),
      ...unansweredRequestLetters(env, runtime, position, step, cause.causeEventId),
      ...leftoverLetters(env, runtime, position, step),
      ...stateLetters(env, runtime, position, step, cause),
    ],
    audit,
  };
}

function instanceWrite(
  runtime: MachineRuntime,
  instance: InstanceRecord | undefined,
  step: StepResult,
  snapshot: JsonValue,
  cause: StepCause,
): InstanceWrite {
  const expectedRevision = instance?.revision ?? 0;
  const isCancelled = endsCancelled(runtime.compiled, step);
  return {
    expectedRevision,
    revision: expectedRevision + 1,
    chartId: runtime.chartId,
    status: isCancelled ? "cancelled" : step.status,
    phase: isCancelled ? "cancelled" : phaseOf(step, instance?.phase),
    states: step.states,
    snapshot,
    correlationId: instance?.correlationId ?? cause.correlationId,
  };
}

function effectWrite(
  runtime: MachineRuntime,
  { subject, revision, snapshot }: LetterPosition,
  step: StepResult,
  effect: StepResult["effects"][number],
  cause: StepCause,
): EffectWrite {
  const { machineId } = runtime;
  const { keyRevision, earlierAttempts, compensates } = lineageOf(runtime, snapshot, effect.ref);
  return {
    revision,
    ref: effect.ref,
    kind: effect.kind,
    src: effect.src,
    call: {
      input: effect.input,
      ...(effect.params === undefined ? {} : { params: effect.params }),
      event: effect.event,
      context: effect.context ?? step.context,
      ...(effect.actor === undefined ? {} : { actor: effect.actor }),
      ...(earlierAttempts === undefined ? {} : { earlierAttempts }),
      ...(compensates?.revision === undefined
        ? {}
        : {
            stepIdempotencyKey: idempotencyKeyOf(
              machineId,
              subject,
              compensates.step,
              compensates.revision,
            ),
          }),
      ...(cause.traceparent === undefined ? {} : { traceparent: cause.traceparent }),
    },
    idempotencyKey: idempotencyKeyOf(machineId, subject, effect.ref, keyRevision ?? revision),
    causeEventId: cause.causeEventId,
    causeDepth: cause.causeDepth,
  };
}

/**
 * Wrap an instance's outgoing events in envelopes.
 *
 * @param revision - the revision of the step that publishes the events; undefined if they are published outside a step
 */
export function eventsOf(
  env: PlanEnvironment,
  runtime: MachineRuntime,
  subject: string,
  revision: number | undefined,
  outgoing: readonly OutgoingEvent[],
  cause: Pick<StepCause, "causeEventId" | "causeDepth" | "correlationId" | "traceparent">,
): readonly EventWrite[] {
  const topic = outboundTopicOf(runtime.definition);
  return outgoing.map((publication) => ({
    topic,
    revision,
    envelope: createEnvelope({
      id: env.newId(),
      type: publication.type,
      source: `xsm/${runtime.machineId}`,
      subject,
      time: env.clock.now().toISOString(),
      data: publication.data ?? null,
      causationid: cause.causeEventId,
      correlationid: cause.correlationId,
      machineid: runtime.machineId,
      machineversion: runtime.version,
      extensions: {
        ...publication.attributes,
        [DEPTH_EXTENSION]: cause.causeDepth + 1,
        ...(cause.traceparent === undefined ? {} : { traceparent: cause.traceparent }),
      },
    }),
  }));
}

function leftoverLetters(
  env: PlanEnvironment,
  runtime: MachineRuntime,
  position: LetterPosition,
  { status, states, snapshot }: StepResult,
): StepCommit["deadLetters"] {
  const events = status === "active" ? [] : deferredEventsOf(snapshot);
  if (events.length === 0) return [];
  const why = `the instance ended in '${states.join("', '")}'`;
  return unusedEventLetters(env, runtime, position, events, why);
}

function stateLetters(
  env: PlanEnvironment,
  runtime: MachineRuntime,
  position: LetterPosition,
  step: StepResult,
  cause: StepCause,
): StepCommit["deadLetters"] {
  if (!step.entered.some((path) => runtime.deadLetterStates.has(path))) return [];
  const { event: eventType, causeEventId: envelopeId, correlationId, errors } = cause;
  const facts = { eventType, envelopeId, attemptErrors: errors };
  return [stateLetter(env, runtime, { ...position, correlationId }, facts)];
}
