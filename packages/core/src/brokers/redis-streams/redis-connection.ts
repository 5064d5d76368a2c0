import { MissingExtraError } from "../../kernel/errors.ts";
import { loadExtra } from "../../kernel/load-extra.ts";
import { withinTime } from "../../kernel/within-time.ts";

/** An argument of a Redis command. */
export type RedisArgument = string | Buffer;

/** A connection that sends raw commands. */
export interface RedisConnection {
  send(command: readonly RedisArgument[]): Promise<unknown>;
  /** Like `send`, but strings in the reply are returned as buffers. */
  sendForBytes(command: readonly RedisArgument[]): Promise<unknown>;
  /** Close the connection, unless it belongs to the caller's client. */
  close(): Promise<void>;
}

/** The part of a client of the package `redis` that is used; it must be connected. */
export interface NodeRedisClient {
  sendCommand(command: readonly RedisArgument[], options?: object): Promise<unknown>;
}

/** The part of a client of the package `ioredis` that is used. */
export interface IoRedisClient {
  call(command: string, args: RedisArgument[]): Promise<unknown>;
  callBuffer(command: string, args: RedisArgument[]): Promise<unknown>;
}

/** The part of a `createCluster` client of the package `redis` that is used; it must be connected. */
interface NodeRedisCluster {
  readonly masters: unknown;
  sendCommand(
    key: RedisArgument | undefined,
    isReadonly: boolean,
    command: RedisArgument[],
    options?: object,
  ): Promise<unknown>;
}

/** Position of the key that routes a command in a cluster, where it is not the first argument. */
const KEY_AT: Readonly<Record<string, number>> = { EVAL: 3, XGROUP: 2 };

/** A client of either package. */
export type RedisClient = NodeRedisClient | NodeRedisCluster | IoRedisClient;

/**
 * The default command timeout, so that a command does not wait for a connection that may never recover. A feed retries
 * the command.
 */
const COMMAND_TIMEOUT_MS = 5_000;

/** Return RESP's `$` and `+` types as buffers. The `redis` package calls them BLOB_STRING and SIMPLE_STRING. */
const AS_BYTES = { 36: Buffer, 43: Buffer };

/** Wrap a client that the caller owns and closes. */
export function borrowRedis(client: RedisClient): RedisConnection {
  return { ...sendersOf(client, COMMAND_TIMEOUT_MS), close: async () => undefined };
}

function sendersOf(
  client: RedisClient,
  timeoutMs: number,
): Pick<RedisConnection, "send" | "sendForBytes"> {
  if (!("call" in client)) {
    const send = (command: readonly RedisArgument[], options?: object) =>
      "masters" in client
        ? client.sendCommand(command[KEY_AT[String(command[0])] ?? 1], false, [...command], options)
        : client.sendCommand([...command], options);
    return {
      send: (command) => send(command),
      // Per-call options replace the client's, so the timeout must be repeated.
      sendForBytes: (command) => send(command, { typeMapping: AS_BYTES, timeout: timeoutMs }),
    };
  }
  return {
    send: ([name = "", ...args]) => client.call(String(name), args),
    sendForBytes: ([name = "", ...args]) => client.callBuffer(String(name), args),
  };
}

/** How the optional packages are loaded. */
export interface RedisPackages {
  readonly redis: () => Promise<typeof import("redis")>;
  readonly ioredis: () => Promise<typeof import("ioredis")>;
}

const PACKAGES: RedisPackages = {
  redis: () => import("redis"),
  ioredis: () => import("ioredis"),
};

/**
 * Connect with `redis`, or with `ioredis` if only that is installed.
 *
 * @throws {MissingExtraError} naming `redis` if neither is installed
 */
export async function connectRedis(
  url: string,
  packages: RedisPackages = PACKAGES,
  timeoutMs = COMMAND_TIMEOUT_MS,
): Promise<RedisConnection> {
  try {
    return await connectNodeRedis(url, await loadExtra("redis", packages.redis), timeoutMs);
  } catch (error) {
    if (!(error instanceof MissingExtraError)) throw error;
    const other = await loadExtra("ioredis", packages.ioredis).catch(() => undefined);
    if (other === undefined) throw error;
    return await connectIoRedis(url, other, timeoutMs);
  }
}

async function connectNodeRedis(
  url: string,
  { createClient }: typeof import("redis"),
  timeoutMs: number,
): Promise<RedisConnection> {
  const client = createClient({
    url,
    disableOfflineQueue: true,
    commandOptions: { timeout: timeoutMs },
    socket: { connectTimeout: timeoutMs, reconnectStrategy: false },
  });
  client.on("error", ignore);
  try {
    // Add our own timeout, because `connectTimeout` covers only the socket, not the handshake.
    await withinTime({ timeoutMs }, () => client.connect());
  } catch (error) {
    client.destroy();
    throw error;
  }
  return { ...sendersOf(client, timeoutMs), close: async () => client.destroy() };
}

async function connectIoRedis(
  url: string,
  { Redis }: typeof import("ioredis"),
  timeoutMs: number,
): Promise<RedisConnection> {
  const client = new Redis(url, {
    lazyConnect: true,
    enableOfflineQueue: false,
    commandTimeout: timeoutMs,
    connectTimeout: timeoutMs,
    retryStrategy: () => null,
  });
  client.on("error", ignore);
  try {
    await withinTime({ timeoutMs }, () => client.connect());
  } catch (error) {
    client.disconnect();
    throw error;
  }
  return { ...sendersOf(client, timeoutMs), close: async () => client.disconnect() };
}

/**
 * A no-op error listener. Without a listener, the error event would crash the process; the next command reports the
 * broken connection.
 */
function ignore(): void {}
