import { silentLogger } from "@sagascope/core";
import { listenOn } from "@sagascope/core/internal";
import type { Change } from "./change.ts";
import { EVERYTHING, parseChange } from "./change.ts";

/** The channel on which workers say what moved. */
export const CHANGE_CHANNEL = "sagascope_change";

const RETRY_MS = 500;
/** Refresh interval behind a pooler that cannot deliver notifications. */
const POLL_MS = 2_000;

/** How the listening goes. */
export interface ChangeListening {
  /** Whether hints arrive at this moment. */
  readonly isConnected: () => boolean;
  /** Ends the connection and the attempts to have one. */
  readonly stop: () => Promise<void>;
}

/**
 * Hold one connection that listens for changes, and open another whenever it is lost. Since hints are not kept for
 * anybody, each new connection, the first too, reports everything as changed.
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
        // Pages reload at once, and so find out whether the database is gone.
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
