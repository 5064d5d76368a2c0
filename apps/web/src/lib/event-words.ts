import { formatDuration } from "./format-duration.ts";

/** The event sent by `client.cancel` and by the "Cancel and compensate" action. */
export const CANCEL_EVENT = "sagascope.cancel";
/** The event sent by `client.undo` and by the "Undo" action. */
export const UNDO_EVENT = "sagascope.undo";
/** The event recorded in an instance's history for the "Terminate" action. */
export const TERMINATE_EVENT = "operator.cancel";
/** The event recorded in an instance's history for the "Restart" action, as the first step of the new run. */
export const RESTART_EVENT = "operator.restart";

/**
 * A readable name for a chart event: `done.invoke.reserve` becomes `done.reserve`, `error.platform.charge` becomes
 * `error.charge`, `after.5000` becomes `after 5 s`, and the empty event becomes `always`. A compensation's result,
 * `done.invoke.compensate_charge`, becomes `done.undo.charge`. Other names are unchanged.
 */
export function eventWords(event: string): string {
  if (event === "") return "always";
  if (event === "sagascope.start") return "start";
  if (event === CANCEL_EVENT) return "cancel request";
  if (event === UNDO_EVENT) return "undo request";
  if (event === TERMINATE_EVENT) return "terminated";
  if (event === "operator.record") return "recorded as undone by hand";
  if (event.startsWith("done.state.")) return "done";
  if (event.startsWith("after.")) return afterWords(event);
  return event
    .replace(/^done\.invoke\./, "done.")
    .replace(/^error\.platform\./, "error.")
    .replace(/^(done|error)\.compensate_/, "$1.undo.");
}

/** The text for a named delay. Only the delay of a request that is sent again gets a description. */
export function delayWords(delay: string): string {
  return /^(command|compensation)_.+Timeout$/.test(delay) ? "reply timeout" : delay;
}

function afterWords(event: string): string {
  const delay = event.slice("after.".length);
  return `after ${/^\d+$/.test(delay) ? formatDuration(Number(delay)) : delayWords(delay)}`;
}

/** `a`, `a or b`, `a, b or c`. */
export function joinOr(words: readonly string[]): string {
  if (words.length <= 1) return words[0] ?? "";
  return `${words.slice(0, -1).join(", ")} or ${words.at(-1)}`;
}

/** An event phrased as a trigger: `on PAID`, `after 5 s`, `automatically`. */
export function triggerWords(event: string): string {
  if (event === "") return "automatically";
  return event.startsWith("after.") ? afterWords(event) : `on ${eventWords(event)}`;
}

/** `[2]` for the ref of a `forEach` item's call, which a replay follows with its command's id. Otherwise empty. */
export function itemSuffix(ref: string): string {
  return /\[\d+\](?=$|#)/.exec(ref)?.[0] ?? "";
}
