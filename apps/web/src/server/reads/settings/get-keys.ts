import { parseSealKeys } from "@sagascope/core";
import { countAllSealed, listUnusableSealKeys } from "@sagascope/core/internal";
import { fromPrismaClient } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";

/** The state of a current or former seal key, without the key itself. */
export interface SealKeyState {
  readonly keyId: string;
  /** `wrong`: the console has a key with this id, but it does not decrypt the data stored under that id. */
  readonly state: "current" | "opens" | "missing" | "wrong";
  /** The number of dead-letter originals sealed with this key. */
  readonly letters: number;
  /** The number of alert channels sealed with this key. */
  readonly channels: number;
}

export interface SealKeysState {
  /** Whether this process has keys at all. */
  readonly hasKeys: boolean;
  readonly keys: readonly SealKeyState[];
  /** The number of open dead letters whose original was not stored because no key was configured. */
  readonly unsealedLetters: number;
}

/** The seal keys as this process sees them. Workers have their own environment, which may differ. */
export async function getSealKeys(
  prisma: PrismaClient,
  setting: string | undefined,
): Promise<SealKeysState> {
  const ring = setting ? parseSealKeys(setting) : undefined;
  const sql = fromPrismaClient(prisma);
  const [counts, unusable, unsealedLetters] = await Promise.all([
    countAllSealed(sql),
    ring === undefined ? ([] as readonly string[]) : listUnusableSealKeys(sql, ring),
    prisma.deadLetter.count({ where: { sealed: null, resolvedAt: null } }),
  ]);
  const ids = new Set([...(ring?.keyIds ?? []), ...counts.keys()]);
  return {
    hasKeys: ring !== undefined,
    unsealedLetters,
    keys: [...ids].map((keyId) => ({
      keyId,
      state: stateOf(ring, keyId, unusable.includes(keyId)),
      letters: 0,
      channels: 0,
      ...counts.get(keyId),
    })),
  };
}

function stateOf(
  ring: ReturnType<typeof parseSealKeys> | undefined,
  keyId: string,
  isUnusable: boolean,
): SealKeyState["state"] {
  if (!ring?.keyIds.includes(keyId)) return "missing";
  if (isUnusable) return "wrong";
  return ring.currentKeyId === keyId ? "current" : "opens";
}
