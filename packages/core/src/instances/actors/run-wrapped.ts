import type { AnyActorLogic } from "xstate";
import type { FlatEvent, RunningCallback } from "./call-host.ts";

/** The arguments passed to a promise or callback. */
export interface LogicArguments {
  readonly input: unknown;
  readonly emit: (event: FlatEvent) => void;
  readonly self: { readonly id: string; readonly sessionId: string };
  readonly system: object;
}

/** Logic that has been started. */
export interface StartedLogic extends RunningCallback {
  /** Whether the wrapper's `start` has called XState's own `start`, which calls the user's function. */
  readonly hasDelegated: boolean;
}

/** Called once, when the logic finishes. */
export interface LogicEnd {
  resolve(output: unknown): void;
  reject(error: unknown): void;
}

interface Receiver {
  send(event: FlatEvent): void;
}

/**
 * Start higher-order logic, such as `{ ...fromPromise(work), start }`, through its own methods as an XState actor would. Calling
 * `work` directly would skip the wrapper.
 */
export function startWrapped(
  logic: AnyActorLogic,
  args: LogicArguments,
  end: LogicEnd,
): StartedLogic {
  let hasDelegated = false;
  const receive = (event: FlatEvent): void => {
    if (snapshot.status !== "active") return;
    snapshot = logic.transition(snapshot, event, scope as never);
    settle();
  };
  const settle = (): void => {
    if (snapshot.status === "done") end.resolve(snapshot.output);
    if (snapshot.status === "error") end.reject(snapshot.error);
  };
  // As in XState, queue the events that an actor sends to itself, and fail the actor if its transition throws.
  const send = (event: FlatEvent): void => {
    Promise.resolve(event).then(receive).catch(end.reject);
  };
  const _relay = (_source: unknown, target: Receiver, event: FlatEvent) => target.send(event);
  const system = { ...args.system, _relay };
  const self = { ...args.self, system, send, getSnapshot: () => snapshot };
  const scope = {
    self,
    emit: args.emit,
    id: self.id,
    sessionId: self.sessionId,
    logger: console.log,
    defer: queueMicrotask,
    // Reading `system` shows that the wrapper has called XState's own `start`, which always reads it.
    get system() {
      hasDelegated = true;
      return system;
    },
  };
  let snapshot = logic.getInitialSnapshot(scope as never, args.input);
  if (snapshot.status === "active") logic.start?.(snapshot, scope as never);
  settle();
  return { hasDelegated, receive, dispose: () => receive({ type: "xstate.stop" }) };
}
