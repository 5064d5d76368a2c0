import { isPromise } from "./realm.ts";

/**
 * Run synchronous code that may drop a promise, as a schema library does when it meets an asynchronous rule. In Node,
 * the rejection of such a promise would end the process. Other runtimes run the code as it is.
 */
export function ignoringRejections<Result>(run: () => Result): Result {
  // Not an import, because the HTTP client also runs on edge runtimes.
  const hooks = globalThis.process?.getBuiltinModule?.("node:v8")?.promiseHooks;
  const created: Promise<unknown>[] = [];
  const stop = startHook(hooks, created);
  try {
    return run();
  } finally {
    stop?.();
    for (const promise of created) promise.catch(() => undefined);
  }
}

/** Pass on the result of a function that must be synchronous. If it is a promise, its rejection will not end the process. */
export function unawaited<Result>(result: Result): Result {
  if (isPromise(result)) result.catch(() => undefined);
  return result;
}

type Hooks = { onInit(hook: (promise: Promise<unknown>) => void): unknown };

function startHook(
  hooks: Hooks | undefined,
  created: Promise<unknown>[],
): (() => void) | undefined {
  try {
    return hooks?.onInit((promise) => void created.push(promise)) as (() => void) | undefined;
  } catch {
    return undefined; // Some runtimes have the module, but throw from its functions.
  }
}
