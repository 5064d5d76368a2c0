/**
 * A keyboard shortcut. `keys` is a key or a sequence: `"g o"`, `"t"`, `"?"`, `"Mod+k"` (⌘ on a Mac, Ctrl elsewhere).
 */
export interface KeyBinding {
  readonly keys: string;
  readonly label: string;
  /** The heading under which the binding appears in the list of shortcuts. */
  readonly group: string;
  readonly run: (event: KeyboardEvent) => void;
}

export interface KeyStep {
  readonly run?: KeyBinding;
  /** The keys pressed so far in an incomplete sequence. */
  readonly pending: readonly string[];
}

const MODIFIERS = new Set(["Shift", "Meta", "Control", "Alt"]);

/** A pressed key's name in binding syntax, or `undefined` for a lone modifier. */
export function keyName(event: Pick<KeyboardEvent, "key" | "metaKey" | "ctrlKey" | "altKey">) {
  if (MODIFIERS.has(event.key)) return undefined;
  const key = event.key.length === 1 ? event.key.toLowerCase() : event.key;
  if (event.metaKey || event.ctrlKey) return `Mod+${key}`;
  return event.altKey ? `Alt+${key}` : key;
}

/** Whether a key has no modifier. Such shortcuts must be ignored while the user types. */
export function isPlainKey(name: string): boolean {
  return !name.includes("+") || name === "+";
}

/**
 * Append a key to the pending sequence. Returns the binding to run, a longer pending sequence, or neither. Later
 * bindings take precedence.
 */
export function advance(
  bindings: readonly KeyBinding[],
  pending: readonly string[],
  key: string,
): KeyStep {
  const pressed = [...pending, key].join(" ");
  const run = bindings.findLast((binding) => binding.keys === pressed);
  if (run) return { run, pending: [] };
  if (bindings.some((binding) => binding.keys.startsWith(`${pressed} `))) {
    return { pending: pressed.split(" ") };
  }
  return pending.length > 0 ? advance(bindings, [], key) : { pending: [] };
}
