import {
  listHeldInstances,
  listInputs,
  listStalledWork,
  measureOpenLetters,
  readCounts,
} from "@sagascope/core/internal";
import { fromPrismaClient } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import { countOverdue } from "../attention/count-overdue.ts";
import { listStuckGroups } from "../attention/list-stuck-groups.ts";
import { readRedaction } from "../redacted.ts";
import { countWorkersAlive } from "../workers/count-workers-alive.ts";
import { buildOverview, type Overview } from "./build-overview.ts";
import { countActiveInstances } from "./count-active-instances.ts";
import { countEnded } from "./count-ended.ts";
import { measureDurations } from "./measure-durations.ts";
import { measureQueue } from "./measure-queue.ts";
import { bucketsOf, letterBucketsOf, type OverviewRange } from "./overview-range.ts";
import { readRoots } from "./read-roots.ts";

const CAUSES_SHOWN = 6;

/** Read the overview. It is for display only, so its queries do not share a snapshot. */
export async function getOverview(
  prisma: PrismaClient,
  range: OverviewRange,
  now: Date,
  { isLimitedRole = false }: { readonly isLimitedRole?: boolean } = {},
): Promise<Overview> {
  const buckets = bucketsOf(range, now);
  const letterSpans = letterBucketsOf(range, now);
  const sql = fromPrismaClient(prisma);
  const [
    machines,
    active,
    counted,
    durations,
    stuck,
    overdue,
    letters,
    queue,
    workersAlive,
    stalled,
    held,
    inputs,
    roots,
  ] = await Promise.all([
    prisma.machine.findMany({
      select: { machineId: true, machineVersion: { select: { version: true } } },
      orderBy: { machineId: "asc" },
    }),
    countActiveInstances(prisma),
    readCounts(sql, {
      grain: buckets.grain,
      since: new Date(buckets.sinceMs),
      bucketMs: buckets.bucketMs,
    }),
    measureDurations(prisma, new Date(buckets.sinceMs)),
    listStuckGroups(prisma),
    countOverdue(prisma),
    measureOpenLetters(
      sql,
      { since: new Date(letterSpans.sinceMs), bucketMs: letterSpans.bucketMs },
      CAUSES_SHOWN,
    ),
    measureQueue(prisma),
    countWorkersAlive(prisma),
    listStalledWork(sql, { exceptHeld: true }),
    listHeldInstances(sql),
    listInputs(sql, { declaredOnly: isLimitedRole }),
    readRoots(prisma),
  ]);
  const { shared } = await readRedaction(prisma);
  const causes = letters.causes.map((cause) => ({
    ...cause,
    title: shared.redactText(cause.title),
  }));
  return buildOverview(buckets, {
    machines: machines.map(({ machineId, machineVersion }) => ({
      machineId,
      version: machineVersion.version,
    })),
    active,
    counted,
    ended: await countEnded(prisma, new Date(buckets.sinceMs), counted, roots),
    roots,
    durations,
    stuck,
    overdue,
    letters: { ...letters, causes },
    letterSpans: letterSpans.count,
    queue,
    workersAlive,
    stalled,
    held,
    inputs,
    at: now,
  });
}
