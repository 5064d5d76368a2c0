/** The key under which a call's arguments hold the function that stores its progress. */
export const SAVE_PROGRESS = Symbol.for("sagascope.saveProgress");

/** The part of a call's arguments that {@link saveProgress} uses. */
export interface ProgressSaver {
  readonly [SAVE_PROGRESS]?: (progress: unknown) => Promise<void>;
}

/**
 * Store the progress of a long-running call, as JSON. The next attempt receives it as `progress`, and the console shows
 * it. Does nothing outside the engine, such as under plain XState. Rejects if the value cannot be stored, or if this
 * attempt is no longer current.
 *
 * @param call - the service's argument, or `durableCall(self)`
 */
export function saveProgress(
  call: { readonly idempotencyKey: string; readonly attempt: number } | undefined,
  progress: unknown,
): Promise<void> {
  return (call as ProgressSaver | undefined)?.[SAVE_PROGRESS]?.(progress) ?? Promise.resolve();
}
