import { setMaxListeners } from "node:events";

/** An abort controller for all in-flight calls. It has no listener limit, so Node does not warn of a leak. */
export function createSharedAbortController(): AbortController {
  const controller = new AbortController();
  setMaxListeners(0, controller.signal);
  return controller;
}
