import { readEnvelope } from "../../envelope/read-envelope.ts";
import { deferredEventsOf } from "../../instances/deferred-events.ts";
import type { SentEvent } from "../../instances/machine-events.ts";
import { atEngineTime } from "../../kernel/engine-time.ts";
import { isKeyRefused } from "../../ledger/entries/call-attempts.ts";
import { preStartEventsOf } from "../../planner/events/pre-start-events.ts";
import type { MachineRuntime } from "../../planner/machines/machine-runtime.ts";
import type { Plan } from "../../planner/plan.ts";
import { planDelivery } from "../../planner/plan-delivery.ts";
import { planEffectResult } from "../../planner/plan-effect-result.ts";
import type { PlanEnvironment } from "../../planner/plan-environment.ts";
import { planTimer } from "../../planner/plan-timer.ts";
import { acceptedEventOf, timerEventOf } from "../../planner/recorded-cause.ts";
import { decodeForPlan } from "../../planner/work/delivery-work.ts";
import { KEPT_TIMER_EVENT, type PreStartEvent } from "../../ports/kept-events.ts";
import type { InstanceRecord } from "../../ports/records.ts";
import { instanceKeyOf } from "../../projects/instance-key.ts";
import { machineOfTopic } from "../../projects/names.ts";
import type { Route } from "../../projects/project.ts";
import type { RecordedEnvelope, RecordedStep } from "./preview-source.ts";

/** The new current version of a machine. */
export interface NewVersion {
  /** An environment whose catalog resolves every instance to this version. */
  readonly env: PlanEnvironment;
  readonly runtime: MachineRuntime;
  readonly routes: readonly Route[];
}

/** The planner's decision, or the reason why the recorded cause would never reach the planner. */
export type Repeated = Plan | { readonly outcome: "unreachable"; readonly why: string };

const NO_SETTLEMENTS = { done: [], retry: () => [] };
/** The suffix of the topic on which an edited replay is recorded. */
const EDITED = /\.edited$/;

/**
 * Plan a recorded step again with the production planner, at its recorded time. Calls no service and writes nothing.
 *
 * @param error - the error that the call threw, if the step handled a failure
 */
export function repeatStep(
  version: NewVersion,
  step: RecordedStep,
  instance: InstanceRecord | undefined,
  error?: unknown,
): Repeated {
  return atEngineTime(step.timeMs, () => {
    const { envelope, effect } = step;
    if (envelope !== undefined) return repeatDelivery(version, step, instance, envelope);
    if (effect === undefined) return repeatTimer(version, step, instance);
    const sent = sentEventsOf(version, step);
    const outcome =
      error === undefined
        ? { kind: "answered" as const, output: effect.output, sent }
        : { kind: "failed" as const, error, sent };
    const wasKeyRefused = effect.errors.at(-1)?.isKeyRefused ?? isKeyRefused(effect);
    return planEffectResult(version.env, { effect, outcome, instance, wasKeyRefused });
  });
}

function sentEventsOf(
  { runtime }: NewVersion,
  { sent = [] }: RecordedStep,
): readonly SentEvent[] | undefined {
  if (sent.length === 0) return undefined;
  return sent.flatMap(
    ({ text, topic }) =>
      (acceptedEventOf(runtime.compiled, readEnvelope(text), topic) as SentEvent | undefined) ?? [],
  );
}

function repeatDelivery(
  { env, runtime, routes }: NewVersion,
  { subject, snapshot }: RecordedStep,
  instance: InstanceRecord | undefined,
  { text, topic: stored }: RecordedEnvelope,
): Repeated {
  const decoded = decodeForPlan(text);
  const type = decoded.kind === "decoded" ? decoded.envelope.type : "";
  const topic = routes.some((route) => route.topic === stored)
    ? stored
    : stored.replace(EDITED, "");
  const route = routes.find((one) => one.topic === topic && one.type === type);
  if (route === undefined && machineOfTopic(topic) === undefined) {
    return { outcome: "unreachable", why: `would not receive '${type}' from topic '${topic}'` };
  }
  if (route?.keyFrom !== undefined && instanceKeyOf(text, route.keyFrom) !== subject) {
    return {
      outcome: "unreachable",
      why: `would not receive '${type}': its route's 'keyFrom' selects another instance`,
    };
  }
  const sink = runtime.machineId;
  const delivery = {
    sink,
    subject,
    topic,
    envelope: text,
    event: route?.event,
    attempts: 0,
    errors: [],
  };
  const preStartEvents = preStartEventsOf(snapshot).map(
    (event) => ({ event, topic, envelope: "" }) as PreStartEvent,
  );
  // The history holds only events that were accepted, so one that no state took was ignored or kept.
  return planDelivery(
    { ...env, ignoresUnusedEvents: true },
    {
      decoded,
      delivery,
      instance,
      preStartEvents,
      undo: "accepted",
      receipt: undefined,
      dedup: { kind: "never" },
      attemptsMax: 1,
      allowsMasked: true,
    },
    NO_SETTLEMENTS,
  );
}

function repeatTimer(
  { env, runtime }: NewVersion,
  { subject, revision, causeId: ref, event: label }: RecordedStep,
  instance: InstanceRecord | undefined,
): Repeated {
  const { machineId, compiled } = runtime;
  if (ref.startsWith("xstate.after.") && !compiled.internals.timers.has(ref)) {
    return { outcome: "unreachable", why: `would no longer have the timer '${label}'` };
  }
  const isKept = deferredEventsOf(instance?.snapshot ?? null).some(
    ({ kept }) => kept?.timerRef === ref,
  );
  const event = isKept ? KEPT_TIMER_EVENT : timerEventOf(compiled, ref, label);
  const timer = { machineId, subject, ref, revision, event, label };
  const counts = { causeEventId: ref, causeDepth: 0, deliveries: 1, attempts: 0 };
  return planTimer(env, { ...timer, ...counts }, instance);
}
