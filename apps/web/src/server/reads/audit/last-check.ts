import type { PrismaClient } from "@sagascope/database";
import { z } from "zod";

/** The action and target of the audit entry that records a check of the audit log's hash chain. */
export const AUDIT_CHECK = { action: "audit.check", target: "audit chain" } as const;

/** Who last checked the audit log's hash chain, and the result. */
export interface AuditCheck {
  readonly by: string;
  readonly at: Date;
  /** The number of rows checked: all rows at that time, or only the newest if `isPartial`. */
  readonly checked: number;
  readonly isPartial: boolean;
  /** The first row that failed verification. */
  readonly brokenSeq: string | undefined;
}

const detailSchema = z.object({
  checked: z.int(),
  isPartial: z.boolean(),
  brokenSeq: z.string().nullable(),
});

/** The latest check of the audit log's hash chain; null if there has been none. */
export async function findLastCheck(prisma: PrismaClient): Promise<AuditCheck | null> {
  const row = await prisma.audit.findFirst({
    where: AUDIT_CHECK,
    orderBy: { seq: "desc" },
    select: { actor: true, at: true, detail: true },
  });
  if (row === null) return null;
  const { checked, isPartial, brokenSeq } = detailSchema.parse(row.detail);
  return { by: row.actor, at: row.at, checked, isPartial, brokenSeq: brokenSeq ?? undefined };
}
