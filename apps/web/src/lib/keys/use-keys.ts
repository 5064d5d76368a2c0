"use client";

import { useEffect, useRef, useSyncExternalStore } from "react";
import { registeredKeys, registerKeys, subscribeKeys } from "./key-registry.ts";
import type { KeyBinding } from "./key-sequence.ts";

/**
 * Bind keys while the component is mounted. Bindings may be new objects on each render; the latest `run` is always
 * used.
 */
export function useKeys(bindings: readonly KeyBinding[]): void {
  const latest = useRef(bindings);
  latest.current = bindings;
  const shape = bindings.map(({ keys, label, group }) => [keys, label, group].join("\u0000"));
  const key = shape.join("\u0001");
  // biome-ignore lint/correctness/useExhaustiveDependencies: re-register only when the set of keys changes
  useEffect(
    () =>
      registerKeys(
        latest.current.map((binding, index) => ({
          ...binding,
          run: (event) => latest.current[index]?.run(event),
        })),
      ),
    [key],
  );
}

const none: readonly KeyBinding[] = [];

export function useRegisteredKeys(): readonly KeyBinding[] {
  return useSyncExternalStore(subscribeKeys, registeredKeys, () => none);
}
