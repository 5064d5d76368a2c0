import { parseTagged } from "@sagascope/core/internal/json-text";
import type { PrismaClient } from "@sagascope/database";

/** Recorded envelopes by `seq`, with exact numbers. Prisma would round them while parsing the column. */
export async function readExactEnvelopes(
  prisma: PrismaClient,
  seqs: readonly bigint[],
): Promise<ReadonlyMap<bigint, unknown>> {
  const rows = await prisma.$queryRaw<{ seq: bigint; text: string }[]>`
    SELECT seq, envelope::text AS text FROM sagascope.event WHERE seq = ANY(${seqs.map(String)}::bigint[])`;
  return new Map(rows.map(({ seq, text }) => [seq, parseTagged(text)]));
}
