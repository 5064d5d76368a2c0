import { PERSONAL_SCOPES } from "@sagascope/core/internal";
import type { PrismaClient } from "@sagascope/database";

export interface UserView {
  readonly id: string;
  readonly name: string;
  readonly email: string;
  /** The stored role name. If that role no longer exists, the user has no permissions. */
  readonly role: string | null;
  /** `invited` means that the user has no way to sign in yet. */
  readonly state: "active" | "invited" | "disabled";
  readonly hasPassword: boolean;
  readonly hasCompanySignIn: boolean;
  readonly hasSecondFactor: boolean;
  /** Whether a single sign-on identity without a verified address can sign in to this account. */
  readonly hasUnverifiedIdentity: boolean;
  /** Whether an unverified identity has or had access to the account, and no admin has reviewed the account yet. */
  readonly needsReview: boolean;
  readonly sessions: number;
  /**
   * The number of valid API tokens that the user created. Personal tokens (`theirs`) are revoked when the user loses
   * `administer`; service tokens (`ofServices`) are not.
   */
  readonly tokens: { readonly theirs: number; readonly ofServices: number };
  readonly lastSeenAt: Date | undefined;
  readonly createdAt: Date;
}

const USERS_MAX = 1_000;

/** All users, sorted by name. */
export async function listUsers(
  prisma: PrismaClient,
): Promise<{ readonly users: readonly UserView[]; readonly more: boolean }> {
  const rows = await prisma.user.findMany({
    orderBy: [{ name: "asc" }, { id: "asc" }],
    take: USERS_MAX + 1,
    include: {
      accounts: { select: { providerId: true, password: true, addressVerified: true } },
      sessions: { select: { updatedAt: true }, where: { expiresAt: { gt: new Date() } } },
    },
  });
  const tokensOf = await countTokens(prisma);
  const users = rows.slice(0, USERS_MAX).map(({ accounts, sessions, ...user }) => {
    const hasPassword = accounts.some(({ password }) => password !== null);
    const hasCompanySignIn = accounts.some(({ providerId }) => providerId !== "credential");
    return {
      id: user.id,
      name: user.name,
      email: user.email,
      role: user.role,
      state: stateOf(user.banned === true, accounts.length > 0),
      hasPassword,
      hasCompanySignIn,
      hasSecondFactor: user.twoFactorEnabled,
      hasUnverifiedIdentity: accounts.some(({ addressVerified }) => addressVerified === false),
      needsReview: user.needsReview,
      sessions: sessions.length,
      tokens: tokensOf(user.email),
      lastSeenAt: newest(sessions.map(({ updatedAt }) => updatedAt)),
      createdAt: user.createdAt,
    };
  });
  return { users, more: rows.length > USERS_MAX };
}

/** Count valid tokens per creator. */
async function countTokens(prisma: PrismaClient): Promise<(creator: string) => UserView["tokens"]> {
  const count = async (isTheirs: boolean) => {
    const personal = { scopes: { hasSome: [...PERSONAL_SCOPES] } };
    const groups = await prisma.apiToken.groupBy({
      by: ["createdBy"],
      where: {
        revokedAt: null,
        AND: [
          { OR: [{ expiresAt: null }, { expiresAt: { gt: new Date() } }] },
          isTheirs ? personal : { NOT: personal },
        ],
      },
      _count: true,
    });
    return new Map(groups.map(({ createdBy, _count }) => [createdBy, _count]));
  };
  const [theirs, ofServices] = await Promise.all([count(true), count(false)]);
  return (creator) => ({
    theirs: theirs.get(creator) ?? 0,
    ofServices: ofServices.get(creator) ?? 0,
  });
}

function stateOf(isDisabled: boolean, canSignIn: boolean): UserView["state"] {
  if (isDisabled) return "disabled";
  return canSignIn ? "active" : "invited";
}

function newest(times: readonly Date[]): Date | undefined {
  return times.reduce<Date | undefined>((best, at) => (best && best > at ? best : at), undefined);
}
