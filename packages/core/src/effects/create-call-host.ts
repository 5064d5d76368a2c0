import { DEPTH_EXTENSION } from "../dispatcher/planning/causation-depth.ts";
import type { PlanEnvironment } from "../dispatcher/planning/plan-environment.ts";
import { createEnvelope } from "../envelope/create-envelope.ts";
import type { CallHost, FlatEvent } from "../instances/actors/call-host.ts";
import type { Logger } from "../kernel/logger.ts";
import type { IntakeStore } from "../ports/intake-store.ts";
import type { EffectRecord } from "../ports/records.ts";
import { ADDRESS_EXTENSION, directTopicOf } from "../projects/direct-topic.ts";
import { outboundTopicOf } from "../projects/machine-names.ts";
import type { CallControl } from "./call-control.ts";
import type { RunningCallbacks } from "./running-callbacks.ts";
import { whenAvailable } from "./when-available.ts";

/** What a {@link CallHost} works with. */
export interface HostDependencies {
  readonly env: PlanEnvironment;
  readonly intake: IntakeStore;
  readonly callbacks: RunningCallbacks;
  readonly logger: Logger;
}

/** A host, and the wait for what was sent through it so far. */
export interface OpenHost extends CallHost {
  /** @throws what kept an event from being stored */
  flush(): Promise<void>;
}

/** The host of one call. What the call sends is stored as an ordinary envelope, so it is ordered, audited and can be replayed. */
export function createCallHost(
  { env, intake, callbacks, logger }: HostDependencies,
  effect: EffectRecord,
  control: CallControl,
): OpenHost {
  const { machineId, subject, causeEventId: causationid, causeDepth, call } = effect;
  let sending: Promise<void> = Promise.resolve();
  let failure: { readonly error: unknown } | undefined;

  // Never throws: a callback sends from timers and listeners, where an exception would end the worker.
  const store = (topic: string, event: FlatEvent, address?: string): void => {
    const write = async (): Promise<void> => {
      const { type, ...data } = event;
      // A callback may send for ever, so its events start a new chain.
      const depth = call.actor?.kind === "callback" ? 1 : causeDepth + 1;
      const envelope = createEnvelope({
        ...{ id: env.newId(), time: env.clock.now(), source: `xsm/${machineId}` },
        ...{ type, subject, data, causationid, machineid: machineId },
        extensions: {
          [DEPTH_EXTENSION]: depth,
          [ADDRESS_EXTENSION]: address,
          traceparent: call.traceparent,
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
        service: effect.src,
        error,
      });
      return before;
    });
  };

  return {
    send: (event, { to, from }) =>
      store(directTopicOf(machineId), event, from === undefined ? `${to}` : `${to} ${from}`),
    emit(event) {
      const lookup = env.machines.current(machineId);
      if (lookup.kind === "found") store(outboundTopicOf(lookup.runtime.definition), event);
    },
    keep(callback) {
      if (control.reason === undefined) callbacks.add(effect, callback);
      else callback.dispose();
    },
    findCallback: (serial) => callbacks.find(effect, serial),
    async flush() {
      await sending;
      if (failure !== undefined && call.actor?.kind !== "callback") throw failure.error;
    },
  };
}
