import type { Prisma } from "@sagascope/database";

/**
 * End a user's sessions, and cancel any sign-in that has passed the password check and is waiting for the second
 * factor.
 */
export async function signOutEverywhere(
  tx: Prisma.TransactionClient,
  userId: string,
  exceptSessionId = "",
): Promise<void> {
  await tx.verification.deleteMany({ where: { value: userId } }); // better-auth's two-factor challenges
  await tx.session.deleteMany({ where: { userId, id: { not: exceptSessionId } } });
}
