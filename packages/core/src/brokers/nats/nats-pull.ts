import type { Msg } from "@nats-io/transport-node";
import { isError } from "../../kernel/realm.ts";
import { waitAtMost } from "../../kernel/wait.ts";
import { withinTime } from "../../kernel/within-time.ts";
import type { NatsParts } from "./nats-connection.ts";
import { apiPrefixOf } from "./nats-domain.ts";

/** One delivery of a stream's message. */
export interface Pulled {
  readonly message: Msg;
  readonly ackSubject: string;
  /** The message's position in its stream. */
  readonly sequence: number;
  /** The delivery's position among all deliveries of its durable consumer, including redeliveries. */
  readonly deliverySequence: number;
  readonly redeliveries: number;
  readonly timestampNanos: number;
}

export interface PullRequest {
  readonly stream: string;
  readonly consumer: string;
  readonly count: number;
  /** The total size of the messages; unlimited by default. */
  readonly maxBytes?: number;
  /** How long the request waits at the server. */
  readonly waitMs: number;
  /** Whether the request ends once it has some messages and the consumer has no more. */
  readonly endsEarly?: boolean;
  readonly timeoutMs: number;
}

/** The statuses that end a request normally: no messages, and expired. */
const ENDED: readonly number[] = [404, 408];
/** How long after its expiry a request is considered lost. */
const GRACE_MS = 500;

/**
 * Send one pull request. The client's `fetch` cannot be used: it never ends while the server is unreachable, waits for
 * a full batch, and allows no expiry below one second.
 *
 * @throws if the request failed before any message arrived
 */
export async function pull(nats: NatsParts, request: PullRequest): Promise<readonly Pulled[]> {
  const { connection } = nats;
  const { stream, consumer, count, maxBytes, waitMs, endsEarly, timeoutMs } = request;
  const pulled: Pulled[] = [];
  let end: (outcome: Error | "ended") => void = () => undefined;
  const ended = new Promise<Error | "ended">((resolve) => {
    end = resolve;
  });
  const reply = nats.newInbox();
  const inbox = connection.subscribe(reply, {
    callback(error, message) {
      if (error) end(error);
      else if (!message.reply) end(outcomeOf(message));
      else if (pulled.push(toPulled(message, message.reply)) === count) end("ended");
    },
  });
  try {
    const body = JSON.stringify({
      batch: count,
      max_bytes: maxBytes,
      expires: waitMs * 1_000_000,
      no_wait: endsEarly,
    });
    const requestSubject = `${apiPrefixOf(nats.domain)}.CONSUMER.MSG.NEXT.${stream}.${consumer}`;
    // The client passes a denied publish to the subscription that names its subject. Otherwise it would look like an empty pull.
    Object.assign(inbox, { requestSubject });
    connection.publish(requestSubject, body, { reply });
    const outcome = await waitAtMost(waitMs + GRACE_MS, ended);
    // The round trip detects an outage, and receives whatever a slow connection still has in transit.
    if (outcome === undefined) await withinTime({ timeoutMs }, () => connection.flush());
    else if (outcome !== "ended") throw outcome;
  } catch (error) {
    if (pulled.length === 0) throw error;
  } finally {
    inbox.unsubscribe();
  }
  return pulled;
}

/** Whether a request failed because its first message is larger than `maxBytes`. Several errors share its status. */
export function isOverMaxBytes(error: unknown): boolean {
  return isError(error) && /message size exceeds maxbytes/i.test(error.message);
}

/** Ask the server to redeliver a message. */
export function nak({ message }: Pulled, delayMs = 0): void {
  const delay = Math.round(delayMs * 1_000_000);
  message.respond(delay > 0 ? `-NAK ${JSON.stringify({ delay })}` : "-NAK");
}

export function renewLease({ message }: Pulled): void {
  message.respond("+WPI");
}

function outcomeOf({ headers }: Msg): Error | "ended" {
  const code = headers?.code ?? 0;
  if (ENDED.includes(code)) return "ended";
  return Object.assign(new Error(headers?.description || "the consumer is unavailable"), { code });
}

/** @param ackSubject - `$JS.ACK[.<domain>.<account>].<stream>.<consumer>.<deliveries>.<sequence>.<delivery>.<time>.…` */
function toPulled(message: Msg, ackSubject: string): Pulled {
  const tokens = ackSubject.split(".");
  const numbers = tokens.slice(tokens.length === 9 ? 4 : 6);
  const [deliveries, sequence, delivery, time] = numbers;
  return {
    message,
    ackSubject,
    sequence: Number(sequence),
    deliverySequence: Number(delivery),
    redeliveries: Number(deliveries) - 1,
    timestampNanos: Number(time),
  };
}
