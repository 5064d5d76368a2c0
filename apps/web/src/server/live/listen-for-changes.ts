import { silentLogger } from "@sagascope/core";
import { listenOn } from "@sagascope/core/internal";
import type { Change } from "./change.ts";
import { EVERYTHING, parseChange } from "./change.ts";

/** The channel on which workers publish change notifications. */
export const CHANGE_CHANNEL = "sagascope_change";

const RETRY_MS = 500;
/** Refresh interval behind a pooler that cannot deliver notifications. */
const POLL_MS = 2_000;

export interface ChangeListening {
  /** Whether notifications are currently being received. */
  readonly isConnected: () => boolean;
  /** Close the connection and stop reconnecting. */
  readonly stop: () => Promise<void>;
}

/**
 * Listen for changes on one connection, and reconnect whenever it is lost. Notifications are not stored, so every new
 * connection, including the first, reports everything as changed.
 */
export function listenForChanges(
  connectionString: string,
  onChange: (change: Change) => void,
): ChangeListening {
  let connected = false;
  let stopped = false;
  let timer: NodeJS.Timeout | undefined;

  const connect = () =>
    listenOn({
      connectionString,
      channels: [CHANGE_CHANNEL],
      name: "sagascope-live",
      logger: silentLogger,
      reconnectMs: RETRY_MS,
      onNotification: ({ payload }) => onChange(parseChange(payload)),
      onListening() {
        connected = true;
        onChange(EVERYTHING);
      },
      onLost() {
        // Make pages refetch now, so that they detect a database outage.
        if (connected && !stopped) onChange(EVERYTHING);
        connected = false;
      },
      onUnsupported() {
        if (!stopped) timer = setInterval(() => onChange(EVERYTHING), POLL_MS);
      },
    }).catch(() => {
      if (!stopped) timer = setTimeout(retry, RETRY_MS);
    });
  const retry = (): void => {
    listening = connect();
  };

  let listening = connect();
  return {
    isConnected: () => connected && !stopped,
    async stop() {
      stopped = true;
      clearTimeout(timer);
      await (await listening)?.close();
    },
  };
}
