/** The given states and all their ancestors, without duplicates: `a.b` gives `a` and `a.b`. */
export function withParents(states: readonly string[]): Set<string> {
  return new Set(
    states.flatMap((path) =>
      path.split(".").map((_key, at, keys) => keys.slice(0, at + 1).join(".")),
    ),
  );
}
