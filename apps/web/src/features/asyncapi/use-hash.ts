import { useSyncExternalStore } from "react";

function subscribe(listener: () => void): () => void {
  window.addEventListener("hashchange", listener);
  return () => window.removeEventListener("hashchange", listener);
}

/** The decoded URL hash. Empty during server rendering. */
export function useHash(): string {
  return useSyncExternalStore(
    subscribe,
    () => safeDecode(window.location.hash.slice(1)),
    () => "",
  );
}

export function hashLink(name: string): string {
  return `#${encodeURIComponent(name)}`;
}

function safeDecode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
