import type { PrismaClient } from "@sagascope/database";
import { readEventRefs } from "./event-refs.ts";

export interface EnvelopeRow {
  readonly id: string;
  /** The reference that selects this envelope on the conversation page. */
  readonly ref: string;
  readonly type: string;
  readonly source: string;
  readonly correlationId: string;
  readonly machineId: string | null;
  readonly direction: string;
  readonly recordedAt: Date;
}

const ROWS_MAX = 200;

/** A subject's latest envelopes, newest first. */
export async function listEnvelopes(
  prisma: PrismaClient,
  subject: string,
): Promise<{ readonly rows: readonly EnvelopeRow[]; readonly more: boolean }> {
  const rows = await prisma.event.findMany({
    where: { subject },
    select: {
      seq: true,
      id: true,
      type: true,
      source: true,
      correlationId: true,
      machineId: true,
      direction: true,
      recordedAt: true,
    },
    orderBy: { seq: "desc" },
    take: ROWS_MAX + 1,
  });
  const refOf = await readEventRefs(prisma, rows);
  const listed = rows
    .slice(0, ROWS_MAX)
    .map(({ seq, ...row }) => ({ ...row, ref: refOf({ seq, id: row.id }) }));
  return { rows: listed, more: rows.length > ROWS_MAX };
}
