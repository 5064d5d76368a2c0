const pure = new WeakSet<object>();

/**
 * Mark one of the engine's own functions as never mutating its arguments, so that it can be passed shared values. User
 * logic receives copies.
 */
export function markPureLogic<T extends (...args: never[]) => unknown>(logic: T): T {
  pure.add(logic);
  return logic;
}

export function isMarkedPureLogic(logic: unknown): boolean {
  return typeof logic === "function" && pure.has(logic);
}
