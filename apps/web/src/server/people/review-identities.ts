import type { Prisma, PrismaClient } from "@sagascope/database";
import type { Actor } from "../access/actor.ts";
import { addressClaimOf, claimsOfIdToken } from "../auth/oidc-claims.ts";
import { lockUsers } from "./admins.ts";
import { type AuditedChange, appendAuditedChanges, audited } from "./audited.ts";
import {
  isIndispensable,
  OIDC_PROVIDER,
  removeIdentity,
  removePassword,
} from "./unverified-access.ts";
import { deleteInvalidLinks } from "./valid-links.ts";

const TIMEOUT_MS = 120_000;
/**
 * Audit actions that show that a user existed before their first single sign-on. Linking an identity to such a user
 * always required a verified address.
 */
const CREATED_LOCALLY = ["user.invite", "user.create_first_admin", "user.remove_unproven_password"];

type User = Prisma.UserGetPayload<{ include: { accounts: true } }>;
type Account = User["accounts"][number];

/**
 * Check the single sign-on identities stored by releases up to 0.2.0, which let an identity with an unverified address
 * create an account. Such an identity is unlinked if the account has another way to sign in, or if the issuer reported
 * its address as unverified and the user is not needed as an admin. Otherwise the identity is kept until a verified
 * owner signs in. In both cases the account is marked for review. The check is idempotent.
 *
 * @returns the changes, which are audited
 */
export async function reviewIdentities(prisma: PrismaClient): Promise<readonly AuditedChange[]> {
  const run = async (tx: Prisma.TransactionClient): Promise<readonly AuditedChange[]> => {
    await lockUsers(tx);
    const unproven = [{ addressVerified: null }, { addressVerified: false }];
    const users = await tx.user.findMany({
      where: { accounts: { some: { providerId: OIDC_PROVIDER, OR: unproven } } },
      include: { accounts: { orderBy: [{ createdAt: "asc" }, { id: "asc" }] } },
    });
    const suspects: [User, Account][] = [];
    for (const user of users) {
      const founder = await findUnverifiedFounder(tx, user);
      if (founder) suspects.push([user, founder]);
      await tx.account.updateMany({
        where: { userId: user.id, providerId: OIDC_PROVIDER, id: { not: founder?.id ?? "" } },
        data: { addressVerified: true },
      });
    }
    const changes: AuditedChange[] = [];
    for (const [user, founder] of suspects) changes.push(...(await settle(tx, user, founder)));
    await deleteInvalidLinks(tx);
    await appendAuditedChanges(tx, "console", changes);
    return changes;
  };
  return prisma.$transaction(run, { timeout: TIMEOUT_MS });
}

/** Record that an admin has reviewed these accounts. */
export async function markReviewed(
  prisma: PrismaClient,
  actor: Actor,
  ids: readonly string[],
): Promise<void> {
  await audited(prisma, actor, async (tx) => {
    const users = await tx.user.updateManyAndReturn({
      where: { id: { in: [...ids] }, needsReview: true },
      data: { needsReview: false },
    });
    const detail = { emails: users.map(({ email }) => email) };
    return [undefined, { action: "user.review", target: "user:flagged", detail }];
  });
}

/** The identity that created the account, unless its address is known to be verified. */
async function findUnverifiedFounder(
  tx: Prisma.TransactionClient,
  user: User,
): Promise<Account | undefined> {
  const [first] = user.accounts;
  if (first?.providerId !== OIDC_PROVIDER || first.addressVerified) return undefined;
  if (first.addressVerified === false) return first;
  if (user.accounts.length === 1 && user.emailVerified) return undefined;
  if (lastClaimOf(user, first) === "verified") return undefined;
  const where = { target: `user:${user.id}`, action: { in: CREATED_LOCALLY } };
  return (await tx.audit.count({ where })) === 0 ? first : undefined;
}

async function settle(
  tx: Prisma.TransactionClient,
  user: User,
  founder: Account,
): Promise<readonly AuditedChange[]> {
  const others = user.accounts.filter(({ id }) => id !== founder.id);
  const isDenied = lastClaimOf(user, founder) === "unverified";
  if (others.length > 0 || (isDenied && !(await isIndispensable(tx, user.id)))) {
    const changes = [await removeIdentity(tx, user, founder)];
    // Remove the password too, because the unverified identity may have set it and the owner can use single sign-on
    // instead.
    const providers = new Set(others.map(({ providerId }) => providerId));
    if (providers.has(OIDC_PROVIDER) && providers.has("credential")) {
      changes.push(await removePassword(tx, user));
    }
    return changes;
  }
  if (founder.addressVerified === false) return [];
  await tx.account.update({ where: { id: founder.id }, data: { addressVerified: false } });
  await tx.user.update({ where: { id: user.id }, data: { needsReview: true } });
  const detail = { email: user.email, identity: founder.accountId };
  return [{ action: "user.flag_unverified_identity", target: `user:${user.id}`, detail }];
}

/** Whether the user's address was verified, according to the ID token from the identity's last sign-in. */
function lastClaimOf(user: User, account: Account): ReturnType<typeof addressClaimOf> {
  const claims = claimsOfIdToken(account.idToken);
  if (typeof claims.email !== "string") return "omitted";
  return claims.email.toLowerCase() === user.email ? addressClaimOf(claims) : "unverified";
}
