import type { PrismaClient } from "@sagascope/database";
import type { Actor } from "../access/actor.ts";

/** Who must have a second factor. */
export const SECOND_FACTOR_RULES = ["nobody", "admins", "everyone"] as const;
export type SecondFactorRule = (typeof SECOND_FACTOR_RULES)[number];

/**
 * Whether a user must still set up a second factor. This applies only to users with a password; the issuer
 * authenticates single sign-on users.
 */
export async function mustEnrol(
  prisma: Pick<PrismaClient, "account">,
  rule: SecondFactorRule,
  person: Pick<Actor, "id" | "permissions"> & { readonly hasSecondFactor: boolean },
): Promise<boolean> {
  if (person.hasSecondFactor || rule === "nobody") return false;
  if (rule === "admins" && !person.permissions.includes("administer")) return false;
  const passwords = await prisma.account.count({
    where: { userId: person.id, password: { not: null } },
  });
  return passwords > 0;
}
