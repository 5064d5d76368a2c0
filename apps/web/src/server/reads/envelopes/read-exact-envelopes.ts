import { parseTagged } from "@sagascope/core/internal/json-text";
import type { PrismaClient } from "@sagascope/database";

/**
 * Read recorded envelopes by `seq`, keeping their numbers exact. The column is read as text, because Prisma would round
 * numbers while parsing it.
 */
export async function readExactEnvelopes(
  prisma: PrismaClient,
  seqs: readonly bigint[],
): Promise<ReadonlyMap<bigint, unknown>> {
  const rows = await prisma.$queryRaw<{ seq: bigint; text: string }[]>`
    SELECT seq, envelope::text AS text FROM sagascope.event WHERE seq = ANY(${seqs.map(String)}::bigint[])`;
  return new Map(rows.map(({ seq, text }) => [seq, parseTagged(text)]));
}
