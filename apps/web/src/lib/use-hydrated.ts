"use client";

import { useSyncExternalStore } from "react";

const never = () => () => {};
const yes = () => true;
const no = () => false;

/**
 * False while server-rendered markup is not yet hydrated; true at once for client-rendered components. Before hydration
 * no handlers run: React resets text typed into a controlled field, and the browser submits forms natively.
 */
export function useHydrated(): boolean {
  return useSyncExternalStore(never, yes, no);
}
