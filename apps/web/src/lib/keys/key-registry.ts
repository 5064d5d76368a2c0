import { advance, isPlainKey, type KeyBinding, keyName } from "./key-sequence.ts";

/** An incomplete key sequence expires after this long. */
const PENDING_MS = 1200;

/** The localStorage key that disables single-key shortcuts, for users of speech input. */
export const SINGLE_KEYS_STORAGE = "sagascope.single-keys";

let bindings: readonly KeyBinding[] = [];
let pending: readonly string[] = [];
let pendingSince = 0;
const listeners = new Set<() => void>();

/** Add bindings until the returned function is called. Later bindings override earlier ones with the same keys. */
export function registerKeys(added: readonly KeyBinding[]): () => void {
  if (bindings.length === 0) document.addEventListener("keydown", onKeyDown);
  change([...bindings, ...added]);
  return () => {
    change(bindings.filter((binding) => !added.includes(binding)));
    if (bindings.length === 0) document.removeEventListener("keydown", onKeyDown);
  };
}

export function registeredKeys(): readonly KeyBinding[] {
  return bindings;
}

/** Call `listener` whenever bindings are added or removed. */
export function subscribeKeys(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

function change(next: readonly KeyBinding[]) {
  bindings = next;
  for (const listener of listeners) listener();
}

function onKeyDown(event: KeyboardEvent) {
  const key = keyName(event);
  if (!key || event.defaultPrevented) return;
  if (isEnter(key) && (handlesEnter(event.target) || isTyping(event.target) || dialogIsOpen()))
    return;
  if (isPlainKey(key) && (isTyping(event.target) || singleKeysAreOff() || dialogIsOpen())) return;
  const fresh = event.timeStamp - pendingSince < PENDING_MS ? pending : [];
  const step = advance(bindings, fresh, key);
  pending = step.pending;
  pendingSince = event.timeStamp;
  if (!step.run) return;
  event.preventDefault();
  step.run.run(event);
}

/**
 * Whether the key is Enter, with or without a modifier. Enter never triggers a shortcut while a control or dialog may
 * handle it.
 */
function isEnter(key: string): boolean {
  return key === "Enter" || key.endsWith("+Enter");
}

/** Whether the target is in a link, button or summary, which handle Enter themselves. */
function handlesEnter(target: EventTarget | null): boolean {
  return target instanceof Element && target.closest("a[href], button, summary") !== null;
}

/** Whether a dialog or menu is open, which disables the page's shortcuts. */
function dialogIsOpen(): boolean {
  return document.querySelector("dialog[open], [role=menu]") !== null;
}

function isTyping(target: EventTarget | null): boolean {
  return (
    target instanceof HTMLElement &&
    (target.isContentEditable || /^(INPUT|TEXTAREA|SELECT)$/.test(target.tagName)) &&
    !(target instanceof HTMLInputElement && /^(checkbox|radio)$/.test(target.type))
  );
}

function singleKeysAreOff(): boolean {
  return localStorage.getItem(SINGLE_KEYS_STORAGE) === "off";
}
