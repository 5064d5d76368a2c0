import { createEnvelope, type EnvelopeSources } from "../envelope/create-envelope.ts";
import { keepingNumbers } from "../envelope/data-text.ts";
import { type Envelope, MAX_ATTRIBUTE_CHARACTERS } from "../envelope/envelope.ts";
import { CANCEL_EVENT, START_EVENT, UNDO_EVENT } from "../envelope/event-names.ts";
import { GENERATED_ID_EXTENSION } from "../envelope/generated-id.ts";
import { withTraceparent } from "../envelope/with-traceparent.ts";
import { findActiveTraceparent } from "../kernel/caller-trace.ts";
import { InvalidConfigError } from "../kernel/errors.ts";
import type { JsonValue } from "../kernel/json.ts";
import { uuidOfKey } from "../kernel/key-uuid.ts";
import { PRIORITY_EXTENSION } from "../kernel/priority.ts";
import { requireOwnSubject } from "../kernel/share.ts";
import type { InstanceKey } from "../ports/engine-store.ts";
import type { MachineRef } from "../projects/machine-types.ts";
import type { Client, SendOptions, StartOptions } from "./client.ts";
import type { ClientStore, Settling } from "./client-store.ts";
import { defaultCorrelationIdOf } from "./default-correlation-id.ts";
import { outputOf, reportOf } from "./instance-outcome.ts";
import {
  cancelJson,
  DEFAULT_RESULT_TIMEOUT_MS,
  eventJson,
  idOfMachine,
  requireHintKey,
  requireOptions,
  requireSubject,
  requireTimeout,
  requireWait,
  startInputJson,
} from "./requests.ts";
import { sampleProgress } from "./sample-progress.ts";
import { sendEvent } from "./send-event.ts";
import { startInstance } from "./start-instance.ts";
import { requireStep } from "./step-outcome.ts";
import { readTimeout, retryingLedgers, throwFailure, waitForStep } from "./waits.ts";
import { watchOf } from "./watching.ts";

/** The `source` of events that clients send, which scopes their idempotency ids. */
const CLIENT_SOURCE = "sagascope/client";

/**
 * The key of the option by which the console passes on a request's `traceparent`. It is a registered symbol, because a
 * bundler may duplicate this module.
 */
export const REQUEST_TRACE: unique symbol = Symbol.for("sagascope.requestTrace");

interface TracedOptions extends SendOptions, StartOptions {
  readonly [REQUEST_TRACE]?: string | undefined;
}

interface ClientEvent {
  readonly type: string;
  readonly data: JsonValue | undefined;
}

/** @throws unless the machine is registered, and the subject belongs to this database */
async function requireKey(
  store: ClientStore,
  machine: MachineRef,
  subject: string,
): Promise<InstanceKey> {
  const machineId = idOfMachine(machine);
  requireSubject(subject);
  requireOwnSubject(await store.requireMachine(machineId), subject);
  return { machineId, subject };
}

/** {@link requireKey} for a wait. Waits share their reads, which a subject that PostgreSQL refuses would fail for all. */
export async function requireAwaitedKey(
  store: ClientStore,
  machine: MachineRef,
  subject: string,
): Promise<InstanceKey> {
  const key = await requireKey(store, machine, subject);
  if (subject.includes("\0")) throw new InvalidConfigError("subject", "must not contain NUL");
  // No instance can have such a subject, so a watch would wait forever.
  if ([...subject].length > MAX_ATTRIBUTE_CHARACTERS)
    throw new InvalidConfigError(
      "subject",
      `must be at most ${MAX_ATTRIBUTE_CHARACTERS} characters`,
    );
  return key;
}

/** A {@link Client} that accesses the database directly. */
export function createStoreClient(
  store: ClientStore,
  settling: Settling,
  sources?: EnvelopeSources,
): Client {
  const keyOf = (machine: MachineRef, subject: string): Promise<InstanceKey> =>
    requireKey(store, machine, subject);

  const envelopeOf = (
    { machineId, subject }: InstanceKey,
    { type, data }: ClientEvent,
    { id, correlationId, priority, [REQUEST_TRACE]: traceparent }: TracedOptions = {},
  ): Envelope => {
    const correlationid = correlationId ?? defaultCorrelationIdOf({ machineId, subject });
    const extensions =
      id === undefined && type !== START_EVENT
        ? { [GENERATED_ID_EXTENSION]: true }
        : { [PRIORITY_EXTENSION]: priority };
    const fields = { type, data, id, subject, correlationid, extensions, source: CLIENT_SOURCE };
    const envelope = keepingNumbers(createEnvelope(fields, sources));
    return withTraceparent(envelope, traceparent ?? findActiveTraceparent());
  };

  // Orders each instance's requests, so that an event cannot overtake a start that the caller did not await.
  const inTurn = createTurns();
  const knownSteps = new Set<string>();

  const send = async (
    machine: MachineRef,
    subject: string,
    event: ClientEvent,
    options?: SendOptions,
  ) => {
    requireWait(options?.waitMs);
    const key = await keyOf(machine, subject);
    const envelope = envelopeOf(key, event, options);
    return (await sendEvent({ store, settling, inTurn }, key, envelope, options)) as never;
  };

  return {
    async start(machine, subject, ...[input, options]) {
      requireOptions("start", options);
      const event = { type: START_EVENT, data: startInputJson(machine, input) };
      const key = await keyOf(machine, subject);
      const start = { key, envelope: envelopeOf(key, event, options) };
      return (await startInstance(store, inTurn, start, options?.transaction)) as never;
    },

    async send(machine, subject, event, options) {
      requireOptions("send", options);
      return send(machine, subject, eventJson(event), options);
    },

    async cancel(machine, subject, options) {
      requireOptions("cancel", options);
      const event = { type: CANCEL_EVENT, data: cancelJson(options?.reason) };
      return send(machine, subject, event, options);
    },

    async undo(machine, subject, options) {
      requireOptions("undo", options);
      return send(
        machine,
        subject,
        { type: UNDO_EVENT, data: cancelJson(options?.reason) },
        options,
      );
    },

    async get(machine, subject) {
      const reading = await store.readState(await keyOf(machine, subject));
      return reading && (reportOf(reading) as never);
    },

    async result(machine, subject, options = {}) {
      requireOptions("result", options);
      const { timeoutMs = DEFAULT_RESULT_TIMEOUT_MS, signal } = options;
      requireTimeout(timeoutMs);
      const key = await requireAwaitedKey(store, machine, subject);
      const ledgers = retryingLedgers(store, timeoutMs, signal);
      const reading = await settling.wait(key, timeoutMs, signal);
      await throwFailure(ledgers, key, reading);
      if (reading.instance?.status === "done") return outputOf(reading.instance) as never;
      throw await readTimeout(store, key, reading);
    },

    async step(machine, subject, step, options = {}) {
      requireOptions("step", options);
      const { timeoutMs = DEFAULT_RESULT_TIMEOUT_MS, signal } = options;
      requireTimeout(timeoutMs);
      const key = await requireAwaitedKey(store, machine, subject);
      const name = `${key.machineId}/${step}`;
      if (!knownSteps.has(name))
        requireStep(key.machineId, await store.listCharts(key.machineId), step);
      knownSteps.add(name);
      return (await waitForStep(store, settling, key, step, { timeoutMs, signal })) as never;
    },

    watch: (machine, subject, options) =>
      watchOf(options, async function* (signal) {
        yield* sampleProgress(settling, await requireAwaitedKey(store, machine, subject), signal);
      }),

    async wake(machine, subject, options) {
      requireOptions("wake", options);
      const wanted = options?.key;
      requireHintKey(wanted);
      const isMeant = (key: string): boolean =>
        wanted === undefined || wanted === key || wanted.toLowerCase() === uuidOfKey(key);
      await store.hint(await keyOf(machine, subject), isMeant);
    },

    close: settling.close,
  };
}

/** Run each instance's tasks in call order. Different transactions never wait for each other. */
function createTurns() {
  const scopes = new WeakMap<object, Map<string, Promise<unknown>>>();
  return <Result>(
    { machineId, subject }: InstanceKey,
    transaction: object | undefined,
    task: () => Promise<Result>,
  ): Promise<Result> => {
    const scope = transaction instanceof Object ? transaction : scopes;
    const lasts = scopes.get(scope) ?? new Map<string, Promise<unknown>>();
    const name = `${machineId}/${subject}`;
    const turn = lasts.get(name)?.then(task, task) ?? task();
    const release = () => lasts.get(name) === turn && lasts.delete(name);
    scopes.set(scope, lasts.set(name, turn));
    turn.then(release, release);
    return turn;
  };
}
