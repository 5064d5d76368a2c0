/** Built-ins of XState that the pure step can resolve. */
const PURE_BUILTINS = new Set(
  ["assign", "raise", "enqueueActions", "cancel", "spawnChild", "stopChild"].map(
    (name) => `xstate.${name}`,
  ),
);

const OLDER_TYPES = new Map([
  ["xsnapshot.sendTo", "xstate.sendTo"],
  ["snapshot.spawnChild", "xstate.spawnChild"],
]);

interface BuiltinAction {
  readonly type: string;
  readonly assignment?: unknown;
  readonly collect?: unknown;
  readonly delay?: unknown;
  readonly id?: unknown;
}

/** Whether an action was created by XState (`assign(…)` and so on) rather than written as a plain function. */
export function isBuiltinAction(action: unknown): action is BuiltinAction {
  return typeof action === "function" && "resolve" in action;
}

/**
 * The current name of a built-in action's type. XState 5.18 and earlier use `xsnapshot.sendTo` and
 * `snapshot.spawnChild`.
 */
export function builtinTypeOf({ type }: { readonly type: string }): string {
  return OLDER_TYPES.get(type) ?? type;
}

/** The reason why an entry of `logic.actions` is unusable, or undefined if it is valid. */
export function problemOfAction(action: unknown): string | undefined {
  if (typeof action !== "function") return `must be a function, got ${typeof action}`;
  if (!isBuiltinAction(action)) return undefined;
  if (!PURE_BUILTINS.has(action.type)) {
    return `${action.type.slice("xstate.".length)}() is not supported in a durable chart; publish an envelope or use a service`;
  }
  if ([action.assignment, action.collect].some(isAsyncFunction)) {
    return "must be synchronous, got an async function";
  }
  if (action.type === "xstate.raise" && action.delay !== undefined && action.id === undefined) {
    return "a delayed raise() needs an id, so that its timer can be found again";
  }
  return undefined;
}

/**
 * Whether a value is an async function. Such functions are rejected: an async guard's promise would be treated as
 * `true`, and an async assigner's as an empty update.
 */
export function isAsyncFunction(value: unknown): boolean {
  return typeof value === "function" && value.constructor.name === "AsyncFunction";
}
