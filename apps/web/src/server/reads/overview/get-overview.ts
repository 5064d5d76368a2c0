import {
  countOverdue,
  listHeldInstances,
  listInputs,
  listStalledWork,
  measureOpenLetters,
  readCounts,
} from "@sagascope/core/internal";
import { fromPrismaClient } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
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
import { FRESH_TOTALS } from "./share-totals.ts";

const CAUSES_SHOWN = 6;

/** Read the overview. It is for display only, so its queries do not share a snapshot. */
export async function getOverview(
  prisma: PrismaClient,
  range: OverviewRange,
  now: Date,
  { isLimitedRole = false, totals = FRESH_TOTALS } = {},
): Promise<Overview> {
  const buckets = bucketsOf(range, now);
  const { share } = totals;
  const since = new Date(buckets.sinceMs);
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
    share("active", () => countActiveInstances(prisma)),
    readCounts(sql, { grain: buckets.grain, since, bucketMs: buckets.bucketMs }),
    share(`durations ${range}`, () => measureDurations(prisma, since)),
    listStuckGroups(prisma, share),
    share("overdue", () => countOverdue(sql)),
    measureOpenLetters(
      sql,
      { since: new Date(letterSpans.sinceMs), bucketMs: letterSpans.bucketMs },
      CAUSES_SHOWN,
    ),
    share("queue", () => measureQueue(prisma)),
    countWorkersAlive(prisma),
    listStalledWork(sql, { exceptHeld: true }),
    listHeldInstances(sql),
    listInputs(sql, { declaredOnly: isLimitedRole }),
    share("roots", () => readRoots(prisma)),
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
    ended: await share(`ended ${range}`, () => countEnded(prisma, since, counted, roots)),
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
