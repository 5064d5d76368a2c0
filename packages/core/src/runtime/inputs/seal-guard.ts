import type { LetterCapture } from "../../dead-letters/capture.ts";
import { InvalidConfigError } from "../../kernel/errors.ts";
import type { Logger } from "../../kernel/logger.ts";
import type { KeyMismatch } from "../../kernel/seal/key-mismatch.ts";
import type { SealKeyRing } from "../../kernel/seal/seal-key-ring.ts";
import type { EngineStores } from "../../ports/engine-stores.ts";
import type { Project } from "../../projects/define-project.ts";

interface SealGuardOptions {
  readonly project: Project;
  readonly stores: Pick<EngineStores, "checkSealKeys">;
  readonly keys?: SealKeyRing;
  readonly logger: Logger;
}

/** Keeps a worker from taking messages off a broker with the wrong seal key. */
export interface SealGuard {
  /**
   * The capture to use for intakes and imports, where the sealed message is the only copy. It refuses to seal once
   * `check` has found a wrong key.
   */
  readonly capture: LetterCapture;
  /** @throws {InvalidConfigError} if the key is wrong and a source would import with it */
  check(): Promise<void>;
}

/** The error for importing with a key that is not the project's. */
export function wrongSealKey({ problem, fix }: KeyMismatch): InvalidConfigError {
  return new InvalidConfigError(
    "the seal key",
    `does not match, so no message is imported: ${problem}. ${fix}`,
  );
}

/**
 * Create the guard for intakes and imports. Machines are not guarded: they keep running and seal with a wrong key,
 * because otherwise their dead letters would have no original at all.
 */
export function createSealGuard(
  { project, stores, keys, logger }: SealGuardOptions,
  capture: LetterCapture,
): SealGuard {
  let refusal: InvalidConfigError | undefined;
  return {
    capture: {
      ...capture,
      seal(original, letterId) {
        if (refusal !== undefined) throw refusal;
        return capture.seal(original, letterId);
      },
    },
    async check() {
      const mismatch = keys && (await stores.checkSealKeys(keys));
      if (mismatch === undefined) return;
      const { problem, fix, isWrongKey } = mismatch;
      if (isWrongKey) {
        refusal = wrongSealKey(mismatch);
        if (project.deadLetterSources?.some(({ paused }) => !paused)) throw refusal;
      }
      logger.warn("the seal keys do not match those in use", { problem, fix });
    },
  };
}
