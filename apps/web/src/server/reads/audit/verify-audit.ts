import { findBrokenRow, listAudit } from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";

export interface AuditVerification {
  /** The number of rows checked: all rows, or only the newest if `isPartial`. */
  readonly checked: number;
  /** Whether older rows were left unchecked. */
  readonly isPartial: boolean;
  /** The first row that failed verification, which means that this row or its predecessor was changed or deleted. */
  readonly brokenSeq: string | undefined;
  readonly checkedAt: Date;
}

const ROWS_MAX = 20_000; // verifying this many takes about 0.3 s; more would be too slow for a page load
const PAGE_ROWS = 2_000;

/** Verify the hashes of the newest `rowsMax` audit rows, oldest first, in pages. */
export async function verifyAudit(
  prisma: PrismaClient,
  rowsMax = ROWS_MAX,
  pageRows = PAGE_ROWS,
): Promise<AuditVerification> {
  const newest = await prisma.audit.findFirst({ orderBy: { seq: "desc" }, select: { seq: true } });
  const skipped = await prisma.audit.findFirst({
    where: { seq: { lte: (newest?.seq ?? 0n) - BigInt(rowsMax) } },
    orderBy: { seq: "desc" },
    select: { seq: true, hash: true },
  });
  let last = skipped ? { seq: String(skipped.seq), hash: skipped.hash } : undefined;
  let checked = 0;
  let brokenSeq: string | undefined;
  while (brokenSeq === undefined) {
    const rows = await listAudit(fromPrisma(prisma), { afterSeq: last?.seq, limit: pageRows });
    const end = rows.at(-1);
    if (!end) break;
    brokenSeq = findBrokenRow(rows, last);
    checked += rows.length;
    last = { seq: end.seq, hash: end.hash };
  }
  return { checked, isPartial: skipped !== null, brokenSeq, checkedAt: new Date() };
}
