import { createHash, randomUUID, timingSafeEqual } from "node:crypto";
import type { Prisma, PrismaClient } from "@sagascope/database";
import { z } from "zod";
import { hasAdmin, lockUsers } from "../people/admins.ts";
import { appendAuditedChanges } from "../people/audited.ts";
import { setPassword } from "../people/invitations.ts";
import { removeUnverifiedAccess } from "../people/unverified-access.ts";
import { InviteRefusedError } from "./errors.ts";

/** The setting that holds the one-time secret's SHA-256, in hex. The process that starts the system writes it. */
export const FIRST_ADMIN_INVITE = "first_admin_invite";

const inviteSchema = z.object({ hash: z.string().regex(/^[0-9a-f]{64}$/) });

/** The first admin's details, and the one-time secret that authorizes the request. */
export interface FirstAdmin {
  readonly token: string;
  readonly name: string;
  readonly email: string;
  /** Absent if the admin will use single sign-on. */
  readonly passwordHash?: string | undefined;
}

/**
 * Create the first admin and consume the invitation in one transaction. The invitation's row is locked first, so the
 * second of two concurrent callers finds it gone. The invitation stays usable even if other users have already signed
 * up.
 *
 * @throws {InviteRefusedError} if the secret is wrong, or an admin can already sign in
 */
export async function createFirstAdmin(prisma: PrismaClient, admin: FirstAdmin): Promise<string> {
  return prisma.$transaction(async (tx) => {
    const invite = await lockInvite(tx);
    if (invite === undefined) throw new InviteRefusedError("there is no open invitation");
    if (!isSecretOf(invite, admin.token)) throw new InviteRefusedError("the link is not valid");
    await lockUsers(tx);
    if (await hasAdmin(tx)) throw new InviteRefusedError("an admin exists already");
    await tx.setting.delete({ where: { key: FIRST_ADMIN_INVITE } });
    const email = admin.email.toLowerCase(); // better-auth looks up addresses in lower case
    const earlier = await tx.user.findUnique({ where: { email } });
    const removed = earlier ? await removeUnverifiedAccess(tx, earlier) : [];
    const data = { name: admin.name, emailVerified: true, role: "admin", banned: false };
    const { id } = await tx.user.upsert({
      where: { email },
      create: { id: randomUUID(), email, ...data },
      update: data,
    });
    if (admin.passwordHash !== undefined) await setPassword(tx, id, admin.passwordHash);
    const created = { action: "user.create_first_admin", target: `user:${id}` };
    await appendAuditedChanges(tx, email, [...removed, created]);
    return id;
  });
}

/** Whether an invitation for the first admin can still be used. */
export async function isInviteOpen(prisma: PrismaClient): Promise<boolean> {
  const [invite, isTaken] = await Promise.all([
    prisma.setting.findUnique({ where: { key: FIRST_ADMIN_INVITE } }),
    hasAdmin(prisma),
  ]);
  return invite !== null && !isTaken;
}

async function lockInvite(tx: Prisma.TransactionClient): Promise<string | undefined> {
  const rows = await tx.$queryRaw<{ value: unknown }[]>`
    SELECT value FROM sagascope.setting WHERE key = ${FIRST_ADMIN_INVITE} FOR UPDATE`;
  const invite = inviteSchema.safeParse(rows[0]?.value);
  return invite.success ? invite.data.hash : undefined;
}

function isSecretOf(hash: string, token: string): boolean {
  const given = createHash("sha256").update(token).digest();
  return timingSafeEqual(given, Buffer.from(hash, "hex"));
}
