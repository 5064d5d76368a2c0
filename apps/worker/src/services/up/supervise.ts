import { once } from "node:events";
import {
  type GivenUp,
  keepRunning,
  type RunningPart,
  type SupervisedPart,
} from "./keep-running.ts";

/** The handle through which the `build` callback of `supervise` starts the local stack's parts. */
export interface LocalStack {
  /** Aborted when the stack must stop, either on request or because a part will not be restarted. */
  readonly signal: AbortSignal;
  /**
   * Start the next part. Parts are stopped in reverse order. Once the whole stack is up, the `start` callback is called
   * again whenever the part exits unexpectedly.
   */
  start<Part extends RunningPart>(
    name: string,
    start: (signal: AbortSignal) => Promise<Part>,
  ): Promise<Part>;
}

/** Why the stack stopped. */
export type Outcome =
  | { readonly kind: "stopped" }
  | ({ readonly kind: "crashed"; readonly part: string } & GivenUp);

/**
 * Start a stack part by part, run it until `stop` is aborted or a part keeps crashing, then stop all parts in reverse
 * order. No part is restarted during startup, so a startup failure is reported immediately.
 *
 * @param note - called when a part exits unexpectedly, and when it has been restarted
 * @throws the error from `build`, after stopping the parts already started
 */
export async function supervise(
  build: (stack: LocalStack) => Promise<void>,
  stop: AbortSignal,
  note: (text: string) => void,
): Promise<Outcome> {
  const down = new AbortController();
  const parts: SupervisedPart[] = [];
  let isBuilt = false;
  let crash: Outcome | undefined;

  const takeDown = () => down.abort();
  const watch = async (name: string, { givenUp }: SupervisedPart) => {
    const end = await givenUp;
    if (end === undefined || down.signal.aborted) return; // the exit was requested
    crash = { kind: "crashed", part: name, ...end };
    takeDown();
  };
  const stack: LocalStack = {
    signal: down.signal,
    start: async (name, start) => {
      down.signal.throwIfAborted();
      const first = await start(down.signal);
      const mayRestart = () => isBuilt;
      const part = keepRunning(first, { name, start, mayRestart, note, signal: down.signal });
      parts.push(part);
      void watch(name, part);
      return first;
    },
  };

  stop.addEventListener("abort", takeDown);
  if (stop.aborted) takeDown();
  try {
    await build(stack);
    isBuilt = true;
    if (!down.signal.aborted) await once(down.signal, "abort");
  } catch (error) {
    if (!down.signal.aborted) throw error;
  } finally {
    takeDown();
    stop.removeEventListener("abort", takeDown);
    await stopInReverse(parts);
  }
  return crash ?? { kind: "stopped" };
}

/**
 * Stop the parts in reverse order. If one fails to stop, its error is thrown only at the end, so that the other parts
 * are not left running.
 */
async function stopInReverse(parts: readonly SupervisedPart[]): Promise<void> {
  const errors: unknown[] = [];
  for (const part of parts.toReversed()) {
    await part.stop().catch((error: unknown) => errors.push(error));
  }
  if (errors.length > 0) throw errors[0];
}
