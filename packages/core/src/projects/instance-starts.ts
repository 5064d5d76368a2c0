import type { Route } from "./project.ts";

/** Whether an envelope of this type on this topic may create an instance of a machine. */
export type MayStart = (machine: string, topic: string, type: string) => boolean;

/** Build a {@link MayStart} check from routes. Every route may start an instance, unless it sets `starts: false`. */
export function mayStartOf(routes: readonly Route[]): MayStart {
  const keyOf = (...names: readonly string[]): string => JSON.stringify(names);
  const never = new Set(
    routes
      .filter(({ starts }) => starts === false)
      .map(({ machine, topic, type }) => keyOf(machine, topic, type)),
  );
  return (machine, topic, type) => never.size === 0 || !never.has(keyOf(machine, topic, type));
}
