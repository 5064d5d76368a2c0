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
