import { InvalidConfigError } from "../../../../kernel/errors.ts";
import { type Logger, redactingLogger } from "../../../../kernel/logger.ts";
import type { OutboxWakeUps } from "../../../../outbox/outbox-storage.ts";
import type { DatabasePassword } from "../../../../ports/database-password.ts";
import { listenOn } from "../../listen-on.ts";
import type { OutboxTable } from "./outbox-table.ts";

export interface OutboxWakeUpOptions {
  /** The URL for a dedicated LISTEN connection, which must not go through a pooler in transaction mode. */
  readonly connectionString: string;
  /** The password for that connection, or a function that returns it. */
  readonly password?: DatabasePassword | undefined;
  /** Notify for these topics only; all by default. */
  readonly topics?: readonly string[];
  /**
   * Set this if the consumer has a visibility delay. The wake-up is then deferred by this time, and fires once for all
   * messages that arrived meanwhile.
   */
  readonly visibilityDelayMs?: number;
  /** Receives log lines. Default: no logging. */
  readonly logger?: Logger;
  /** The delay before a lost connection is reopened. Default: 500. */
  readonly reconnectMs?: number;
}

/**
 * Wake a relay or queue through LISTEN when a message is published.
 *
 * @throws {InvalidConfigError} if the table has no `notifyChannel`, or the delay is invalid
 */
export function outboxWakeUps(table: OutboxTable, options: OutboxWakeUpOptions): OutboxWakeUps {
  const { notifyChannel } = table;
  const { connectionString, topics, visibilityDelayMs = 0, reconnectMs } = options;
  const logger = redactingLogger(options.logger);
  if (notifyChannel === undefined) {
    throw new InvalidConfigError("notifyChannel", `of table '${table.name}' is not set`);
  }
  if (!(Number.isFinite(visibilityDelayMs) && visibilityDelayMs >= 0)) {
    throw new InvalidConfigError(
      "visibilityDelayMs",
      `must be at least 0, got ${visibilityDelayMs}`,
    );
  }
  return {
    async listen(onWake) {
      const deferred = defer(onWake, visibilityDelayMs);
      const listening = await listenOn({
        connectionString,
        password: options.password,
        channels: [`"${notifyChannel}"`],
        logger,
        reconnectMs,
        onNotification: ({ payload = "" }) => {
          if (topics?.includes(payload) ?? true) deferred.wake();
        },
        onListening: onWake, // covers notifications missed while disconnected
      });
      return {
        async close() {
          deferred.cancel();
          await listening.close();
        },
      };
    },
  };
}

/** Coalesces all wake-ups within the delay into one call. */
function defer(onWake: () => void, delayMs: number) {
  let timer: NodeJS.Timeout | undefined;
  return {
    wake() {
      if (delayMs === 0) return onWake();
      timer ??= setTimeout(() => {
        timer = undefined;
        onWake();
      }, delayMs);
      timer.unref();
    },
    cancel: () => clearTimeout(timer),
  };
}
