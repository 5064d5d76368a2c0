import type { LogFields, Logger } from "./logger.ts";

/** Logs the start and the end of each outage once. */
export interface DestinationWatch {
  failed(error: unknown): void;
  worked(): void;
  isDown(): boolean;
}

/**
 * Create a `DestinationWatch`, which logs when an outage starts and ends.
 *
 * @param system - constant text that names the watched system, such as `a relay's destination`
 */
export function watchDestination(
  logger: Logger,
  system: string,
  fields: LogFields,
): DestinationWatch {
  let downSinceMs: number | undefined;
  return {
    failed(error) {
      if (downSinceMs !== undefined) return;
      downSinceMs = performance.now();
      logger.warn(`${system} is unavailable; retrying without counting attempts`, {
        ...fields,
        error,
      });
    },
    worked() {
      if (downSinceMs === undefined) return;
      const outageMs = Math.round(performance.now() - downSinceMs);
      downSinceMs = undefined;
      logger.info(`${system} is available again`, { ...fields, outageMs });
    },
    isDown: () => downSinceMs !== undefined,
  };
}
