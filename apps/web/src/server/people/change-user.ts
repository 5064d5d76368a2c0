import { revokePersonalTokens } from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import type { Prisma, PrismaClient } from "@sagascope/database";
import type { Actor } from "../access/actor.ts";
import { AccessNotFoundError, AccessRefusedError } from "../access/errors.ts";
import { findRole } from "../access/find-role.ts";
import { hasAdmin, lockUsers, mayAdminister } from "./admins.ts";
import { type AuditedChange, audited } from "./audited.ts";
import { signOutEverywhere } from "./sign-out-everywhere.ts";
import { deleteInvalidLinks } from "./valid-links.ts";

export type UserChange =
  | { readonly kind: "role"; readonly role: string }
  | { readonly kind: "disable" }
  | { readonly kind: "enable" }
  | { readonly kind: "endSessions" }
  | { readonly kind: "removeSecondFactor" };

const ACTIONS = {
  role: "user.change_role",
  disable: "user.disable",
  enable: "user.enable",
  endSessions: "user.end_sessions",
  removeSecondFactor: "user.remove_second_factor",
} as const satisfies Record<UserChange["kind"], string>;

/**
 * Change a user's role, disable or enable the user, end their sessions or remove their second factor. Disabling, and
 * removing the second factor, end their sessions in the same transaction, except the actor's own. A user who is not an
 * admin afterwards also loses the personal API tokens that they created, because they know those tokens' secrets.
 *
 * @throws {AccessNotFoundError} if there is no such user
 * @throws {AccessRefusedError} if the actor would change their own role or disable themselves, or no admin would remain
 */
export async function changeUser(
  prisma: PrismaClient,
  actor: Actor,
  userId: string,
  change: UserChange,
): Promise<void> {
  await audited(prisma, actor, async (tx) => {
    await lockUsers(tx);
    const user = await tx.user.findUnique({ where: { id: userId } });
    if (user === null) throw new AccessNotFoundError(`user '${userId}'`);
    await applyChange(tx, actor, user, change);
    await deleteInvalidLinks(tx);
    const { email, role: from } = user;
    const endedTokens = (await mayAdminister(tx, userId))
      ? []
      : await revokePersonalTokens(fromPrisma(tx), email);
    const detail: AuditedChange["detail"] = {
      email,
      ...(change.kind === "role" ? { from, to: change.role } : {}),
      ...(endedTokens.length > 0 ? { endedTokens } : {}),
    };
    return [undefined, { action: ACTIONS[change.kind], target: `user:${userId}`, detail }];
  });
}

async function applyChange(
  tx: Prisma.TransactionClient,
  actor: Actor,
  user: { readonly id: string; readonly role: string | null },
  change: UserChange,
): Promise<void> {
  const { id } = user;
  const isSelf = id === actor.id;
  switch (change.kind) {
    case "role": {
      if (isSelf)
        throw new AccessRefusedError("you cannot change your own role: ask another administrator");
      const grant = await findRole(tx, change.role);
      if (grant === undefined) throw new AccessRefusedError(`there is no role '${change.role}'`);
      await tx.user.update({ where: { id }, data: { role: change.role } });
      return requireAdmin(tx);
    }
    case "disable":
      if (isSelf)
        throw new AccessRefusedError(
          "you cannot disable your own account: ask another administrator",
        );
      await tx.user.update({ where: { id }, data: { banned: true } });
      await signOutEverywhere(tx, id);
      return requireAdmin(tx);
    case "enable":
      await tx.user.update({ where: { id }, data: { banned: false, banExpires: null } });
      return;
    case "endSessions":
      await signOutEverywhere(tx, id);
      return;
    case "removeSecondFactor":
      await tx.twoFactor.deleteMany({ where: { userId: id } });
      await tx.user.update({ where: { id }, data: { twoFactorEnabled: false } });
      await signOutEverywhere(tx, id, actor.sessionId);
      return;
  }
}

/** @throws {AccessRefusedError} if no admin remains */
export async function requireAdmin(tx: Prisma.TransactionClient): Promise<void> {
  if (!(await hasAdmin(tx)))
    throw new AccessRefusedError(
      "at least one administrator must remain: first give another user that role",
    );
}
