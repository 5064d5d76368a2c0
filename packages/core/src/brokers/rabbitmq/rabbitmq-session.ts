import type { Channel, ChannelModel, Message, Options } from "amqplib";
import { loadExtra } from "../../kernel/load-extra.ts";
import { withinTime } from "../../kernel/within-time.ts";
import { BrokerNotReadyError, BrokerRefusedError, BrokerUnavailableError } from "../errors.ts";
import { blame, NAME } from "./rabbitmq-errors.ts";

const HEARTBEAT_S = 10;

/** A connection and its confirm channel. Every call has a time limit. */
export interface RabbitSession {
  /** @returns false if there is no such queue */
  publish(
    queue: string,
    body: Buffer,
    properties: Options.Publish & { readonly correlationId: string },
  ): Promise<boolean>;
  openChannel(): Promise<Channel>;
  close(): Promise<void>;
}

/** Connect to RabbitMQ; `onLost` is called when the connection or its confirm channel closes. */
export async function openSession(
  {
    url,
    socket = {},
    timeoutMs,
  }: { readonly url: string; readonly socket?: object; readonly timeoutMs: number },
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
  return startSession(model, { timeoutMs, onLost, destroy: () => destroy.abort() });
}

interface SessionParts {
  readonly timeoutMs: number;
  readonly onLost: (session: RabbitSession) => void;
  /** Destroy the socket: a blocked or silent server never answers a close. */
  readonly destroy: () => void;
}

/** Make a session of an open connection, or close the connection if that fails. */
export async function startSession(
  model: ChannelModel,
  { timeoutMs, onLost, destroy }: SessionParts,
): Promise<RabbitSession> {
  model.on("error", () => undefined); // calls in flight reject; an unhandled event would end the process
  const close = () => withinTime({ timeoutMs }, () => model.close()).catch(destroy);
  const channel = await withinTime({ timeoutMs }, () => model.createConfirmChannel()).catch(
    async (error: unknown) => {
      await close();
      throw error;
    },
  );
  const returned = new Set<string>();
  let alarm: BrokerNotReadyError | undefined;
  let channelError: Error | undefined;
  model.on("blocked", (reason: string) => {
    alarm = new BrokerNotReadyError(NAME, `publishing is blocked: ${reason}`);
  });
  model.on("unblocked", () => {
    alarm = undefined;
  });
  channel.on("return", ({ properties }: Message) => returned.add(String(properties.correlationId)));
  channel.on("error", (error: Error) => {
    channelError = error;
  });

  const confirmed: RabbitSession["publish"] = (queue, body, properties) =>
    new Promise((resolve, reject) => {
      channel.publish("", queue, body, { ...properties, mandatory: true }, (error: unknown) => {
        // An unroutable message is returned first, then confirmed.
        if (returned.delete(properties.correlationId)) resolve(false);
        else if (error) reject(whyUnconfirmed(error, channelError, body.byteLength));
        else resolve(true);
      });
    });

  const session: RabbitSession = {
    // During an alarm the connection is kept and nothing is sent: every retry would arrive later as a duplicate.
    async publish(...message) {
      if (alarm !== undefined) throw alarm;
      return withinTime({ timeoutMs }, () => confirmed(...message)).catch((error: unknown) => {
        throw alarm ?? error;
      });
    },
    openChannel: () => withinTime({ timeoutMs }, () => model.createChannel()),
    close,
  };
  for (const emitter of [model, channel]) emitter.on("close", () => onLost(session));
  return session;
}

/** An oversized message closes the channel and fails all publishes on it; only those over the limit are at fault. */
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
    : blame(channelError);
}
