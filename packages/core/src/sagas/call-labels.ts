// Display text for the generated names of calls. It needs no chart, so the HTTP client can load it. Browser-safe.

import { serviceOfGroup, stepOfCompensation } from "./saga-names.ts";

/** `undo pay` for the id or service of a compensation. A name that the builder did not generate is returned unchanged. */
export function callLabel(name: string): string {
  return serviceOfGroup(name) === undefined ? undoLabel(name) : groupLabel(name);
}

/** `undo pay for each item` for the service of a `forEach` group. Any other service keeps its name. */
export function groupLabel(src: string): string {
  const service = serviceOfGroup(src);
  return service === undefined ? src : `${undoLabel(service)} for each item`;
}

/** `undo pay` for the id of a compensation. */
export function undoLabel(name: string): string {
  const step = stepOfCompensation(name);
  return step === undefined ? name : `undo ${step}`;
}

/**
 * A dead letter's type for display. Where the engine generated it for a call, its result or a saga's timer, this is the name
 * that the author declared: `pay`, `undo pay failed`. The type of a real event is unchanged.
 */
export function workLabel(type: string): string {
  const [, kind, call] = /^(invoke|action|done\.invoke|error\.platform)\.(.+)$/.exec(type) ?? [];
  if (call !== undefined) {
    const result = { "done.invoke": " done", "error.platform": " failed" }[kind ?? ""];
    return `${callLabel(call)}${result ?? ""}`;
  }
  return type
    .replace(/^after\.command_(.+)Timeout$/, "timeout of $1")
    .replace(/^after\.compensation_(.+)Timeout$/, "timeout of undo $1")
    .replace(/^after\.(.+)RetryDelay$/, "backoff of $1")
    .replace(/^after\.(.+)Sleep$/, "timer of $1");
}
