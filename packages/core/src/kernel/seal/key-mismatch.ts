import { findOpeningKey } from "./seal.ts";
import { fingerprintsOf, type KeyFingerprint, type SealKeyRing } from "./seal-key-ring.ts";

/** The sealed original of a stored dead letter. The dead letter's id is the seal's associated data. */
export interface SealedSample {
  readonly id: string;
  readonly keyId: string;
  readonly sealed: Uint8Array;
}

/** Evidence of the keys that a project already uses. Excludes originals whose loss an operator has accepted. */
export interface KeyEvidence {
  readonly oldest?: SealedSample;
  readonly oldestOpen?: SealedSample;
  readonly newest?: SealedSample;
  /** The key ring of each other running worker, its current key first. */
  readonly workers: readonly (readonly KeyFingerprint[])[];
}

/** How a key ring differs from the keys in use. */
export interface KeyMismatch {
  readonly problem: string;
  readonly fix: string;
  /**
   * Whether the ring holds the wrong key, in which case it must not be used to seal the only copy of a message. False
   * if the ring merely lacks a key, as during or after a rotation.
   */
  readonly isWrongKey: boolean;
}

const RECOVER =
  "Find the earlier key (seal.keys in the earlier data folder, or the earlier SAGASCOPE_SEAL_KEYS) and list both in " +
  "SAGASCOPE_SEAL_KEYS, separated by a comma; they may share an id. If it is lost, run 'sagascope seal-keys accept-loss'";

/** Compare a key ring with the stored originals and with the other workers' rings. */
export function findKeyMismatch(ring: SealKeyRing, evidence: KeyEvidence): KeyMismatch | undefined {
  const stored = mismatchWithStored(ring, evidence);
  return stored?.isWrongKey ? stored : (mismatchWithWorkers(ring, evidence.workers) ?? stored);
}

function mismatchWithStored(
  ring: SealKeyRing,
  { oldest, oldestOpen, newest }: KeyEvidence,
): KeyMismatch | undefined {
  const samples = [oldest, oldestOpen, newest].filter((sample) => sample !== undefined);
  const failing = samples.filter(
    ({ id, sealed }) => findOpeningKey(ring, sealed, id) === undefined,
  );
  const namesake = failing.find(({ keyId }) => ring.keyIds.includes(keyId));
  if (namesake !== undefined) {
    const problem = `stored dead letters were sealed with a different key that is also named '${namesake.keyId}'`;
    return { problem, fix: RECOVER, isWrongKey: true };
  }
  const [missing] = failing;
  if (missing === undefined) return undefined;
  // A missing key is explained by a rotation in two cases. During a rotation, a worker without the new key can still
  // unseal the oldest original. After a rotation, a ring without the retired key can still unseal the originals that
  // are needed.
  const isRotation = [oldest, oldestOpen ?? newest].some(
    (sample) => sample && !failing.includes(sample),
  );
  const problem = `stored dead letters were sealed with key '${missing.keyId}', which is not in the key ring`;
  return { problem, fix: RECOVER, isWrongKey: !isRotation };
}

function mismatchWithWorkers(
  ring: SealKeyRing,
  workers: KeyEvidence["workers"],
): KeyMismatch | undefined {
  const own = new Set(fingerprintsOf(ring).map(({ fingerprint }) => fingerprint));
  const other = workers.find((keys) => !keys.some(({ fingerprint }) => own.has(fingerprint)))?.[0];
  if (other === undefined) return undefined;
  return {
    problem: `a running worker seals with a different key ('${other.keyId}', fingerprint ${other.fingerprint})`,
    fix: "Give all workers the same SAGASCOPE_SEAL_KEYS, or stop the other worker",
    isWrongKey: true,
  };
}
