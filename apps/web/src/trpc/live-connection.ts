import type { TRPCClient } from "@trpc/client";
import type { LiveFilter, LiveNotification } from "@/server/live/live-filter.ts";
import type { AppRouter } from "@/server/trpc/router.ts";
import {
  changeLabels,
  concerns,
  type LiveState,
  mergeLiveNotifications,
  unionOfFilters,
  type Watcher,
} from "./live-store.ts";
import type { StreamAccess } from "./share-streams.ts";

const REFILTER_MS = 50; // debounce, so that components that mount together open one stream
const REOPEN_MS = 3_000; // delay before reopening a refused stream; the database may be back by then

const NO_PENDING_CHANGES: readonly string[] = [];

/** A page's stream of change notifications, shared by all its components. */
export interface LiveConnection {
  watch(watcher: Watcher): () => void;
  /** Keep receiving notifications, but buffer them. */
  pause(): void;
  /** Deliver the buffered notifications, and stop buffering. */
  resume(): void;
  /** Labels for the changes buffered since the pause. The same array is returned until the labels change. */
  waiting(): readonly string[];
  /** Close the stream unless access is `allowed`. */
  setAccess(access: StreamAccess): void;
  state(): LiveState;
  onState(listener: () => void): () => void;
  close(): void;
}

/**
 * Opens the stream when there is a watcher, and reopens it when the combined filter changes. Each stream resumes from
 * the last event id, so no notification is missed between streams.
 */
export function createLiveConnection(client: TRPCClient<AppRouter>): LiveConnection {
  const watchers = new Set<Watcher>();
  const stateListeners = new Set<() => void>();
  let state: LiveState = "connecting";
  let paused = false;
  let held: LiveNotification | undefined; // notifications received while paused, merged
  let waiting: readonly string[] = NO_PENDING_CHANGES;
  let lastId: string | undefined;
  let synced: readonly string[] = []; // the instances watched by the stream that delivered `lastId`
  let subscription: { filter: string; unsubscribe: () => void } | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let access: StreamAccess = "allowed";

  function notifyStateListeners(): void {
    for (const listener of stateListeners) listener();
  }

  function setState(next: LiveState): void {
    if (state === next) return;
    state = next;
    notifyStateListeners();
  }

  function hold(notification: LiveNotification): void {
    held = held ? mergeLiveNotifications(held, notification) : notification;
    const words = changeLabels(held);
    if (words.join() === waiting.join()) return;
    waiting = words;
    notifyStateListeners();
  }

  function dispatch(notification: LiveNotification): void {
    if (paused) {
      hold(notification);
      return;
    }
    for (const { filter, onChange } of [...watchers])
      if (concerns(notification, filter)) onChange();
  }

  function refilter(): void {
    clearTimeout(timer);
    timer = setTimeout(() => {
      const filter = unionOfFilters([...watchers].map((watcher) => watcher.filter));
      const key = JSON.stringify(filter);
      if (access !== "allowed" || watchers.size === 0 || subscription?.filter === key) return;
      close();
      subscription = { filter: key, unsubscribe: open(filter) };
    }, REFILTER_MS);
  }

  function open(filter: LiveFilter): () => void {
    let closed = false; // ignore late events from a replaced stream
    const unlessClosed =
      <Args extends unknown[]>(run: (...args: Args) => void) =>
      (...args: Args) => {
        if (!closed) run(...args);
      };
    const opened = client.live.changes.subscribe(
      { filter, lastEventId: lastId },
      {
        onData: unlessClosed(({ id, data }) => {
          // Force a resync if the filter has a new instance: it may have changed after the page read it but before
          // `lastId`, where this stream resumes.
          const isAnyNew = filter.instances?.some((name) => !synced.includes(name));
          synced = filter.instances ?? [];
          lastId = id;
          setState("live");
          dispatch(isAnyNew ? { ...data, resync: true } : data);
        }),
        onConnectionStateChange: unlessClosed(({ state: connection, error }) => {
          if (connection === "connecting" && error) setState("stale");
        }),
        onError: unlessClosed(reopenLater),
        onComplete: unlessClosed(reopenLater),
      },
    );
    return () => {
      closed = true;
      opened.unsubscribe();
    };
  }

  /**
   * Reopen the stream after a delay. The tRPC link does not reconnect by itself when the server ends a stream
   * deliberately.
   */
  function reopenLater(): void {
    subscription = undefined;
    setState("stale");
    clearTimeout(timer);
    timer = setTimeout(refilter, REOPEN_MS);
  }

  function close(): void {
    subscription?.unsubscribe();
    subscription = undefined;
  }

  return {
    watch(watcher) {
      watchers.add(watcher);
      refilter();
      return () => {
        watchers.delete(watcher);
        refilter();
      };
    },
    pause() {
      paused = true;
      notifyStateListeners();
    },
    resume() {
      const missed = held;
      paused = false;
      held = undefined;
      waiting = NO_PENDING_CHANGES;
      notifyStateListeners();
      if (missed) dispatch({ ...missed, again: true });
    },
    waiting: () => waiting,
    setAccess(next) {
      if (access === next) return;
      access = next;
      close();
      setState(next === "crowded" ? "stale" : "connecting");
      refilter();
    },
    state: () => (paused ? "paused" : state),
    onState(listener) {
      stateListeners.add(listener);
      return () => stateListeners.delete(listener);
    },
    close() {
      clearTimeout(timer);
      close();
    },
  };
}
