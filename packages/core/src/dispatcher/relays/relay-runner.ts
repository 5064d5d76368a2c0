import {
  type DestinationWatch,
  isDestinationOutage,
  watchDestination,
} from "../../kernel/destination-outage.ts";
import { type Logger, silentLogger } from "../../kernel/logger.ts";
import { inSpan } from "../../kernel/tracing.ts";
import { withSignal } from "../../kernel/with-signal.ts";
import { withinTime } from "../../kernel/within-time.ts";
import type { DeliveryRecord } from "../../ports/records.ts";
import { isBrokerPublish } from "../../projects/intake.ts";
import type { RelayDefinition } from "../../projects/project.ts";
import { spanOfHandover } from "../batches/trace-work.ts";
import type { EffectOutcome } from "../batches/work.ts";
import { RelayUnavailableError, UnknownRelayError } from "../errors.ts";
import { DEFAULT_ATTEMPTS_MAX } from "../failures/settle-failure.ts";

export const DEFAULT_RELAY_TIMEOUT_MS = 5_000;
const DEFAULT_CONCURRENCY = 64;

/** Offers envelopes to the far sides of relays, so many of each at a time. */
export interface RelayRunner {
  /** Each of them ends in one call of `onOutcome`. */
  offer(deliveries: readonly DeliveryRecord[]): void;
}

/**
 * @param onOutcome - told of each delivery what came of it; one whose tries all ended the worker is not offered again
 */
export function createRelayRunner(
  relays: ReadonlyMap<string, RelayDefinition>,
  onOutcome: (delivery: DeliveryRecord, outcome: EffectOutcome) => void,
  logger: Logger = silentLogger,
): RelayRunner {
  const lines = new Map<string, Line>();

  const lineOf = (sink: string): Line => {
    const known = lines.get(sink);
    if (known !== undefined) return known;
    const publish = relays.get(sink)?.publish;
    const broker =
      publish !== undefined && isBrokerPublish(publish) ? { broker: publish.broker.name } : {};
    const watch = watchDestination(logger, "a relay's destination", { relay: sink, ...broker });
    const line = { waiting: [], running: 0, outage: undefined, watch };
    lines.set(sink, line);
    return line;
  };

  const pump = (line: Line, relay: RelayDefinition): void => {
    const { concurrency = DEFAULT_CONCURRENCY } = relay;
    while (line.running < concurrency) {
      const delivery = line.waiting.shift();
      if (delivery === undefined) return;
      line.running += 1;
      const isProbe = line.watch.isDown();
      void offerToRelay(relay, delivery).then((outcome) => {
        line.running -= 1;
        // A call from an outage that has ended meanwhile does not start another.
        if (!isProbe || line.watch.isDown()) noteOutcome(line, outcome);
        onOutcome(delivery, outcome);
        pump(line, relay);
      });
    }
    // A backlog queued behind calls that time out would occupy the worker for minutes.
    const { outage } = line;
    if (outage !== undefined)
      for (const delivery of line.waiting.splice(0)) onOutcome(delivery, outage);
  };

  return {
    offer(deliveries) {
      const touched = new Set<string>();
      for (const delivery of deliveries) {
        const refusal = refusalOf(relays, delivery);
        if (refusal !== undefined) onOutcome(delivery, refusal);
        else {
          lineOf(delivery.sink).waiting.push(delivery);
          touched.add(delivery.sink);
        }
      }
      for (const sink of touched) {
        const relay = relays.get(sink);
        if (relay !== undefined) pump(lineOf(sink), relay);
      }
    },
  };
}

interface Line {
  readonly waiting: DeliveryRecord[];
  running: number;
  /** The latest outcome, if it was an outage. */
  outage: EffectOutcome | undefined;
  readonly watch: DestinationWatch;
}

function noteOutcome(line: Line, outcome: EffectOutcome): void {
  if (outcome.kind === "failed" && outcome.error instanceof RelayUnavailableError) {
    line.outage = outcome;
    line.watch.failed(outcome.error.cause);
  } else {
    line.outage = undefined;
    if (outcome.kind === "answered") line.watch.worked();
  }
}

/** Tries of one envelope before it is a dead letter. */
export function relayAttemptsMax(relay: RelayDefinition | undefined): number {
  return relay?.attemptsMax ?? DEFAULT_ATTEMPTS_MAX;
}

function refusalOf(
  relays: ReadonlyMap<string, RelayDefinition>,
  { sink, attempts }: DeliveryRecord,
): EffectOutcome | undefined {
  const relay = relays.get(sink);
  if (relay === undefined) return { kind: "failed", error: new UnknownRelayError(sink) };
  return attempts >= relayAttemptsMax(relay)
    ? { kind: "failed", error: new Error("every attempt crashed the worker") }
    : undefined;
}

/** Offer an envelope to the far side, once, within the relay's time. */
export async function offerToRelay(
  relay: RelayDefinition,
  delivery: Pick<DeliveryRecord, "topic" | "envelope" | "subject" | "attempts">,
): Promise<EffectOutcome> {
  const { timeoutMs = DEFAULT_RELAY_TIMEOUT_MS } = relay;
  try {
    const { topic, envelope, subject, attempts } = delivery;
    await inSpan(
      () => spanOfHandover("relay", relay.name, delivery),
      () =>
        withinTime({ timeoutMs }, (call) =>
          relay.publish(withSignal(call, { topic, envelope, subject, attempt: attempts + 1 })),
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
