import type { Prisma } from "@sagascope/database";
import { findRole } from "../access/find-role.ts";

/** Serializes changes to who may administer, so that two admins cannot demote each other at once. */
export async function lockUsers(tx: Prisma.TransactionClient): Promise<void> {
  await tx.$executeRaw`LOCK TABLE sagascope.role IN SHARE ROW EXCLUSIVE MODE`;
}

/** Whether a user exists, is enabled and has the `administer` permission. */
export async function mayAdminister(tx: Prisma.TransactionClient, id: string): Promise<boolean> {
  const user = await tx.user.findUnique({ where: { id } });
  const grant = user === null || user.banned ? undefined : await findRole(tx, user.role);
  return grant?.permissions.includes("administer") ?? false;
}

/** Whether an enabled admin who has a way to sign in matches `where`. */
export async function hasAdmin(
  tx: Prisma.TransactionClient,
  where: Prisma.UserWhereInput = {},
): Promise<boolean> {
  const roles = await tx.role.findMany({ where: { permissions: { has: "administer" } } });
  const admins = await tx.user.count({
    where: {
      role: { in: ["admin", ...roles.map(({ name }) => name)] },
      OR: [{ banned: false }, { banned: null }],
      accounts: { some: {} },
      AND: where,
    },
  });
  return admins > 0;
}
