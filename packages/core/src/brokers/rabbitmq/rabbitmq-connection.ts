import querystring from "node:querystring";
import type { Channel } from "amqplib";
import { withinTime } from "../../kernel/within-time.ts";
import { isMisread } from "../broker-server.ts";
import { BrokerAddressMissingError, BrokerDeniedError } from "../errors.ts";
import { createReconnecting } from "../reconnecting.ts";
import { classifyRabbitMqError, codeOf, isRefusal, NAME } from "./rabbitmq-errors.ts";
import { openSession, type RabbitSession } from "./rabbitmq-session.ts";

const NOT_FOUND = 404;

/** A connection that opens on first use and again after it is lost. Methods throw the common broker errors. */
export interface RabbitConnection {
  use<Result>(act: (session: RabbitSession) => Promise<Result>): Promise<Result>;
  /**
   * Make calls on a channel of their own, because the server closes a channel whose call fails.
   *
   * @param what - names the queue or exchange in a `BrokerAddressMissingError`
   */
  ask<Result>(what: string, call: (channel: Channel) => Promise<Result>): Promise<Result>;
  close(): Promise<void>;
}

export function rabbitConnection(options: Parameters<typeof openSession>[0]): RabbitConnection {
  const sessions = createReconnecting<RabbitSession>({
    broker: NAME,
    open: () => openSession(options, (session) => sessions.drop(session)),
    close: (session) => session.close(),
    isAnswer: isRefusal,
    isDenied: (error) => classifyRabbitMqError(error) instanceof BrokerDeniedError,
  });
  const use: RabbitConnection["use"] = (act) =>
    sessions.use(act).catch((error: unknown) => {
      throw classifyRabbitMqError(error);
    });
  return {
    use,
    ask: (what, call) =>
      use(({ openChannel }) =>
        withinTime({ timeoutMs: options.timeoutMs }, async () => {
          const channel = await openChannel();
          channel.on("error", () => undefined); // ignored, because the failing call also rejects
          const result = await call(channel).catch((error: unknown) => {
            throw codeOf(error) === NOT_FOUND ? new BrokerAddressMissingError(NAME, what) : error;
          });
          await channel.close();
          return result;
        }),
      ),
    close: sessions.close,
  };
}

/** The virtual host that a URL names. */
export function vhostOf(url: string): string {
  return querystring.unescape(new URL(url).pathname.slice(1)) || "/";
}

/**
 * The virtual host for a document, or the placeholder `{vhost}` if the URL's path may be part of a password that is not escaped.
 * `ada:12/34@rabbit` and `ada:p@ss/word@rabbit` both parse as a host and a path.
 */
export function publishedVhostOf(url: string): string {
  const parsed = new URL(url);
  const { password, hostname, port } = parsed;
  const hasNoPassword = !/:.*@/s.test(url.slice(url.indexOf("//")));
  const isHost = port !== "" || hostname === "localhost" || /[.:]/.test(hostname);
  const isClear = !isMisread(parsed) || hasNoPassword || (password !== "" && isHost);
  return isClear ? vhostOf(url) : "{vhost}";
}

/** Whether a string is a valid AMQP queue or exchange name. */
export function isAmqpName(name: string): boolean {
  return name !== "" && Buffer.byteLength(name) <= 255;
}
