"use client";

import type { TRPCClient } from "@trpc/client";
import {
  createContext,
  type ReactNode,
  useContext,
  useEffect,
  useRef,
  useState,
  useSyncExternalStore,
} from "react";
import type { LiveFilter } from "@/server/live/live-filter.ts";
import type { AppRouter } from "@/server/trpc/router.ts";
import { createLiveConnection, type LiveConnection } from "./live-connection.ts";
import type { LiveState } from "./live-store.ts";
import { watchStreamAccess } from "./share-streams.ts";

const NO_PENDING_CHANGES: readonly string[] = [];
const LiveContext = createContext<LiveConnection | undefined>(undefined);

interface LiveProviderProps {
  readonly client: TRPCClient<AppRouter>;
  readonly children: ReactNode;
}

export function LiveProvider({ client, children }: LiveProviderProps) {
  const [connection] = useState(() => createLiveConnection(client));
  useEffect(() => {
    const stopWatching = watchStreamAccess(connection.setAccess);
    return () => {
      stopWatching();
      connection.close();
    };
  }, [connection]);
  return <LiveContext value={connection}>{children}</LiveContext>;
}

/** The state of live updates, with functions to pause and resume them. */
export function useLiveState(): {
  readonly state: LiveState;
  /** Labels for the changes buffered since the pause. */
  readonly waiting: readonly string[];
  readonly pause: () => void;
  readonly resume: () => void;
} {
  const connection = useLiveConnection();
  const state = useSyncExternalStore(
    connection.onState,
    connection.state,
    () => "connecting" as const,
  );
  const waiting = useSyncExternalStore(
    connection.onState,
    connection.waiting,
    () => NO_PENDING_CHANGES,
  );
  return { state, waiting, pause: connection.pause, resume: connection.resume };
}

/**
 * Call `onChange` when data matching the filter may have changed. Bursts are already coalesced. For queries, use
 * `useLiveQuery`.
 */
export function useLive(filter: LiveFilter, onChange: () => void): void {
  const connection = useLiveConnection();
  const latest = useRef(onChange);
  useEffect(() => {
    latest.current = onChange;
  });
  const key = JSON.stringify(filter);
  useEffect(
    () => connection.watch({ filter: JSON.parse(key), onChange: () => latest.current() }),
    [connection, key],
  );
}

function useLiveConnection(): LiveConnection {
  const connection = useContext(LiveContext);
  if (!connection) throw new Error("useLive needs a LiveProvider above it");
  return connection;
}
