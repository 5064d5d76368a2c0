"use client";

import { useSyncExternalStore } from "react";

interface Ticker {
  readonly subscribe: (listener: () => void) => () => void;
  readonly now: () => Date;
}

/** Create a timer that all subscribers of one interval share, so that they update in the same frame. */
function createTicker(everyMs: number): Ticker {
  const listeners = new Set<() => void>();
  let current = new Date();
  let timer: ReturnType<typeof setInterval> | undefined;
  const tick = () => {
    current = new Date();
    for (const listener of listeners) listener();
  };
  return {
    now: () => current,
    subscribe: (listener) => {
      listeners.add(listener);
      if (timer === undefined) {
        current = new Date();
        timer = setInterval(tick, everyMs);
      }
      return () => {
        listeners.delete(listener);
        if (listeners.size > 0) return;
        clearInterval(timer);
        timer = undefined;
      };
    },
  };
}

const SECONDS = createTicker(1000);
const TENTHS = createTicker(100);
const never = () => () => {};
const absent = () => undefined;

/**
 * The current time, updated once per second, or ten times per second for countdowns under 30 s. `undefined` on the
 * server and while hydrating, because the server's and the browser's clocks would differ.
 */
export function useNow(pace: "seconds" | "tenths" | "still" = "seconds"): Date | undefined {
  const ticker = pace === "tenths" ? TENTHS : SECONDS;
  return useSyncExternalStore(pace === "still" ? never : ticker.subscribe, ticker.now, absent);
}

export { useTimeZone } from "./time-zone.ts";
