import type { Logger } from "../../kernel/logger.ts";
import type { DatabasePassword } from "../../ports/database-password.ts";
import { canListen } from "./connections/can-listen.ts";
import { ConfiguredClient } from "./connections/configured-client.ts";

const RECONNECT_MS = 500;
/** Interval between pings. A listening connection otherwise sends nothing, and would never detect dropped packets. */
const PING_MS = 10_000;

/** Options for a dedicated LISTEN connection that reconnects automatically. */
export interface ListenOptions {
  readonly connectionString: string;
  readonly password?: DatabasePassword | undefined;
  /** The channels to listen on. They must be valid unquoted identifiers, or already quoted. */
  readonly channels: readonly string[];
  onNotification(notification: { readonly channel: string; readonly payload?: string }): void;
  /** Called after each (re)connection; earlier notifications are lost. `pid` is 0 behind a pooler. */
  onListening(pid: number): void;
  readonly logger: Logger;
  readonly reconnectMs?: number;
  /** Interval and time limit of the connection check. */
  readonly pingMs?: number;
  /** The `application_name`. */
  readonly name?: string;
  onLost?(): void;
  /** Called if the URL points to a pooler in transaction mode, where notifications never arrive. */
  onUnsupported?(): void;
}

/**
 * LISTEN on a dedicated connection.
 *
 * @returns a handle that closes it, even while it is disconnected
 * @throws the `pg` error if the first connection fails
 */
export async function listenOn(options: ListenOptions): Promise<{ close(): Promise<void> }> {
  const { connectionString, channels, onListening, logger, reconnectMs = RECONNECT_MS } = options;
  const listen = channels.map((channel) => `LISTEN ${channel};`).join(" ");
  const { password, pingMs = PING_MS, name = "sagascope wake-ups" } = options;
  let closed = false;
  let client: ConfiguredClient | undefined;
  let timer: NodeJS.Timeout | undefined;

  const scheduleReconnect = () => {
    if (closed) return;
    clearTimeout(timer);
    timer = setTimeout(() => {
      open().catch((error: unknown) => {
        logger.warn("cannot listen for notifications", { error });
        scheduleReconnect();
      });
    }, reconnectMs);
    timer.unref();
  };

  const lose = (lost: ConfiguredClient, error: unknown) => {
    if (client !== lost || closed) return; // still opening, or already replaced
    client = undefined;
    void lost.end();
    logger.warn("lost the notification connection", { error });
    options.onLost?.();
    scheduleReconnect();
  };

  const pingLater = (current: ConfiguredClient) => {
    if (client !== current || closed) return;
    timer = setTimeout(() => {
      current.query("SELECT 1").then(
        () => pingLater(current),
        (error: unknown) => lose(current, error),
      );
    }, pingMs).unref();
  };

  const open = async () => {
    const next = new ConfiguredClient({
      connectionString,
      password,
      query_timeout: pingMs,
      application_name: name,
    });
    next.on("error", (error) => lose(next, error));
    next.on("notification", options.onNotification);
    try {
      await next.connect();
      if (!(await canListen(next, connectionString, password))) {
        logger.warn(
          "cannot LISTEN through a pooler in transaction mode; polling instead. Set SAGASCOPE_DIRECT_DATABASE_URL for lower latency",
        );
        return options.onUnsupported?.();
      }
      await next.query(listen);
      if (closed) return;
      client = next;
    } finally {
      if (client !== next) await next.end();
    }
    pingLater(next);
    onListening(next.pooledName === undefined ? next.processID : 0);
  };

  await open();
  return {
    async close() {
      closed = true;
      clearTimeout(timer);
      await client?.end().catch(() => undefined);
    },
  };
}
