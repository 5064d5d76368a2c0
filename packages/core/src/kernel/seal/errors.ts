import { SagascopeError } from "../errors.ts";

/** The data was sealed with a key that is not in the key ring. */
export class SealKeyUnknownError extends SagascopeError {
  readonly code = "SEAL_KEY_UNKNOWN";
  readonly fault = "caller";
  readonly keyId: string;

  constructor(keyId: string) {
    super(`seal key '${keyId}' is not in the key ring; add it to decrypt the data that it sealed`);
    this.keyId = keyId;
  }
}

/** Sealed data failed verification: it was modified, truncated, moved to another record, or never sealed. */
export class SealBrokenError extends SagascopeError {
  readonly code = "SEAL_BROKEN";
  readonly fault = "caller";

  constructor(problem: string) {
    super(`sealed data cannot be decrypted: ${problem}`);
  }
}
