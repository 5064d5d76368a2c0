import { formatDuration } from "./format-duration.ts";

/** The event of `client.cancel` and of "Cancel and compensate". */
export const CANCEL_EVENT = "sagascope.cancel";
/** The event that history records for "Terminate". */
export const TERMINATE_EVENT = "operator.cancel";
/** The event that history records for "Restart", as the first step of the new run. */
export const RESTART_EVENT = "operator.restart";

/**
 * A chart's event as people say it: `done.invoke.reserve` as `done.reserve`, `error.platform.charge` as `error.charge`,
 * `after.5000` as `after 5 s`, the empty one as `always`. The answer of a call that undoes, `done.invoke.compensate_charge`,
 * says so: `done.undo.charge`. Other names stay what they are.
 */
export function eventWords(event: string): string {
  if (event === "") return "always";
  if (event === "sagascope.start") return "start";
  if (event === CANCEL_EVENT) return "cancel request";
  if (event === TERMINATE_EVENT) return "terminated";
  if (event.startsWith("done.state.")) return "done";
  if (event.startsWith("after.")) return afterWords(event);
  return event
    .replace(/^done\.invoke\./, "done.")
    .replace(/^error\.platform\./, "error.")
    .replace(/^(done|error)\.compensate_/, "$1.undo.");
}

function afterWords(event: string): string {
  const delay = event.slice("after.".length);
  return `after ${/^\d+$/.test(delay) ? formatDuration(Number(delay)) : delay}`;
}

const SAGA_GUARDS: ReadonlyMap<string, string> = new Map([
  ["sagaWasSkipped", "the step was skipped"],
  ["sagaAnyFailed", "a parallel step has failed"],
  ["sagaHasResult", "the step has a result"],
  ["sagaHasNoWakeTime", "there is no time to wait for"],
]);

/** A guard after "if". Those that the saga builder generates are described; others keep their name. */
export function guardWords(guard: string): string {
  return SAGA_GUARDS.get(guard) ?? guard;
}

/** The name of a service. The one call that stands for all items of a `forEach` is stored as `forEach_pay`. */
export function serviceWords(src: string): string {
  return src.replace(/^forEach_(.+)$/, "$1 for each item");
}

/** Several things in one sentence: `a`, `a or b`, `a, b or c`. */
export function joinOr(words: readonly string[]): string {
  if (words.length <= 1) return words[0] ?? "";
  return `${words.slice(0, -1).join(", ")} or ${words.at(-1)}`;
}

/** An event as the trigger of something: `on PAID`, `after 5 s`, `automatically`. */
export function triggerWords(event: string): string {
  if (event === "") return "automatically";
  return event.startsWith("after.") ? afterWords(event) : `on ${eventWords(event)}`;
}
