import { appendAudit } from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import type { Actor } from "../access/actor.ts";
import { AUDIT_CHECK } from "../reads/audit/last-check.ts";
import { type AuditVerification, verifyAudit } from "../reads/audit/verify-audit.ts";

/**
 * The maximum audit entries verified from the console. Verifying this many takes a few seconds, which is as long as a
 * user will wait. The `audit verify` command has no limit.
 */
const ROWS_MAX = 200_000;

/** Verify the audit chain on a user's request, and audit who did so and the result. */
export async function checkAudit(
  prisma: PrismaClient,
  actor: Pick<Actor, "email">,
  rowsMax = ROWS_MAX,
): Promise<AuditVerification> {
  const verification = await verifyAudit(prisma, rowsMax);
  const { checked, isPartial, brokenSeq } = verification;
  const outcome = brokenSeq === undefined ? "whole" : "broken";
  await prisma.$transaction((tx) =>
    appendAudit(fromPrisma(tx), [
      {
        ...AUDIT_CHECK,
        actor: actor.email,
        outcome,
        detail: { checked, isPartial, brokenSeq: brokenSeq ?? null },
      },
    ]),
  );
  return verification;
}
