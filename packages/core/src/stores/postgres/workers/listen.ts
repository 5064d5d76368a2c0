import type { Logger } from "../../../kernel/logger.ts";
import type { DatabasePassword } from "../../../ports/database-password.ts";
import type { WakeReason, WakeUps } from "../../../ports/engine-stores.ts";
import { listenOn } from "../listen-on.ts";
import {
  COMMANDS_CHANNEL,
  FEED_CHANNEL,
  HINTS_CHANNEL,
  WORK_CHANNEL,
  WORKERS_CHANNEL,
} from "./channels.ts";

/** The wake reason for each channel. The wake-up on connecting has no reason, because anything may have been missed. */
const WAKE_REASONS: Readonly<Record<string, WakeReason>> = {
  [WORK_CHANNEL]: "deliveries",
  [COMMANDS_CHANNEL]: "commands",
  [WORKERS_CHANNEL]: "workers",
  [HINTS_CHANNEL]: "hints",
};

/** LISTEN on a dedicated connection, so that no query delays a notification. */
export function postgresWakeUps(
  connectionString: string,
  project: string,
  logger: Logger,
  password?: DatabasePassword,
): WakeUps {
  return {
    listen: (onWake, onSession) =>
      listenOn({
        connectionString,
        password,
        logger,
        channels: [...Object.keys(WAKE_REASONS), FEED_CHANNEL],
        onNotification({ channel, payload = "" }) {
          if (channel === FEED_CHANNEL) return onWake({ topic: payload });
          if (payload !== project && payload !== "") return;
          onWake(WAKE_REASONS[channel]);
        },
        onListening(pid) {
          onSession(pid);
          onWake(); // covers notifications missed while disconnected
        },
      }),
  };
}
