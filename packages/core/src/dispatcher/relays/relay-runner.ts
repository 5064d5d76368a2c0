import type { Clock } from "../../kernel/clock.ts";
import { watchDestination } from "../../kernel/destination-outage.ts";
import type { Logger } from "../../kernel/logger.ts";
import { classifySendFailure } from "../../kernel/send-failure.ts";
import { createSendGate, type SendGate } from "../../kernel/send-gate.ts";
import { inSpan } from "../../kernel/tracing.ts";
import { withSignal } from "../../kernel/with-signal.ts";
import { withinTime } from "../../kernel/within-time.ts";
import { RelayUnavailableError, UnknownRelayError } from "../../planner/errors.ts";
import { relayAttemptsMax } from "../../planner/plan-relay-result.ts";
import type { EffectOutcome } from "../../planner/work/work.ts";
import type { DeliveryRecord } from "../../ports/records.ts";
import { isBrokerPublish } from "../../projects/intake.ts";
import type { RelayDefinition } from "../../projects/project.ts";
import { spanOfDelivery } from "../batches/trace-work.ts";

export const DEFAULT_RELAY_TIMEOUT_MS = 5_000;
const DEFAULT_CONCURRENCY = 64;
const ACCEPTED: EffectOutcome = { kind: "answered", output: null };

type Sent = Pick<DeliveryRecord, "topic" | "envelope" | "subject" | "attempts">;

/** What a relay needs from its engine. */
interface RelayEngine {
  readonly clock: Clock;
  /** Whether an operator has paused the relay with this name. */
  readonly isPaused: (name: string) => boolean;
}

/** A relay, with the gate of its destination. */
export interface GatedRelay extends RelayDefinition, RelayEngine {
  readonly gate: SendGate;
  /** The outcome of a delivery that waits, and is offered again shortly. */
  readonly held: EffectOutcome;
}

/** Give a relay its gate. Each worker has its own, which knows only what that worker has sent. */
export function withGate(
  relay: RelayDefinition,
  { logger, ...engine }: RelayEngine & { readonly logger: Logger },
): GatedRelay {
  const { name, publish } = relay;
  const broker = isBrokerPublish(publish) && { broker: publish.broker.name };
  const watch = watchDestination(logger, "a relay's destination", { relay: name, ...broker });
  return {
    ...relay,
    ...engine,
    gate: createSendGate(() => engine.clock.now().getTime(), watch),
    held: { kind: "failed", error: new RelayUnavailableError(name, "waiting for its destination") },
  };
}

/** Sends envelopes to relay destinations, within each relay's concurrency limit. */
export interface RelayRunner {
  /** Calls `onOutcome` exactly once for each delivery. */
  offer(deliveries: readonly DeliveryRecord[]): void;
}

/**
 * @param onOutcome - receives each delivery's outcome. A delivery whose attempts all crashed a worker fails without
 *   being sent.
 */
export function createRelayRunner(
  relays: ReadonlyMap<string, GatedRelay>,
  onOutcome: (delivery: DeliveryRecord, outcome: EffectOutcome) => void,
): RelayRunner {
  const queues = new Map<string, RelayQueue>();

  const queueOf = (sink: string): RelayQueue => {
    const queue = queues.get(sink) ?? { waiting: [], running: 0 };
    queues.set(sink, queue);
    return queue;
  };

  const pump = (queue: RelayQueue, relay: GatedRelay): void => {
    const { concurrency = DEFAULT_CONCURRENCY, gate } = relay;
    while (queue.running < concurrency) {
      const delivery = queue.waiting.shift();
      if (delivery === undefined) return;
      const { id, sink } = delivery;
      if (relay.isPaused(sink) || gate.backoffLeftMs(id) > 0 || gate.admit(id) > 0) {
        onOutcome(delivery, relay.held);
        continue;
      }
      queue.running += 1;
      void sendThroughGate(relay, delivery).then((outcome) => {
        queue.running -= 1;
        onOutcome(delivery, outcome);
        pump(queue, relay);
      });
    }
  };

  return {
    offer(deliveries) {
      const touched = new Set<string>();
      for (const delivery of deliveries) {
        const refusal = refusalOf(relays, delivery);
        if (refusal !== undefined) onOutcome(delivery, refusal);
        else {
          queueOf(delivery.sink).waiting.push(delivery);
          touched.add(delivery.sink);
        }
      }
      for (const sink of touched) {
        const relay = relays.get(sink);
        if (relay !== undefined) pump(queueOf(sink), relay);
      }
    },
  };
}

interface RelayQueue {
  readonly waiting: DeliveryRecord[];
  running: number;
}

/** A failure that does not count against the delivery becomes a `RelayUnavailableError`, which holds it. */
async function sendThroughGate(
  relay: GatedRelay,
  delivery: DeliveryRecord,
): Promise<EffectOutcome> {
  const send = relay.gate.start(delivery.id, delivery.subject);
  try {
    await publishToRelay(relay, delivery, delivery.id);
  } catch (error) {
    const counts = send.failed(classifySendFailure(error, relay.clock.now(), relay), error);
    return { kind: "failed", error: counts ? error : new RelayUnavailableError(relay.name, error) };
  }
  send.accepted();
  return ACCEPTED;
}

function refusalOf(
  relays: ReadonlyMap<string, RelayDefinition>,
  { sink, attempts }: DeliveryRecord,
): EffectOutcome | undefined {
  const relay = relays.get(sink);
  if (relay === undefined) return { kind: "failed", error: new UnknownRelayError(sink) };
  return attempts >= relayAttemptsMax(relay)
    ? {
        kind: "failed",
        error: new Error(
          "every attempt crashed the worker or blocked its event loop past the lease",
        ),
      }
    : undefined;
}

/** Make one attempt to send an envelope to the relay's destination, regardless of its gate. */
export async function offerToRelay(relay: RelayDefinition, delivery: Sent): Promise<EffectOutcome> {
  try {
    await publishToRelay(relay, delivery);
    return ACCEPTED;
  } catch (error) {
    const isOutage = classifySendFailure(error, new Date(), relay).kind === "outage";
    return {
      kind: "failed",
      error: isOutage ? new RelayUnavailableError(relay.name, error) : error,
    };
  }
}

async function publishToRelay(
  relay: RelayDefinition,
  delivery: Sent,
  deliveryId?: string,
): Promise<void> {
  const { timeoutMs = DEFAULT_RELAY_TIMEOUT_MS } = relay;
  const { topic, envelope, subject, attempts } = delivery;
  await inSpan(
    () => spanOfDelivery("relay", relay.name, delivery),
    () =>
      withinTime({ timeoutMs }, (call) =>
        relay.publish(
          withSignal(call, { topic, envelope, subject, deliveryId, attempt: attempts + 1 }),
        ),
      ),
  );
}
