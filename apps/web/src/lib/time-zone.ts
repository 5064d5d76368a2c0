"use client";
import { useSyncExternalStore } from "react";

const STORAGE_KEY = "sagascope.time-zone";
const listeners = new Set<() => void>();
let browserZone: string | undefined;
let isUtcChosen: boolean | undefined;

/** The browser's own IANA time zone. */
export function localZone(): string {
  browserZone ??= Intl.DateTimeFormat().resolvedOptions().timeZone;
  return browserZone;
}

function currentZone(): string {
  isUtcChosen ??= localStorage.getItem(STORAGE_KEY) === "UTC";
  return isUtcChosen ? "UTC" : localZone();
}

function refresh(): void {
  isUtcChosen = undefined;
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void): () => void {
  if (listeners.size === 0) window.addEventListener("storage", refresh);
  listeners.add(listener);
  return () => {
    listeners.delete(listener);
    if (listeners.size === 0) window.removeEventListener("storage", refresh);
  };
}

/**
 * Choose whether times are shown in UTC or in the browser's time zone. The choice applies to every tab and to later
 * visits.
 */
export function chooseUtc(isUtc: boolean): void {
  if (isUtc) localStorage.setItem(STORAGE_KEY, "UTC");
  else localStorage.removeItem(STORAGE_KEY);
  refresh();
}

/** The zone that times are shown in; UTC on the server and while hydrating. */
export function useTimeZone(): string {
  return useSyncExternalStore(subscribe, currentZone, () => "UTC");
}
