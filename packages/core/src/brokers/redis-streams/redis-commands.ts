import { isError } from "../../kernel/realm.ts";
import { withinTime } from "../../kernel/within-time.ts";
import {
  BrokerDeniedError,
  BrokerNotReadyError,
  BrokerRefusedError,
  BrokerUnavailableError,
} from "../errors.ts";
import { createReconnecting } from "../reconnecting.ts";
import { borrowRedis, connectRedis, type RedisClient } from "./redis-connection.ts";
import type { SendRedis } from "./redis-shard.ts";

/** The broker's name in errors and logs. */
export const NAME = "redis-streams";

/** Replies that mean the server is temporarily unavailable. */
const TRANSIENT =
  /^(LOADING|READONLY|MASTERDOWN|CLUSTERDOWN|TRYAGAIN|BUSY |OOM|MISCONF|NOREPLICAS)/;
/** Replies for a missing or wrong password, or no permission for the command, key or channel. */
const DENIED = /^(NOAUTH|WRONGPASS|NOPERM)/;
/** Matches the only error replies that are caused by the message itself. */
const TOO_LARGE = /invalid bulk length|exceeds maximum allowed size|too large to be stored/;
const REDIRECTED = /^(MOVED|ASK) /;
/** Advice for a user who connected to a cluster by URL. */
export const CLUSTER_HELP =
  "the server is part of a Redis Cluster; pass a cluster client of redis or ioredis as `client`";

/**
 * Sends commands over a connection that opens on first use and again after it is lost. Commands throw the common broker
 * errors.
 */
export function redisCommands({
  url,
  client,
  timeoutMs,
}: {
  readonly url: string;
  readonly client?: RedisClient;
  readonly timeoutMs: number;
}): { readonly send: SendRedis; close(): Promise<void> } {
  const connection = createReconnecting({
    broker: NAME,
    open: async () =>
      client === undefined ? connectRedis(url, undefined, timeoutMs) : borrowRedis(client),
    close: (opened) => opened.close(),
    // Treat READONLY as a broken connection, because after a failover only a new connection reaches the new primary.
    isAnswer: (error) => isReply(error) && !String(error).includes("READONLY"),
    isDenied,
  });
  const send: SendRedis = async (command) => {
    try {
      // Add our own timeout: the clients' timeouts cover only sending, so a hung server would block the call forever.
      return await connection.use((opened) =>
        withinTime({ timeoutMs }, () => opened.sendForBytes(command)),
      );
    } catch (error) {
      throw blame(error);
    }
  };
  return { send, close: connection.close };
}

/** Recognises an error reply from the server, by the class names that the two clients use. */
function isReply(error: unknown): boolean {
  return isError(error) && (error.name === "ReplyError" || isSimpleError(error));
}

function isSimpleError(error: Error): boolean {
  const names = ["SimpleError", "BlobError", "ErrorReply"];
  return names.includes(error.constructor.name) || names.includes(error.name);
}

function isDenied(error: unknown): boolean {
  return isError(error) && DENIED.test(error.message);
}

function blame(error: unknown): unknown {
  if (!isReply(error)) return error;
  const { message } = error as Error;
  if (isDenied(error)) return new BrokerDeniedError(NAME, message, { cause: error });
  if (TOO_LARGE.test(message)) return new BrokerRefusedError(NAME, message, { cause: error });
  if (REDIRECTED.test(message))
    return new BrokerNotReadyError(NAME, `${message}: ${CLUSTER_HELP}`, { cause: error });
  return TRANSIENT.test(message)
    ? new BrokerUnavailableError(NAME, message, { cause: error })
    : new BrokerNotReadyError(NAME, message, { cause: error });
}
