/** The default double-click time of Windows and macOS. */
const REPEAT_MS = 500;
const INPUTS = ["click", "keydown", "input"] as const;

let lastAtMs = 0;

/**
 * Drops the repetition of the click or key press that is being handled: the rest of a double click, or Enter pressed
 * again or held. A quick response may by then have enabled the button again, or have put another one in its place. Any
 * other input ends this. Outside the handling of a user's input, it does nothing.
 */
export function dropRepeatedInput(): void {
  const { event } = window;
  if (!event || !["click", "keydown", "submit"].includes(event.type)) return;
  lastAtMs = event.timeStamp;
  for (const type of INPUTS) window.addEventListener(type, onInput, true);
}

function onInput(event: Event): void {
  if (!isRepetition(event)) {
    for (const type of INPUTS) window.removeEventListener(type, onInput, true);
    return;
  }
  event.preventDefault();
  event.stopImmediatePropagation();
}

function isRepetition(event: Event): boolean {
  if (event instanceof MouseEvent) return event.detail > 1;
  if (!(event instanceof KeyboardEvent)) return false;
  const activates =
    event.key === "Enter" || (event.key === " " && event.target instanceof HTMLButtonElement);
  return activates && (event.repeat || event.timeStamp - lastAtMs < REPEAT_MS);
}
