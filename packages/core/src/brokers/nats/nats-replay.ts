import type { ConsumerInfo } from "@nats-io/jetstream";
import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import type { DeadLetterQueue, Redelivery } from "../dead-letter-queue.ts";
import { BrokerDeniedError, BrokerRefusedError } from "../errors.ts";
import { textOf, withMarker } from "../raw-headers.ts";
import type { JetStreamConnection } from "./nats-connection.ts";
import { type ActivityCheck, createActivityCheck } from "./nats-consumer-activity.ts";
import { NAME } from "./nats-errors.ts";
import { type AudienceSearch, audienceWarnings, createAudienceSearch } from "./nats-receivers.ts";
import { findConsumer } from "./nats-subjects.ts";

/**
 * Headers that are removed from a replay. With them, the server would drop or reject it, hold it back in a batch or a
 * schedule, or purge the stream or a schedule. `Nats-Schedule` also matches `Nats-Scheduler`.
 */
const PUBLISH_DIRECTIVES = /^Nats-(Msg-Id$|Expected-|Rollup$|Batch-|Schedule|Stream-Source$)/i;

/** A replay has been processed once one of these consumers has acknowledged the sequence number in its stream. */
type Position = readonly {
  readonly stream: string;
  readonly consumer: string;
  readonly sequence: number;
}[];

interface Parts {
  readonly nats: JetStreamConnection;
  readonly isActive: ActivityCheck;
  readonly findAudience: AudienceSearch;
}

/** Replays by publishing to a subject. */
export function natsReplays(
  nats: JetStreamConnection,
): Pick<DeadLetterQueue, "planReplay" | "findUnprocessed"> {
  const parts = {
    nats,
    isActive: createActivityCheck(nats),
    findAudience: createAudienceSearch(nats),
  };
  return {
    planReplay: (message, subject, marker) => planReplay(parts, message, subject, marker),
    async findUnprocessed(position) {
      const targets = position as Position;
      let holder: string | undefined;
      for (const { stream, consumer, sequence } of targets) {
        const info = await findConsumer(nats, stream, consumer);
        if (info === undefined || info.delivered.stream_seq < sequence) continue;
        // A message that has used up its deliveries can hold the floor back without being pending.
        if (info.ack_floor.stream_seq >= sequence || info.num_ack_pending === 0) return undefined;
        holder ??= consumer;
      }
      if (holder !== undefined)
        return `consumer '${holder}' has not acknowledged it, or an earlier message`;
      return `it has not been delivered to consumer ${targets.map(({ consumer }) => `'${consumer}'`).join(" or ")}`;
    },
  };
}

async function planReplay(
  { nats, isActive, findAudience }: Parts,
  stored: RawMessage,
  subject: string,
  marker: string,
): Promise<Redelivery> {
  const [failed, failedIn] = [textOf(stored.properties.consumer), textOf(stored.properties.stream)];
  const audience = await findAudience(subject, failedIn);
  const { stream, receivers, hidden } = audience;
  const isFailed = ({ name, stream_name }: ConsumerInfo) =>
    name === failed && stream_name === (failedIn ?? stream);
  const found = receivers.filter(({ info }) => isFailed(info));
  const isHidden = failedIn !== undefined && hidden.includes(failedIn);
  // Other consumers do not count in place of the one that failed, unless the replay is redirected to them: a canary
  // would pass without being tried.
  const isForOthers = failed === undefined || subject !== stored.properties.subject;
  const own = found.length === 0 && isForOthers ? receivers : found;
  const isRedirected = failed !== undefined && isForOthers;
  const others = receivers.filter(({ info }) => !isFailed(info));
  // Without the name of the consumer that failed, a single receiver is taken to be that one.
  const alsoReached = isRedirected || (failed === undefined && others.length === 1) ? [] : others;
  const isRead = (await Promise.all(own.map(({ info }) => isActive(info)))).includes(true);
  const { message, hasMarker } = await fittedMessage(nats, { stored, stream, subject, marker });
  const unacknowledging = own.find(({ info }) => info.config.ack_policy === "none");
  let sequence = 0;
  const position = (): Position =>
    own.map(({ info, lastSequence }) => ({
      stream: info.stream_name,
      consumer: info.name,
      // Only the capturing stream reports a sequence number. Any other stores the message after its present ones.
      sequence: info.stream_name === stream ? sequence : lastSequence + 1,
    }));
  return {
    destination: `subject '${subject}' of stream '${stream}'`,
    ...(!isHidden && { consumers: isRead ? receivers.length : 0, position }),
    warnings: [
      ...audienceWarnings(audience),
      ...(hasMarker
        ? []
        : [
            "the message is too close to the size limit for a marker, so another failure becomes a separate dead letter",
          ]),
      ...(failed !== undefined && found.length === 0 && !isHidden
        ? [`consumer '${failed}' no longer reads this subject`]
        : []),
      ...own.flatMap(({ info }) => idleWarning(info) ?? []),
    ],
    alsoReaches: alsoReached.map(({ info }) => info.name),
    canaryWarning:
      unacknowledging &&
      `consumer '${unacknowledging.info.name}' does not acknowledge messages, so a bulk job's canary can pass while its handler hangs`,
    message,
    async send() {
      try {
        sequence = await nats.publish(subject, message.body, message.rawHeaders);
      } catch (error) {
        // The server denies each publish separately, before storing it.
        throw error instanceof BrokerDeniedError
          ? Object.assign(error, { outcomeUnknown: false })
          : error;
      }
    },
  };
}

function idleWarning({ name, paused, push_bound, num_waiting }: ConsumerInfo): string | undefined {
  if (paused) return `consumer '${name}' is paused`;
  return push_bound || num_waiting
    ? undefined
    : `consumer '${name}' is not fetching at the moment: it is either busy or stopped`;
}

/**
 * The message to publish, with the marker if that fits the size limit.
 *
 * @throws {BrokerRefusedError} if it is too large even without the marker
 */
async function fittedMessage(
  nats: JetStreamConnection,
  replay: { readonly stored: RawMessage } & Record<"stream" | "subject" | "marker", string>,
): Promise<{ readonly message: RawMessage; readonly hasMarker: boolean }> {
  const { stored, stream, subject, marker } = replay;
  const messageOf = (mark?: string) => ({
    ...withMarker(stored, mark, PUBLISH_DIRECTIVES),
    properties: { subject },
  });
  const limit = await sizeLimitOf(nats, stream);
  const hasMarker = sizeOf(messageOf(marker)) <= limit;
  const message = messageOf(hasMarker ? marker : undefined);
  if (sizeOf(message) > limit)
    throw new BrokerRefusedError(
      NAME,
      `the message has ${sizeOf(message)} bytes with its headers, and stream '${stream}' accepts ${limit}`,
    );
  return { message, hasMarker };
}

/** The lower of the server's and the stream's limit on a message, as far as the account may read them. */
async function sizeLimitOf(nats: JetStreamConnection, stream: string): Promise<number> {
  const server = await nats.use(async ({ connection }) => connection.info?.max_payload);
  const info = await nats.streamInfo(stream).catch((error: unknown) => {
    if (!(error instanceof BrokerDeniedError)) throw error;
  });
  return Math.min(
    ...[server, info?.config.max_msg_size].map((max = 0) => (max > 0 ? max : Infinity)),
  );
}

/** The size that those limits apply to, which includes the headers as the client writes them. */
function sizeOf({ body, rawHeaders }: RawMessage): number {
  const lines = rawHeaders.map(([name, value]) => `${name}: ${String(value).trim()}\r\n`);
  const head = lines.length === 0 ? "" : `NATS/1.0\r\n${lines.join("")}\r\n`;
  return Buffer.byteLength(head) + body.byteLength;
}
