import { parseSealKeys } from "@sagascope/core";
import { countAllSealed, listUnusableSealKeys } from "@sagascope/core/internal";
import { fromPrismaClient } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";

/** One key that seals or has sealed something; never the key itself. */
export interface SealKeyState {
  readonly keyId: string;
  /** `wrong`: the console has a key of this id, which does not decrypt what is stored under it. */
  readonly state: "current" | "opens" | "missing" | "wrong";
  /** Originals of dead letters. */
  readonly letters: number;
  /** Alert channels. */
  readonly channels: number;
}

export interface SealKeysState {
  /** Whether this process has keys at all. */
  readonly hasKeys: boolean;
  readonly keys: readonly SealKeyState[];
  /** Letters whose original was not kept, since no key was there. */
  readonly unsealedLetters: number;
}

/** How the keys stand as this process sees them. Workers have an environment of their own. */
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
