import type { Channel, ChannelModel, Message, Options } from "amqplib";
import { loadExtra } from "../../kernel/load-extra.ts";
import { withinTime } from "../../kernel/within-time.ts";
import { BrokerNotReadyError, BrokerRefusedError, BrokerUnavailableError } from "../errors.ts";
import { keepHeaderBytes } from "./exact-headers.ts";
import { classifyRabbitMqError, NAME } from "./rabbitmq-errors.ts";

const HEARTBEAT_S = 10;

/** How long RabbitMQ may take to close the connection of a frozen client: three heartbeats, and some slack. */
export function silenceMaxMsOf(url: string): number {
  const heartbeatS = Number(new URL(url).searchParams.get("heartbeat")) || 0;
  return (3 * Math.max(heartbeatS, HEARTBEAT_S) + 5) * 1_000;
}

/** A connection and its confirm channel. Every call has a time limit. */
export interface RabbitSession {
  /** @returns false if the message is unroutable; on the default exchange, the routing key is the queue's name */
  publish(
    routingKey: string,
    body: Buffer,
    properties: Options.Publish,
    exchange?: string,
  ): Promise<boolean>;
  openChannel(): Promise<Channel>;
  /** With `keepsHeaderBytes`, throws if the installed amqplib does not allow that. */
  requireHeaderBytes?(): void;
  close(): Promise<void>;
}

/** Connect to RabbitMQ; `onLost` is called when the connection or its confirm channel closes. */
export async function openSession(
  {
    url,
    socket = {},
    timeoutMs,
    keepsHeaderBytes = false,
  }: {
    readonly url: string;
    readonly socket?: object;
    readonly timeoutMs: number;
    readonly keepsHeaderBytes?: boolean;
  },
  onLost: (session: RabbitSession) => void,
): Promise<RabbitSession> {
  const { connect } = await loadExtra("amqplib", () => import("amqplib"));
  const withHeartbeat = new URL(url);
  if (!withHeartbeat.searchParams.has("heartbeat")) {
    withHeartbeat.searchParams.set("heartbeat", String(HEARTBEAT_S));
  }
  const destroy = new AbortController();
  const socketOptions = { timeout: timeoutMs, noDelay: true, signal: destroy.signal, ...socket };
  const model = await connect(withHeartbeat.href, socketOptions);
  const requireHeaderBytes = keepsHeaderBytes ? keepHeaderBytes(model) : undefined;
  const parts = { timeoutMs, onLost, requireHeaderBytes, destroy: () => destroy.abort() };
  return startSession(model, parts);
}

interface Unconfirmed {
  readonly exchange: string;
  readonly routingKey: string;
  readonly body: Buffer;
  isReturned: boolean;
}

interface SessionParts extends Pick<RabbitSession, "requireHeaderBytes"> {
  readonly timeoutMs: number;
  readonly onLost: (session: RabbitSession) => void;
  /** Destroys the socket. Needed because a blocked or silent server never answers a close request. */
  readonly destroy: () => void;
}

/** Make a session of an open connection, or close the connection if that fails. */
export async function startSession(
  model: ChannelModel,
  { timeoutMs, onLost, destroy, requireHeaderBytes }: SessionParts,
): Promise<RabbitSession> {
  model.on("error", () => undefined); // calls in flight reject; an unhandled event would crash the process
  const close = () => withinTime({ timeoutMs }, () => model.close()).catch(destroy);
  const channel = await withinTime({ timeoutMs }, () => model.createConfirmChannel()).catch(
    async (error: unknown) => {
      await close();
      throw error;
    },
  );
  const unconfirmed = new Set<Unconfirmed>();
  let alarm: BrokerNotReadyError | undefined;
  let channelError: Error | undefined;
  model.on("blocked", (reason: string) => {
    alarm = new BrokerNotReadyError(NAME, `publishing is blocked: ${reason}`);
  });
  model.on("unblocked", () => {
    alarm = undefined;
  });
  // A `basic.return` does not identify its publish, so all identical unconfirmed publishes count as returned.
  channel.on("return", ({ fields, content }: Message) => {
    for (const sent of unconfirmed) {
      const isSameRoute =
        sent.exchange === fields.exchange && sent.routingKey === fields.routingKey;
      sent.isReturned ||= isSameRoute && sent.body.equals(content);
    }
  });
  channel.on("error", (error: Error) => {
    channelError = error;
  });

  const confirmed: RabbitSession["publish"] = (routingKey, body, properties, exchange = "") =>
    new Promise((resolve, reject) => {
      const sent = { exchange, routingKey, body, isReturned: false };
      const options = { ...properties, mandatory: true };
      try {
        channel.publish(exchange, routingKey, body, options, (error: unknown) => {
          unconfirmed.delete(sent);
          // An unroutable message is returned first, then confirmed.
          if (sent.isReturned) resolve(false);
          else if (error) reject(whyUnconfirmed(error, channelError, body.byteLength));
          else resolve(true);
        });
        unconfirmed.add(sent);
      } catch (error) {
        const isUnencodable = error instanceof RangeError || error instanceof TypeError;
        reject(isUnencodable ? new BrokerRefusedError(NAME, error.message) : error);
      }
    });

  const session: RabbitSession = {
    // During a resource alarm, keep the connection and send nothing, because every retry would arrive later as a
    // duplicate.
    async publish(...message) {
      if (alarm !== undefined) throw alarm;
      return withinTime({ timeoutMs }, () => confirmed(...message)).catch((error: unknown) => {
        throw alarm ?? error;
      });
    },
    openChannel: () => withinTime({ timeoutMs }, () => model.createChannel()),
    requireHeaderBytes,
    close,
  };
  for (const emitter of [model, channel]) emitter.on("close", () => onLost(session));
  return session;
}

/**
 * The error for a publish that was not confirmed. An oversized message closes the channel and fails all publishes on
 * it, but only messages over the limit are at fault.
 */
function whyUnconfirmed(error: unknown, channelError: Error | undefined, bytes: number): unknown {
  if (String(error).includes("nacked"))
    return new BrokerNotReadyError(NAME, "the queue is full or unavailable");
  if (channelError === undefined)
    return new BrokerUnavailableError(NAME, "did not confirm", { cause: error });
  const bytesMax = Number(
    /larger than (?:configured )?max size (\d+)/.exec(channelError.message)?.[1],
  );
  return bytes > bytesMax
    ? new BrokerRefusedError(NAME, `message of ${bytes} bytes exceeds max_message_size ${bytesMax}`)
    : classifyRabbitMqError(channelError);
}
