import {
  CANCEL_AFTER_TIMER,
  descendantsOf,
  isLimitQueue,
  KEPT_TIMER_EVENT,
  PAUSED_DUE_AT,
  withShownStatus,
} from "@sagascope/core/internal";
import type { Retry, ShownStatus } from "@sagascope/core/internal/status";
import { fromPrisma } from "@sagascope/core/postgres";
import { Prisma, type PrismaClient } from "@sagascope/database";
import { type Attention, attentionOf } from "../attention/attention-of.ts";
import { readOverdueSince } from "../attention/overdue-states.ts";
import { readLabels } from "../charts/chart-labels.ts";
import { awaitedServiceOf, pendingOf } from "./list-calls.ts";
import { type Key, keysQuery } from "./matching-instances.ts";
import { type PhaseDetail, phaseDetailOf } from "./phase-detail.ts";
import { readFamilies } from "./root-condition.ts";

export const rowSelect = {
  machineId: true,
  subject: true,
  chartId: true,
  revision: true,
  status: true,
  phase: true,
  states: true,
  correlationId: true,
  startedAt: true,
  resumedAt: true,
  updatedAt: true,
  finishedAt: true,
  machineVersion: { select: { version: true, timeBudgetMs: true } },
} as const satisfies Prisma.InstanceSelect;

type Selected = Prisma.InstanceGetPayload<{ select: typeof rowSelect }>;

export interface InstanceRow {
  readonly machineId: string;
  readonly subject: string;
  readonly version: string;
  readonly revision: number;
  readonly shownStatus: ShownStatus;
  readonly endedIn?: string | undefined;
  readonly retries?: readonly Retry[];
  readonly status: string;
  readonly phase: string;
  readonly phaseDetail?: PhaseDetail | undefined;
  readonly states: readonly string[];
  readonly stateLabels: readonly string[];
  readonly correlationId: string;
  /** When its start was stored or, if scheduled, due. Its duration counts from here. */
  readonly acceptedAt?: Date;
  readonly startedAt: Date;
  readonly updatedAt: Date;
  readonly finishedAt: Date | undefined;
  readonly attention: Attention | undefined;
  readonly openLetters: number;
  /** The open dead letters of its descendants; absent if there are none. */
  readonly childLetters?: number;
  /** When the instance's next timer or call attempt is due. */
  readonly nextDueAt: Date | undefined;
}

/** Enrich instance rows with data from related tables, with one query per table. */
export async function describeInstances(
  prisma: PrismaClient,
  rows: readonly Selected[],
): Promise<InstanceRow[]> {
  if (rows.length === 0) return [];
  // Filter by machine too, or other machines' rows for these subjects could use up the row limit.
  const machines = [...new Set(rows.map(({ machineId }) => machineId))];
  const own = {
    OR: machines.map((machineId) => {
      const ofMachine = rows.filter((row) => row.machineId === machineId);
      return { machineId, subject: { in: ofMachine.map(({ subject }) => subject) } };
    }),
  };
  const rowsMax = ROWS_MAX + rows.length * ROWS_EACH;
  const [effects, timers, letters, childLetters, rated, labels] = await Promise.all([
    prisma.effect.findMany({
      where: { ...own, status: { in: ["pending", "dead"] } },
      select: {
        machineId: true,
        subject: true,
        status: true,
        dueAt: true,
        leasedUntil: true,
        queue: true,
        gate: true,
        parkedAt: true,
        acceptedAt: true,
        pendingUntil: true,
      },
      take: rowsMax,
    }),
    prisma.timer.findMany({
      where: {
        ...own,
        dueAt: { lt: PAUSED_DUE_AT },
        event: { not: KEPT_TIMER_EVENT },
        ref: { not: CANCEL_AFTER_TIMER },
      },
      select: { machineId: true, subject: true, dueAt: true },
      take: rowsMax,
    }),
    prisma.deadLetter.groupBy({
      by: ["machineId", "subject"],
      where: {
        ...own,
        // These conditions are implied by `own`, but without them PostgreSQL 15 may scan the whole index for an OR of
        // lists.
        machineId: { in: [...new Set(rows.map(({ machineId }) => machineId))] },
        subject: { in: [...new Set(rows.map(({ subject }) => subject))] },
        resolvedAt: null,
      },
      _count: { _all: true },
    }),
    countChildLetters(prisma, rows),
    withShownStatus(fromPrisma(prisma), rows),
    readLabels(prisma, rows),
  ]);
  const overdueSince = await readOverdueSince(prisma, rated);
  const now = new Date();
  return rated.map((row) => {
    const isOwn = (other: { machineId: string | null; subject: string }) =>
      other.machineId === row.machineId && other.subject === row.subject;
    const ownEffects = effects
      .filter(isOwn)
      .map((call) => ({ ...call, isLimited: isLimitQueue(call.queue) }));
    const ownTimers = timers.filter(isOwn);
    const ownLetters = letters.filter(isOwn);
    const ofChildren = childLetters.find(isOwn);
    const { timeBudgetMs } = row.machineVersion;
    const facts = { ...row, timeBudgetMs, effects: ownEffects, timers: ownTimers };
    const { chartId: _chart, resumedAt: _resumed, machineVersion, finishedAt, ...shown } = row;
    return {
      ...shown,
      stateLabels: row.states.map(labels(row).state),
      version: machineVersion.version,
      finishedAt: finishedAt ?? undefined,
      attention: attentionOf({ ...facts, overdueSince: overdueSince(row) }, now),
      phaseDetail: phaseDetailOf(row),
      openLetters: ownLetters.reduce((sum, { _count }) => sum + _count._all, 0),
      ...(ofChildren && { childLetters: ofChildren.letters }),
      nextDueAt: earliest([
        ...ownTimers,
        ...ownEffects.flatMap((call) => {
          // A pending call counts down to its deadline, because a lookup that finds no news does not refresh the list.
          const dueAt = pendingOf(call)?.until;
          if (dueAt) return { dueAt };
          if (awaitedServiceOf(call)) return []; // its due time is only a deadline
          return isWaiting(call, now) && (!call.isLimited || call.dueAt > now) ? call : [];
        }),
      ]),
    };
  });
}

async function countChildLetters(
  prisma: PrismaClient,
  rows: readonly Selected[],
): Promise<(Key & { readonly letters: number })[]> {
  const families = await readFamilies(prisma, rows);
  if (families === undefined) return [];
  const parents = rows.filter(({ machineId }) => families.parents.includes(machineId));
  return prisma.$queryRaw`
    SELECT i.machine_id AS "machineId", i.subject, count(*)::int AS letters
    FROM (${keysQuery(parents)}) AS i CROSS JOIN LATERAL (${Prisma.raw(descendantsOf("i"))}) AS d
    CROSS JOIN LATERAL (
      SELECT FROM sagascope.dead_letter l
      WHERE l.machine_id = d.machine_id AND l.subject = d.subject AND l.resolved_at IS NULL OFFSET 0) AS open
    GROUP BY 1, 2`;
}

/** Whether a call is waiting for its next attempt. A running call is in flight, so it does not count as due. */
function isWaiting(
  call: { readonly status: string; readonly dueAt: Date; readonly leasedUntil: Date | null },
  now: Date,
): boolean {
  if (call.dueAt >= new Date(PAUSED_DUE_AT)) return false; // it waits for its items or its child saga
  return call.status === "pending" && (call.leasedUntil === null || call.leasedUntil <= now);
}

const ROWS_EACH = 20; // related rows read per instance; an instance usually has few calls and timers
const ROWS_MAX = 2_000; // extra rows, in case one instance on the page has many calls or timers

function earliest(rows: readonly { readonly dueAt: Date }[]): Date | undefined {
  return rows.map(({ dueAt }) => dueAt).sort((one, other) => one.getTime() - other.getTime())[0];
}
