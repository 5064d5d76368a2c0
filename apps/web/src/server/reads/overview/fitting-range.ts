import type { PrismaClient } from "@sagascope/database";
import { bucketsOf, type OverviewRange } from "./overview-range.ts";

/** The default range of the charts: the shortest range that covers all counted work, but at most 24 hours. */
export async function fittingRange(prisma: PrismaClient, now: Date): Promise<OverviewRange> {
  if (await hasWorkBefore(prisma, bucketsOf("1h", now).sinceMs)) return "24h";
  return (await hasWorkBefore(prisma, bucketsOf("15m", now).sinceMs)) ? "1h" : "15m";
}

async function hasWorkBefore(prisma: PrismaClient, atMs: number): Promise<boolean> {
  const at = new Date(atMs);
  const [row] = await prisma.$queryRaw<{ found: boolean }[]>`
    SELECT EXISTS (SELECT 1 FROM sagascope.work_count WHERE grain = 'minute' AND at < ${at}::timestamptz)
        OR EXISTS (SELECT 1 FROM sagascope.work_count WHERE grain = 'hour' AND at <= ${at}::timestamptz - interval '1 hour')
        OR EXISTS (SELECT 1 FROM sagascope.work_entry WHERE at < ${at}::timestamptz) AS found`;
  return row?.found ?? false;
}
