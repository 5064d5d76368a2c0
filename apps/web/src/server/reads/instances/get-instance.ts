import type { JsonValue } from "@sagascope/core";
import {
  CANCEL_AFTER_TIMER,
  deferredEventsOf,
  findInstance,
  hasHeldTimerSql,
  heldBecause,
  KEPT_TIMER_EVENT,
  listInstanceNotes,
  type OperatorNote,
  PAUSED_DUE_AT,
  parentOf,
  withShownStatus,
} from "@sagascope/core/internal";
import { hasAcceptedCancellation, isUndoneAfterCompletion } from "@sagascope/core/internal/sagas";
import type { Retry, ShownStatus } from "@sagascope/core/internal/status";
import { fromPrisma } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import { type Attention, attentionOf } from "../attention/attention-of.ts";
import { readOverdueSince } from "../attention/overdue-states.ts";
import {
  type ConversationScope,
  isInScope,
  scopeValues,
} from "../conversations/conversation-scope.ts";
import { InstanceNotFoundError } from "../errors.ts";
import { readRedaction, type Shown, shownCancelReason, shownContext } from "../redacted.ts";
import { getSagaModels } from "../sagas/read-saga.ts";
import { type CallView, listCalls } from "./list-calls.ts";
import { listChildMachines } from "./list-child-machines.ts";
import { type LetterView, listLetters, readInstanceScope } from "./list-letters.ts";
import { listWaiting, type WaitingRow } from "./list-waiting.ts";
import { type PhaseDetail, phaseDetailOf } from "./phase-detail.ts";
import { type RelatedInstance, readRelated } from "./related-instances.ts";
import { readStepRemainders, type StepRemainders } from "./step-remainders.ts";

/** A pending timer. */
export interface TimerView {
  readonly ref: string;
  readonly label: string;
  readonly state: string;
  readonly revision: number;
  readonly scheduledAt: Date;
  readonly dueAt: Date;
}

export interface InstanceView {
  /** The server's time at the read. Pages use it because the browser's clock may be wrong. */
  readonly readAt: Date;
  readonly machineId: string;
  readonly subject: string;
  readonly project: string;
  readonly chartId: number;
  readonly version: string;
  readonly structureHash: string;
  /** The machine's current chart, if it differs from this instance's. */
  readonly newerVersion: { readonly version: string; readonly sameStructure: boolean } | undefined;
  readonly revision: number;
  readonly shownStatus: ShownStatus;
  readonly endedIn?: string | undefined;
  readonly retries?: readonly Retry[];
  readonly status: string;
  readonly phase: string;
  readonly phaseDetail?: PhaseDetail | undefined;
  /** Set for a saga that had completed when an undo began to compensate it. Its `reason` is masked. */
  readonly undo?: { readonly reason: string | undefined };
  readonly stepRemainders?: readonly StepRemainders[] | undefined;
  readonly states: readonly string[];
  readonly correlationId: string;
  /** When its start was stored or, if scheduled, due. Its duration counts from here. */
  readonly acceptedAt?: Date;
  readonly startedAt: Date;
  readonly updatedAt: Date;
  readonly finishedAt: Date | undefined;
  readonly context: Shown;
  readonly attention: Attention | undefined;
  /** Why the worker that owns this instance cannot run its chart version. */
  readonly heldBecause: string | undefined;
  /** The types of the events that the instance has deferred, oldest first. */
  readonly deferred: readonly string[];
  /** The early events that the engine keeps. `until` is the expiry time, and is absent while an open call pauses the expiry. */
  readonly kept: readonly { readonly type: string; readonly until?: Date }[];
  /** Undefined unless this is a child saga. */
  readonly parent?: RelatedInstance | undefined;
  readonly children: ReturnType<typeof listChildMachines>;
  /** The newest service calls and actions; `moreCalls` if there were more. */
  readonly calls: readonly CallView[];
  readonly moreCalls: boolean;
  /** The timers that are due first; `moreTimers` if there are more. */
  readonly timers: readonly TimerView[];
  readonly moreTimers: boolean;
  /** Set if the timers that are due wait for an intake. */
  readonly hasHeldTimer?: true;
  /** The timeouts of steps whose calls wait in the queue of a limited service. */
  readonly pausedTimers: readonly Pick<TimerView, "ref" | "label" | "state">[];
  /** The first dead letters of this instance and its conversation; `moreLetters` if there are more. */
  readonly letters: readonly LetterView[];
  readonly moreLetters: boolean;
  /** Pending deliveries from and to this instance; `moreWaiting` if there are more. */
  readonly waiting: readonly WaitingRow[];
  readonly moreWaiting: boolean;
  readonly notes: readonly OperatorNote[];
  readonly chain: { readonly envelopes: number; readonly envelopesMax: number };
}

const TIMERS_MAX = 50;
const CHAIN_COUNTED_MAX = 10_000;

/** Whatever a step changes comes from one read, so that the context belongs to the revision. */
async function findRow(prisma: PrismaClient, machineId: string, subject: string) {
  const [instance, more] = await Promise.all([
    findInstance(fromPrisma(prisma), machineId, subject),
    prisma.instance.findUnique({
      where: { machineId_subject: { machineId, subject } },
      select: {
        resumedAt: true,
        machineVersion: { select: { version: true, structureHash: true, timeBudgetMs: true } },
      },
    }),
  ]);
  if (!instance || !more) return undefined;
  const { context: _unmasked, ...row } = instance;
  return { ...row, ...more };
}

/** @throws {InstanceNotFoundError} */
export async function getInstance(
  prisma: PrismaClient,
  machineId: string,
  subject: string,
): Promise<InstanceView> {
  const found = await findRow(prisma, machineId, subject);
  const [row] = await withShownStatus(fromPrisma(prisma), found ? [found] : []);
  if (!row) throw new InstanceNotFoundError(machineId, subject);
  const scope = await readInstanceScope(prisma, row);
  const [redaction, calls, timers, pausedTimers, letters, waiting, envelopes, present, models] =
    await Promise.all([
      readRedaction(prisma),
      listCalls(prisma, machineId, subject),
      prisma.timer.findMany({
        where: {
          machineId,
          subject,
          dueAt: { lt: PAUSED_DUE_AT },
          event: { not: KEPT_TIMER_EVENT },
          ref: { not: CANCEL_AFTER_TIMER },
        },
        select: {
          ref: true,
          label: true,
          state: true,
          revision: true,
          scheduledAt: true,
          dueAt: true,
        },
        orderBy: { dueAt: "asc" },
        take: TIMERS_MAX + 1,
      }),
      prisma.timer.findMany({
        where: { machineId, subject, dueAt: { gte: PAUSED_DUE_AT } },
        select: { ref: true, label: true, state: true },
        orderBy: { ref: "asc" },
      }),
      listLetters(prisma, row, 0, scope),
      listWaiting(prisma, { machineId, subject }),
      countEnvelopes(prisma, scope),
      prisma.machine.findUnique({
        where: { machineId },
        select: {
          chartId: true,
          machineVersion: { select: { version: true, structureHash: true } },
        },
      }),
      getSagaModels(prisma, [row.chartId]),
    ]);
  const saga = models.get(row.chartId)?.saga;
  const parent = parentOf(row.snapshot);
  const related = await readRelated(prisma, [parent]);
  const readAt = new Date();
  const { machineVersion, snapshot, finishedAt, resumedAt: _resumed, ...shownColumns } = row;
  const { timeBudgetMs } = machineVersion;
  const overdueSince = (await readOverdueSince(prisma, [row]))(row);
  const facts = { ...row, timeBudgetMs, overdueSince, effects: calls.rows, timers };
  return {
    readAt,
    ...shownColumns,
    finishedAt: finishedAt ?? undefined,
    version: machineVersion.version,
    structureHash: machineVersion.structureHash,
    newerVersion: newerVersion(row, present),
    context: shownContext(snapshot, redaction.of(machineId)),
    phaseDetail: phaseDetailOf(row, saga && hasAcceptedCancellation(snapshot)),
    ...(saga &&
      isUndoneAfterCompletion(snapshot) && {
        undo: { reason: shownCancelReason(snapshot, redaction.of(machineId)) },
      }),
    stepRemainders: saga && (await readStepRemainders(prisma, saga, row)),
    attention: attentionOf(facts, readAt),
    ...(await readHolds(prisma, row)),
    ...waitingEventsOf(snapshot as JsonValue),
    parent: related(parent),
    children: listChildMachines(snapshot, redaction.of(machineId)),
    calls: calls.rows,
    moreCalls: calls.more,
    timers: timers.slice(0, TIMERS_MAX),
    moreTimers: timers.length > TIMERS_MAX,
    pausedTimers,
    letters: letters.rows,
    moreLetters: letters.more,
    waiting: waiting.rows,
    moreWaiting: waiting.more,
    notes: await listInstanceNotes(fromPrisma(prisma), machineId, subject),
    chain: {
      envelopes,
      // A cut story's count is a lower bound, unless its conversation supplies the rest.
      envelopesMax:
        scope.story?.isCut && scope.correlationId === null ? envelopes : CHAIN_COUNTED_MAX,
    },
  };
}

const COUNT_ENVELOPES = `
  SELECT count(*)::int AS count FROM (SELECT FROM sagascope.event e WHERE ${isInScope("e")} LIMIT ${CHAIN_COUNTED_MAX}) counted`;

async function countEnvelopes(prisma: PrismaClient, scope: ConversationScope): Promise<number> {
  const [{ count }] = await prisma.$queryRawUnsafe<[{ count: number }]>(
    COUNT_ENVELOPES,
    ...scopeValues(scope),
  );
  return count;
}

const HELD = `SELECT ${heldBecause("i")} AS why, ${hasHeldTimerSql("i")} AS "hasHeldTimer" FROM sagascope.instance i WHERE i.machine_id = $1 AND i.subject = $2`;

async function readHolds(
  prisma: PrismaClient,
  { machineId, subject, status }: Pick<InstanceView, "machineId" | "subject" | "status">,
): Promise<Pick<InstanceView, "heldBecause" | "hasHeldTimer">> {
  if (status !== "active") return { heldBecause: undefined };
  const [row] = await prisma.$queryRawUnsafe<{ why: string | null; hasHeldTimer: boolean }[]>(
    HELD,
    machineId,
    subject,
  );
  return { heldBecause: row?.why ?? undefined, ...(row?.hasHeldTimer && { hasHeldTimer: true }) };
}

function newerVersion(
  row: { readonly chartId: number; readonly machineVersion: { readonly structureHash: string } },
  present: {
    readonly chartId: number;
    readonly machineVersion: { readonly version: string; readonly structureHash: string };
  } | null,
): InstanceView["newerVersion"] {
  if (!present || present.chartId === row.chartId) return undefined;
  const { version, structureHash } = present.machineVersion;
  return { version, sameStructure: structureHash === row.machineVersion.structureHash };
}

function waitingEventsOf(snapshot: JsonValue): Pick<InstanceView, "deferred" | "kept"> {
  const events = deferredEventsOf(snapshot).filter(({ isRepeat }) => !isRepeat);
  return {
    deferred: events.flatMap(({ type, kept }) => (kept ? [] : type)),
    kept: events.flatMap(({ type, kept }) => {
      if (kept?.runningSinceMs === undefined) return kept ? { type } : [];
      return { type, until: new Date(kept.runningSinceMs + kept.leftMs) };
    }),
  };
}
