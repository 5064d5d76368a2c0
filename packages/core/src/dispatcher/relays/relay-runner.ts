import type { BusyWatch } from "../../kernel/busy-watch.ts";
import {
  type DestinationWatch,
  isDestinationOutage,
  watchDestination,
} from "../../kernel/destination-outage.ts";
import { type Logger, silentLogger } from "../../kernel/logger.ts";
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

/** A relay, with what its engine has seen of the destination. */
export interface WatchedRelay extends RelayDefinition {
  readonly busyWatch: BusyWatch;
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
  relays: ReadonlyMap<string, WatchedRelay>,
  onOutcome: (delivery: DeliveryRecord, outcome: EffectOutcome) => void,
  logger: Logger = silentLogger,
): RelayRunner {
  const queues = new Map<string, RelayQueue>();

  const queueOf = (sink: string): RelayQueue => {
    const known = queues.get(sink);
    if (known !== undefined) return known;
    const publish = relays.get(sink)?.publish;
    const broker =
      publish !== undefined && isBrokerPublish(publish) ? { broker: publish.broker.name } : {};
    const watch = watchDestination(logger, "a relay's destination", { relay: sink, ...broker });
    const queue = { waiting: [], running: 0, outage: undefined, watch };
    queues.set(sink, queue);
    return queue;
  };

  const pump = (queue: RelayQueue, relay: WatchedRelay): void => {
    const { concurrency = DEFAULT_CONCURRENCY } = relay;
    while (queue.running < concurrency) {
      const delivery = queue.waiting.shift();
      if (delivery === undefined) return;
      queue.running += 1;
      const isProbe = queue.watch.isDown();
      void offerToRelay(relay, delivery, delivery.id).then((offered) => {
        queue.running -= 1;
        const outcome = attributeOutcome(relay, delivery, offered);
        // Ignore the outcome of a call that began during an outage that has since ended, so that its failure does not
        // start a new outage.
        if (!isProbe || queue.watch.isDown()) noteOutcome(queue, outcome);
        onOutcome(delivery, outcome);
        pump(queue, relay);
      });
    }
    // During an outage, fail the queued deliveries immediately. Otherwise they would wait behind calls that time out,
    // and occupy the worker for minutes.
    const { outage } = queue;
    if (outage !== undefined)
      for (const delivery of queue.waiting.splice(0)) onOutcome(delivery, outage);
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
  /** The latest outcome, if it was an outage. */
  outage: EffectOutcome | undefined;
  readonly watch: DestinationWatch;
}

/** Turn an outage that only this delivery meets into its own failure. */
function attributeOutcome(
  { busyWatch }: WatchedRelay,
  { id }: DeliveryRecord,
  outcome: EffectOutcome,
): EffectOutcome {
  if (outcome.kind === "answered") busyWatch.accepted(id);
  else if (outcome.error instanceof RelayUnavailableError) {
    const { cause } = outcome.error;
    if (busyWatch.isSingledOut(id, cause)) return { kind: "failed", error: cause };
  }
  return outcome;
}

function noteOutcome(queue: RelayQueue, outcome: EffectOutcome): void {
  if (outcome.kind === "failed" && outcome.error instanceof RelayUnavailableError) {
    queue.outage = outcome;
    queue.watch.failed(outcome.error.cause);
  } else {
    queue.outage = undefined;
    if (outcome.kind === "answered") queue.watch.worked();
  }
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

/** Make one attempt to send an envelope to the relay's destination, within its timeout. */
export async function offerToRelay(
  relay: RelayDefinition,
  delivery: Pick<DeliveryRecord, "topic" | "envelope" | "subject" | "attempts">,
  deliveryId?: string,
): Promise<EffectOutcome> {
  const { timeoutMs = DEFAULT_RELAY_TIMEOUT_MS } = relay;
  try {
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
    return { kind: "answered", output: null };
  } catch (error) {
    const isOutage = isDestinationOutage(error, relay);
    return {
      kind: "failed",
      error: isOutage ? new RelayUnavailableError(relay.name, error) : error,
    };
  }
}
