import type { Logger } from "../kernel/logger.ts";
import type { BatchResult } from "./batches/batch-result.ts";

/** Call the `onResult` hook. An error that it throws is logged and otherwise ignored. */
export function callResultHook(
  hook: ((result: BatchResult) => void) | undefined,
  logger: Logger,
  result: BatchResult,
): void {
  try {
    hook?.(result);
  } catch (error) {
    logger.warn("a hook threw", { error });
  }
}
