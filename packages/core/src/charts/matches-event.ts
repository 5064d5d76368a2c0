/**
 * Whether an event matches a transition's event descriptor, as in XState v5: `*` matches everything, and `order.*`
 * matches `order` and any name under it.
 */
export function matchesEvent(event: string, key: string): boolean {
  if (key === "*" || key === event) return true;
  return key.endsWith(".*") && `${event}.`.startsWith(key.slice(0, -1));
}
