import { createEnvelope, type EnvelopeSources } from "../envelope/create-envelope.ts";
import { CANCEL_EVENT, START_EVENT } from "../envelope/event-names.ts";
import type { JsonValue } from "../kernel/json.ts";
import type { InstanceKey } from "../ports/engine-store.ts";
import type { MachineRef } from "../projects/machine-types.ts";
import type { Client, ResultOptions, SendOptions } from "./client.ts";
import type { ClientStore, Settling } from "./client-store.ts";
import { failureOf, stateOf, timeoutOf } from "./instance-outcome.ts";
import {
  cancelJson,
  DEFAULT_RESULT_TIMEOUT_MS,
  eventJson,
  idOfMachine,
  inputJson,
  requireSubject,
  requireTimeout,
} from "./requests.ts";

/** The `source` of what clients send, which scopes their idempotency ids. */
const CLIENT_SOURCE = "sagascope/client";
/** The longest CloudEvents attribute that is indexed. */
const CORRELATION_MAX = 512;

/** A {@link Client} that works on the database itself. */
export function createStoreClient(
  store: ClientStore,
  settling: Settling,
  sources?: EnvelopeSources,
): Client {
  const keyOf = async (machine: MachineRef, subject: string): Promise<InstanceKey> => {
    const machineId = idOfMachine(machine);
    requireSubject(subject);
    await store.requireMachine(machineId);
    return { machineId, subject };
  };

  const publish = async (
    machine: MachineRef,
    subject: string,
    event: { readonly type: string; readonly data: JsonValue | undefined },
    { id, correlationId, transaction }: SendOptions = {},
  ): Promise<void> => {
    const { machineId } = await keyOf(machine, subject);
    const correlationid =
      correlationId ?? [...`${machineId}/${subject}`].slice(0, CORRELATION_MAX).join("");
    const envelope = createEnvelope(
      { type: event.type, data: event.data, id, subject, correlationid, source: CLIENT_SOURCE },
      sources,
    );
    await store.publish(machineId, envelope, transaction);
  };

  return {
    start: async (machine, subject, ...[input, options]) =>
      publish(machine, subject, { type: START_EVENT, data: inputJson(input) }, options),

    send: async (machine, subject, event, options) =>
      publish(machine, subject, eventJson(event), options),

    cancel: async (machine, subject, options) =>
      publish(machine, subject, { type: CANCEL_EVENT, data: cancelJson(options?.reason) }, options),

    async get(machine, subject) {
      const [reading] = await store.read([await keyOf(machine, subject)]);
      return reading?.instance && (stateOf(reading.instance) as never);
    },

    async result(
      machine,
      subject,
      { timeoutMs = DEFAULT_RESULT_TIMEOUT_MS, signal }: ResultOptions = {},
    ) {
      requireTimeout(timeoutMs);
      const key = await keyOf(machine, subject);
      const reading = await settling.wait(key, timeoutMs, signal);
      const failure = failureOf(key, reading);
      if (failure !== undefined) throw failure;
      if (reading.instance?.status === "done") return stateOf(reading.instance).output as never;
      throw timeoutOf(key, reading, await store.findPending(key));
    },

    close: settling.close,
  };
}
