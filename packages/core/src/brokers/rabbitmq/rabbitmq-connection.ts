import querystring from "node:querystring";
import type { Channel } from "amqplib";
import { withinTime } from "../../kernel/within-time.ts";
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

/** Whether a string is a valid AMQP queue or exchange name. */
export function isAmqpName(name: string): boolean {
  return name !== "" && Buffer.byteLength(name) <= 255;
}
