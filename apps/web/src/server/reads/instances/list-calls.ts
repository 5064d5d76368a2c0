import type { Redactor } from "@sagascope/core";
import {
  awaitedChildOf,
  isLimitQueue,
  type LastLookup,
  maskLastLookup,
} from "@sagascope/core/internal";
import { LOOKUP_PREFIX } from "@sagascope/core/internal/sagas";
import { serviceLabel, serviceOfTarget } from "@sagascope/core/internal/status";
import type { PrismaClient } from "@sagascope/database";
import {
  readRedaction,
  type Shown,
  type ShownError,
  shown,
  shownErrors,
  shownResult,
} from "../redacted.ts";
import type { ItemCounts, PendingSpan } from "../sagas/saga-run.ts";
import { type RelatedInstance, readRelated } from "./related-instances.ts";
import { withWholeCalls } from "./whole-calls.ts";

/** A service call or side-effect action of an instance. */
export interface CallView {
  readonly id: string;
  readonly revision: number;
  readonly ref: string;
  readonly kind: string;
  readonly src: string;
  readonly status: string;
  /**
   * The number of attempts as the service sees them, counted across all retries of a saga step. The attempt numbers in
   * `errors` and `late` are counted the same way.
   */
  readonly attempts: number;
  readonly createdAt: Date;
  /** The start of the latest attempt; for a call that is or was pending, its acceptance. */
  readonly startedAt: Date | null;
  /** Set while its provider has accepted it, and has not finished it. */
  readonly pending?: PendingSpan | undefined;
  readonly finishedAt: Date | null;
  /** When the next attempt is due, if one is pending. With `awaitedService`, only the deadline of that wait. */
  readonly dueAt: Date;
  /** The unavailable or paused service that it waits for, such as `booking › hotel`. */
  readonly awaitedService?: string | undefined;
  /** Whether the service has limits, for which each attempt must wait. */
  readonly isLimited: boolean;
  /** The progress that an attempt last saved, masked. */
  readonly progress: Shown | undefined;
  /** The item counts, if this is the parent call of a `forEach`. */
  readonly items?: ItemCounts | undefined;
  /** Undefined unless the call runs or undoes a child saga. */
  readonly child?: RelatedInstance | undefined;
  readonly leasedUntil: Date | null;
  readonly leasedBy: string | null;
  readonly errors: readonly ShownError[];
  /** The same for every attempt, so that the service can deduplicate. */
  readonly idempotencyKey: string;
  /** The service's masked result; undefined until it has returned. */
  readonly output: Shown | undefined;
  /** A masked result that arrived after the chart had moved on, and so had no effect. */
  readonly late: LateResult | undefined;
  /** What its latest lookup found. */
  readonly found?: string | undefined;
}

export interface LateResult {
  readonly at: Date | undefined;
  readonly output: Shown | undefined;
  readonly error: string | undefined;
  /** The attempt that returned after its timeout; undefined if the result was late because the state was exited. */
  readonly attempt: number | undefined;
}

const CALLS_MAX = 200;

/**
 * An instance's newest calls, or those before a given call, oldest first. The newest page also appends any older open
 * calls.
 */
export async function listCalls(
  prisma: PrismaClient,
  machineId: string,
  subject: string,
  before?: bigint,
): Promise<{ readonly rows: readonly CallView[]; readonly more: boolean }> {
  const [redaction, rows] = await Promise.all([
    readRedaction(prisma),
    prisma.effect.findMany({
      where: {
        machineId,
        subject,
        status: { not: "waiting" },
        // An operator's lookup is listed with the other things that operators have tried.
        NOT: { kind: "action", ref: { startsWith: LOOKUP_PREFIX } },
        ...(before === undefined ? {} : { id: { lt: before } }),
      },
      orderBy: { id: "desc" },
      take: CALLS_MAX + 1,
    }),
  ]);
  const redactor = redaction.of(machineId);
  const page = rows.slice(0, CALLS_MAX).reverse();
  const firstLeftOut = before === undefined ? rows[CALLS_MAX] : undefined;
  const olderOpen =
    firstLeftOut === undefined
      ? []
      : await prisma.effect.findMany({
          where: {
            machineId,
            subject,
            status: { in: ["pending", "dead"] },
            id: { lte: firstLeftOut.id },
          },
          orderBy: { id: "asc" },
          take: CALLS_MAX,
        });
  const kept = await withWholeCalls(prisma, [...page, ...olderOpen]);
  const related = await readRelated(
    prisma,
    kept.map(({ progress }) => awaitedChildOf(progress)),
  );
  const contextOf = contextsOf(kept);
  return {
    more: rows.length > CALLS_MAX,
    rows: kept.map((row) => ({
      id: String(row.id),
      revision: row.revision,
      ref: row.ref,
      kind: row.kind,
      src: row.src,
      status: row.status,
      // The counter leaves out the attempt that was accepted, except during a lookup.
      attempts:
        row.attempts +
        Number(pendingOf(row) !== undefined && row.leasedBy === null) +
        earlierAttemptsOf(row.call),
      createdAt: row.createdAt,
      // For a forEach, use the creation time as the start, because its call is leased once to start the items and again
      // to collect their results. The same holds for a child saga.
      startedAt:
        itemCountsOf(row.items) || awaitedChildOf(row.progress)
          ? row.createdAt
          : (row.acceptedAt ?? row.startedAt),
      pending: pendingOf(row, (text) => redactor.redactErrorText(text, contextOf(row))),
      items: itemCountsOf(row.items),
      finishedAt: row.finishedAt,
      dueAt: row.dueAt,
      awaitedService: awaitedServiceOf(row),
      isLimited: isLimitQueue(row.queue),
      child: related(awaitedChildOf(row.progress)),
      progress:
        row.progress === null || awaitedChildOf(row.progress)
          ? undefined
          : shown(row.progress, redactor),
      leasedUntil: row.leasedUntil,
      leasedBy: row.leasedBy,
      errors: numberAttempts(shownErrors(row.errors, redactor, contextOf(row)), row.call),
      idempotencyKey: row.idempotencyKey,
      output: row.status === "done" ? shownOutput(row, row.output, redactor) : undefined,
      late: lateOf(row, redactor, contextOf(row)),
      found: row.found ?? undefined,
    })),
  };
}

/** Number a call's errors across all retries of its saga step, each of which is a separate call. */
export function numberAttempts(errors: readonly ShownError[], call: unknown): ShownError[] {
  return errors.map((error, at) => ({
    ...error,
    attempt: (error.attempt || at + 1) + earlierAttemptsOf(call),
  }));
}

/** Undefined unless the call is parked. A call in its backoff has a real next attempt. */
export function awaitedServiceOf(row: {
  readonly status: string;
  readonly gate: string | null;
  readonly parkedAt: Date | null;
}): string | undefined {
  const { status, gate, parkedAt } = row;
  return status === "pending" && gate && parkedAt ? serviceLabel(serviceOfTarget(gate)) : undefined;
}

/** @param mask - without it, the last lookup is left out */
export function pendingOf(
  row: {
    readonly status: string;
    readonly acceptedAt: Date | null;
    readonly pendingUntil: Date | null;
    readonly lastLookup?: unknown;
  },
  mask?: (error: string) => string,
): PendingSpan | undefined {
  const { status, acceptedAt: since, pendingUntil: until } = row;
  if (status !== "pending" || !since || !until) return undefined;
  return {
    since,
    until,
    lastLookup: mask && maskLastLookup(row.lastLookup as LastLookup | null, mask),
  };
}

export function itemCountsOf(items: unknown): ItemCounts | undefined {
  const { total, succeeded = 0, failed = 0 } = (items ?? {}) as Partial<ItemCounts>;
  return total === undefined ? undefined : { total, succeeded, failed };
}

type Attempt = { readonly idempotencyKey: string; readonly call: unknown };

/**
 * A lookup of the context whose secrets a call's errors may quote. An attempt of a saga's step that has lost its copy gets
 * that of another attempt; the latest always has one.
 */
export function contextsOf(attempts: readonly Attempt[]): (attempt: Attempt) => unknown {
  const ownOf = ({ call }: Attempt): object | undefined => {
    const { context = {} } = (call ?? {}) as { readonly context?: object };
    return Object.keys(context ?? {}).length === 0 ? undefined : context;
  };
  const byKey = new Map(attempts.filter(ownOf).map((one) => [one.idempotencyKey, ownOf(one)]));
  return (attempt) => ownOf(attempt) ?? byKey.get(attempt.idempotencyKey);
}

function earlierAttemptsOf(call: unknown): number {
  return (call as { readonly earlierAttempts?: number } | null)?.earlierAttempts ?? 0;
}

type NamedCall = { readonly ref: string; readonly src: string };

/** A saga's `ref` is its step, with an item's index. A chart's generated `ref` is a path of states, which names no result. */
function shownOutput({ ref, src }: NamedCall, output: unknown, redactor: Redactor): Shown {
  const [step] = /^[^.:[]+(?=\[\d+\]$|$)/.exec(ref) ?? [];
  return shownResult(step ?? src, output, redactor);
}

function lateOf(
  row: NamedCall & { readonly late: unknown; readonly call: unknown },
  redactor: Redactor,
  context: unknown,
): LateResult | undefined {
  const { late, call } = row;
  if (late === null || typeof late !== "object") return undefined;
  const { at, output, error, attempt } = late as Readonly<Record<string, unknown>>;
  const [shownError] =
    error === undefined ? [] : shownErrors([{ message: error }], redactor, context);
  return {
    at: typeof at === "string" ? new Date(at) : undefined,
    output: output === undefined ? undefined : shownOutput(row, output, redactor),
    error: shownError?.message,
    attempt: typeof attempt === "number" ? attempt + earlierAttemptsOf(call) : undefined,
  };
}
