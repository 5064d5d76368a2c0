import { createEnvelope } from "../envelope/create-envelope.ts";
import { START_EVENT } from "../envelope/event-names.ts";
import { actorExtensionsOf } from "../instances/actors/actor-extensions.ts";
import type { CallHost } from "../instances/actors/call-host.ts";
import type { MachineEvent, SentEvent } from "../instances/machine-events.ts";
import { type Logger, redactForLog } from "../kernel/logger.ts";
import { PRIORITY_EXTENSION } from "../kernel/priority.ts";
import { DEPTH_EXTENSION } from "../planner/causation-depth.ts";
import { versionOf } from "../planner/machines/machine-runtime.ts";
import type { PlanEnvironment } from "../planner/plan-environment.ts";
import type { EffectOutcome } from "../planner/work/work.ts";
import type { IntakeStore } from "../ports/intake-store.ts";
import type { EffectRecord } from "../ports/records.ts";
import { outboundTopicOf } from "../projects/machine-names.ts";
import { directTopicOf } from "../projects/names.ts";
import type { CallControl } from "./call-control.ts";
import { isReadOnlyCall } from "./find-service.ts";
import type { RunningCallbacks } from "./running-callbacks.ts";
import { whenAvailable } from "./when-available.ts";

export interface HostDependencies {
  readonly env: PlanEnvironment;
  readonly intake: IntakeStore;
  readonly callbacks: RunningCallbacks;
  readonly logger: Logger;
}

/** A {@link CallHost} for a call that is still running. */
export interface OpenHost extends CallHost {
  /**
   * End the call, and wait until the events that it sent are stored.
   *
   * @returns its outcome with those events, or the failure to store one
   */
  close(outcome: EffectOutcome): Promise<EffectOutcome>;
}

/** Maximum sent events that a call's result may carry; see `stepInSendOrder`. */
const SENT_MAX = 1_000;
const WARNINGS_MAX = 1_000;
/**
 * The warnings already logged, per logger. Each is logged only once, because it describes the code rather than one
 * instance.
 */
const warned = new WeakMap<Logger, Set<string>>();

/**
 * The host of one call. Events that the call sends are stored as ordinary envelopes, so they are ordered, audited and
 * replayable.
 */
export function createCallHost(
  { env, intake, callbacks, logger }: HostDependencies,
  effect: EffectRecord,
  control: CallControl,
): OpenHost {
  const { machineId, subject, src: service, causeEventId: causationid, causeDepth, call } = effect;
  const isCallback = call.actor?.kind === "callback";
  const sent: SentEvent[] = [];
  let sending: Promise<void> = Promise.resolve();
  let failure: { readonly error: unknown } | undefined;
  let hasEnded = false;
  let checkLateSend: (() => void) | undefined;

  const warn = (problem: string): void => {
    const keys = warned.get(logger) ?? new Set();
    const key = `${machineId}\0${service}\0${problem}`;
    if (keys.has(key)) return;
    if (keys.size >= WARNINGS_MAX) keys.clear();
    warned.set(logger, keys.add(key));
    logger.warn("a machine behaves differently from XState", {
      machineId,
      subject,
      service,
      problem,
    });
  };

  // Store an event that the call sent. Never throws: a callback sends from timers and listeners, where an exception
  // would crash the worker.
  const store = (topic: string, id: string, type: string, data: unknown, extensions = {}): void => {
    if (hasEnded && !isCallback) {
      warn(
        `event '${type}' was sent after the function had returned, so it is lost if the worker stops first; return or await the promise that sends it, or use fromCallback()`,
      );
      checkLateSend?.();
    }
    const write = async (): Promise<void> => {
      // A callback may send indefinitely, so its events start a new causation chain.
      const depth = isCallback ? 1 : causeDepth + 1;
      const envelope = createEnvelope({
        id,
        time: env.clock.now(),
        source: `xsm/${machineId}`,
        type,
        subject,
        data,
        causationid,
        correlationid: call.correlationId,
        machineid: machineId,
        extensions: {
          [DEPTH_EXTENSION]: depth,
          ...extensions,
          traceparent: call.traceparent,
          [PRIORITY_EXTENSION]: call.priority,
        },
      });
      await before;
      await whenAvailable(
        control.signal,
        async () => void (await intake.receive([{ topic, envelope }])),
      );
    };
    const before = sending;
    sending = write().catch((error: unknown) => {
      failure ??= { error };
      logger.error("an event sent by a service could not be stored", {
        machineId,
        subject,
        service,
        error,
      });
      return before;
    });
  };

  /** Record an event that must be processed before the call's result. */
  const withOrigin = (event: MachineEvent, id: string): MachineEvent => {
    if (hasEnded || effect.kind !== "invoke" || !isDeliverable(event)) return event;
    const noted = { ...event, origin: { serial: call.actor?.serial ?? 0, id } };
    if (sent.length <= SENT_MAX) sent.push(noted);
    return noted;
  };

  return {
    isReadOnly: isReadOnlyCall(env.machines, effect),
    send(event) {
      const id = env.newId();
      const extensions = actorExtensionsOf(withOrigin(event, id));
      store(directTopicOf(machineId), id, event.type, event.payload, extensions);
    },
    emit(event) {
      const lookup = versionOf(env.machines, effect);
      if (lookup.kind !== "found") return;
      const { type, ...data } = event ?? {};
      store(outboundTopicOf(lookup.runtime.definition), env.newId(), type, data);
    },
    keep(callback) {
      if (control.reason === undefined) callbacks.add(effect, callback);
      else callback.dispose();
    },
    findCallback: (serial) => callbacks.find(effect, serial),
    sent: () => sent,
    onLateSend(check) {
      checkLateSend = check;
    },
    warn,
    redactForLog: (value) => redactForLog(logger, value),
    async close(outcome) {
      hasEnded = true;
      await sending;
      if (failure !== undefined) {
        return isCallback || outcome.kind === "failed"
          ? outcome
          : { kind: "failed", error: failure.error };
      }
      if (sent.length <= SENT_MAX) return sent.length === 0 ? outcome : { ...outcome, sent };
      warn(
        `it sent more than ${SENT_MAX} events, so some may arrive after its result; use fromCallback()`,
      );
      return outcome;
    },
  };
}

/** Whether an event can be delivered to the instance. The envelope of any other event is dead-lettered on delivery. */
function isDeliverable({ type }: MachineEvent): boolean {
  return typeof type === "string" && !type.startsWith("xstate.") && type !== START_EVENT;
}
