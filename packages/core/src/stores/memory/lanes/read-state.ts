// The conditions of `STATUS_RULES` in memory. Their SQL counterparts are in `stores/postgres/instances`.

import { LATE_MS } from "../../../alerts/raised-within.ts";
import { deadEndsOf, handledEventsByState } from "../../../charts/dead-ends.ts";
import { chartGraph } from "../../../charts/graph.ts";
import { overdueStatesOf } from "../../../charts/overdue-tag.ts";
import { parseChart } from "../../../charts/parse-chart.ts";
import type { OpenCalls, StateReading, WaitingCall } from "../../../client/client-store.ts";
import { defaultEventName } from "../../../envelope/event-names.ts";
import {
  FAILED_START_AGE_MAX_MS,
  FAILED_START_EVENTS_MAX,
  FAILED_START_REASONS,
  type ShownStatus,
  STATUS_RULES,
  type StatusRule,
  type Stop,
  UNUSED_PAYMENT_REASONS,
} from "../../../kernel/display-status.ts";
import { isClosed } from "../../../kernel/next-gate.ts";
import { leftEffectsOf } from "../../../ledger/left-effects.ts";
import { isSerial } from "../../../operations/story/namesakes.ts";
import { isLimitQueue, isWithdrawn } from "../../../ports/call-limits.ts";
import { isCancelAfterTimer } from "../../../ports/cancel-after.ts";
import { awaitedChildOf } from "../../../ports/child-calls.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";
import { callIdOf } from "../../../ports/item-groups.ts";
import { KEPT_TIMER_EVENT } from "../../../ports/kept-events.ts";
import type { ModelStep } from "../../../sagas/saga-model.ts";
import { hasPausedRequest, hasRolledBack, isTerminated } from "../../../sagas/saga-state.ts";
import { PAUSED_DUE_AT_MS } from "../effects/put-effect.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { EffectRow, InstanceRow, LetterRow, TimerRow } from "../rows.ts";
import { keyOf } from "../table.ts";
import { loadWork } from "./load-work.ts";
import { readLedger } from "./read-ledger.ts";

/** An instance with its open calls, timers and open dead letters. */
interface Member extends InstanceRow {
  readonly calls: readonly EffectRow[];
  readonly timers: readonly TimerRow[];
  readonly letters: readonly LetterRow[];
}

/**
 * See `ClientStore.readState`. This store has no time budgets, so only late work or a tag makes an instance overdue.
 *
 * @param heldBecause - why the worker cannot run a chart
 */
export function readState(
  db: MemoryDatabase,
  key: InstanceKey,
  heldBecause: (chartId: number) => string | undefined,
): StateReading | undefined {
  const reading = readLedger(db, key);
  const instance = reading?.instance ?? loadWork(db, [key], []).instance(key);
  const [own] = findMember(db, key);
  if (instance === undefined || own === undefined) return undefined;
  const { status, phase } = own;
  if (status === "active") {
    const held = heldBecause(own.chartId) !== undefined;
    const stop = held || phase === "failed" ? undefined : stopOf(db, own);
    const shownStatus = firstOf(STATUS_RULES.whileActive, {
      held,
      failed: phase === "failed",
      stuck:
        (hasNoPendingWork(own) && (needsOperator(own) || isInDeadEnd(db, own))) ||
        (hasNoPendingWork({ ...own, timers: [] }) &&
          (awaitsDeadEvent(db, own) || hasFailedStart(db, own))),
      overdue: hasLateWork(db, own) || isInOverdueState(db, own),
      retrying: retryingWorkOf(own, reading?.saga.steps ?? []).length > 0,
      compensating: phase === "compensating",
    });
    const waits = waitsOf(db, own, reading !== undefined);
    return { ...reading, instance, shownStatus: stop ?? shownStatus, waits };
  }
  const family = [own, ...descendantsOf(db, key).flatMap((child) => findMember(db, child))];
  const doubts = family.flatMap(({ letters }) => letters.filter(isUnknownOutcome));
  const isInDoubt = doubts.length > 0 || family.slice(1).some(hasNotCompensated);
  const shownStatus = firstOf(STATUS_RULES.afterEnd, {
    in_doubt: phase === "completed" && isInDoubt,
    completed: phase === "completed",
    failed: phase === "failed",
    terminated: isTerminated(own, reading !== undefined),
    needs_decision: isInDoubt
      ? !family.some(hasNotCompensated) &&
        doubts.every(({ errors }) => errors.at(-1)?.name === "LateSuccess")
      : family.some(({ letters }) => letters.some(isUnusedPayment)),
    outcome_unknown: isInDoubt,
    effect_remains:
      hasRolledBack(own) && leftEffectsOf(key.machineId, reading?.ledger ?? []).length > 0,
    cancelled: status === "cancelled",
  });
  return { ...reading, instance, shownStatus };
}

/** See {@link OpenCalls}. */
export function readOpenCalls(
  db: MemoryDatabase,
  key: InstanceKey,
  steps: readonly ModelStep[],
): OpenCalls {
  const own = findMember(db, key);
  const calls = own.flatMap((member) => member.calls).filter(({ kind }) => kind === "invoke");
  return {
    retrying: own.flatMap((member) => retryingWorkOf(member, steps)),
    accepted: refsOf(calls.filter((call) => isPending(call) && call.accepted)),
    stopped: refsOf(calls.filter((call) => call.status === "dead" || stopBelow(db, [call]))),
  };
}

/** The first call of each step that waits for its service: a parked one, or else the one that is due first. */
function waitsOf(db: MemoryDatabase, { calls }: Member, isSaga: boolean): readonly WaitingCall[] {
  const dueOf = (call: EffectRow): number => (call.parkedAtMs === undefined ? call.dueAtMs : 0);
  const waits = calls
    .filter(isPending)
    .toSorted((one, other) => dueOf(one) - dueOf(other))
    .flatMap((call): WaitingCall[] => {
      if (call.gate === undefined || call.kind !== "invoke") return [];
      const { target, part } = call.gate;
      const stored = db.pauses.get(keyOf(call.project, target));
      const pause = stored && (stored.endsAtMs ?? Infinity) > db.nowMs() ? stored : null;
      const { state } = db.gates.get(keyOf(call.project, target, part)) ?? {};
      const nextProbeAtMs = Math.max(state?.nextProbeAtMs ?? 0, dueOf(call));
      const outage = isClosed(state) ? { nextProbeAtMs } : null;
      if (call.parkedAtMs === undefined && !pause && !outage) return [];
      return [{ name: isSaga ? callIdOf(call.ref) : call.src, wait: { target, pause, outage } }];
    });
  const names = [...new Set(waits.map(({ name }) => name))].sort();
  return names.flatMap((name) => waits.find((one) => one.name === name) ?? []);
}

function refsOf(calls: readonly EffectRow[]): readonly string[] {
  return [...new Set(calls.map(({ ref }) => callIdOf(ref)))].sort();
}

/** The instances that an instance has run as children, directly or through other children. */
export function descendantsOf(db: MemoryDatabase, key: InstanceKey): readonly InstanceKey[] {
  const children = childrenOf(db.effects.rows().filter(isOf(key)));
  return children.flatMap((child) => [child, ...descendantsOf(db, child)]);
}

function childrenOf(calls: readonly EffectRow[]): readonly InstanceKey[] {
  const children = calls.flatMap(
    ({ progress = "null" }) => awaitedChildOf(JSON.parse(progress)) ?? [],
  );
  return [...new Map(children.map((child) => [child.subject, child])).values()];
}

function firstOf<Tested extends ShownStatus>(
  { order, otherwise }: StatusRule<Tested>,
  conditions: Readonly<Record<Tested, boolean>>,
): ShownStatus {
  return order.find((status) => conditions[status]) ?? otherwise;
}

function isOf({ machineId, subject }: InstanceKey) {
  return (row: { readonly machineId?: string; readonly subject: string }): boolean =>
    row.machineId === machineId && row.subject === subject;
}

function findMember(db: MemoryDatabase, key: InstanceKey): readonly Member[] {
  const row = db.instances.get(keyOf(key.machineId, key.subject));
  if (row === undefined) return [];
  const calls = db.openEffects.rows().filter(isOf(key));
  const timers = db.timers.rows().filter(isOf(key));
  const letters = db.letters
    .rows()
    .filter((letter) => isOf(key)(letter) && letter.resolvedAtMs === undefined);
  return [{ ...row, calls, timers, letters }];
}

function isPending({ status }: EffectRow): boolean {
  return status === "pending";
}

function isUnknownOutcome({ reason }: LetterRow): boolean {
  return reason === "unknown_outcome";
}

/** Whether a dead letter holds an unused event of a wait with a compensation. */
export function isUnusedPayment({ reason, errors }: LetterRow): boolean {
  return UNUSED_PAYMENT_REASONS.includes(reason) && errors.some((one) => one.isOfCompensatedWait);
}

function hasNotCompensated({ phase }: Member): boolean {
  return phase === "failed" || phase === "compensating";
}

function hasNoPendingWork({ calls, timers }: Member): boolean {
  const canAdvance = ({ dueAtMs, progress }: EffectRow): boolean =>
    dueAtMs < PAUSED_DUE_AT_MS || progress !== undefined;
  return (
    timers.every((timer) => timer.event === KEPT_TIMER_EVENT || isCancelAfterTimer(timer)) &&
    !calls.filter(isPending).some(canAdvance)
  );
}

function hasStoppedStep({ states, calls }: Member): boolean {
  return hasPausedRequest({ states }) || calls.some(({ status }) => status === "dead");
}

function needsOperator(member: Member): boolean {
  const isDeadInput = ({ revision, reason, source }: LetterRow): boolean =>
    revision === member.revision &&
    reason === "max_attempts" &&
    (source === "envelope" || source === "state");
  return hasStoppedStep(member) || member.letters.some(isDeadInput);
}

function isInDeadEnd(db: MemoryDatabase, { machineId, subject, chartId, states }: Member): boolean {
  const stored = db.charts.rows().find(({ id }) => id === chartId);
  const deadEnds = stored && deadEndsOf(parseChart(stored.chart));
  return (
    states.every((state) => deadEnds?.includes(state)) &&
    !db.deliveries.rows().some((row) => row.sink === machineId && row.subject === subject)
  );
}

function awaitsDeadEvent(db: MemoryDatabase, own: Member): boolean {
  const events = own.letters
    .filter(({ source }) => source === "envelope")
    .filter(({ reason, revision }) =>
      reason === "max_attempts"
        ? revision === own.revision
        : ["unused_event", "early_event", "no_instance", "corrupt"].includes(reason),
    )
    .map(
      ({ topic = "", eventType }) =>
        db.subscriptions.get(keyOf(topic, eventType, own.machineId))?.event ??
        defaultEventName(eventType),
    );
  const stored = db.charts.rows().find(({ id }) => id === own.chartId);
  if (events.length === 0 || !stored) return false;
  const taken = handledEventsByState(parseChart(stored.chart));
  return own.states.some((state) => events.some((event) => taken[state]?.includes(event)));
}

function hasFailedStart(db: MemoryDatabase, own: Member): boolean {
  const failed = db.letters
    .rows()
    .filter((one) => one.source === "envelope" && one.resolvedAtMs === undefined)
    .filter(({ reason }) => FAILED_START_REASONS.includes(reason))
    .filter(({ machineId, subject }) => machineId && !db.instances.get(keyOf(machineId, subject)));
  return (
    failed.length > 0 &&
    db.events
      .rows()
      .filter(
        ({ subject, atMs }) =>
          subject === own.subject && atMs > own.startedAtMs - FAILED_START_AGE_MAX_MS,
      )
      .slice(-FAILED_START_EVENTS_MAX)
      .filter(({ id, topic, type }) =>
        failed.some(
          (one) => one.envelopeId === id && one.topic === topic && one.eventType === type,
        ),
      )
      .some(
        ({ seq, source }) =>
          !isSerial(own.subject) ||
          source === `xsm/${own.machineId}` ||
          db.history.rows().some((step) => isOf(own)(step) && step.causeSeq === String(seq)),
      )
  );
}

function isInOverdueState(db: MemoryDatabase, { chartId, states }: Member): boolean {
  const stored = db.charts.rows().find(({ id }) => id === chartId);
  const overdue = stored ? overdueStatesOf(chartGraph(parseChart(stored.chart))) : [];
  return states.some((state) => overdue.includes(state));
}

function hasLateWork(db: MemoryDatabase, { calls, timers }: Member): boolean {
  const nowMs = db.nowMs();
  const waiting = calls.filter(
    (call) =>
      isPending(call) &&
      !isLimitQueue(call.queue) &&
      !isWithdrawn(call) &&
      (call.leasedUntilMs ?? -Infinity) < nowMs,
  );
  return [...timers, ...waiting].some(({ dueAtMs }) => dueAtMs < nowMs - LATE_MS);
}

function isPaused(member: Member): boolean {
  return hasStoppedStep(member) && member.letters.some(({ reason }) => reason === "paused");
}

function stopOf(db: MemoryDatabase, own: Member): Stop | undefined {
  if (isPaused(own)) return hasLateWork(db, own) ? undefined : "paused";
  return stopBelow(db, own.calls);
}

/** The `Stop` of the child sagas that these calls wait for, or of one further down. */
function stopBelow(db: MemoryDatabase, awaiting: readonly EffectRow[]): Stop | undefined {
  const below = ({ calls }: Pick<Member, "calls">): readonly Member[] =>
    childrenOf(calls.filter(isPending))
      .flatMap((child) => findMember(db, child))
      .flatMap((child) => [child, ...below(child)]);
  const awaited = below({ calls: awaiting }).filter(({ status }) => status === "active");
  if (awaited.some(isPaused)) return "paused";
  return awaited.some((one) => needsOperator(one) && hasNoPendingWork(one)) ? "stuck" : undefined;
}

function retryingWorkOf({ calls, timers }: Member, steps: readonly ModelStep[]): readonly string[] {
  const isRetried = (row: EffectRow): boolean => {
    const { earlierAttempts, actor } = JSON.parse(row.call);
    const hasRecovered = row.leasedBy !== undefined && actor?.kind === "callback";
    const isOpen = !row.accepted && !isWithdrawn(row) && row.dueAtMs < PAUSED_DUE_AT_MS;
    const hasFailed = row.errors.length > 0 || earlierAttempts !== undefined;
    const isParked = row.parkedAtMs !== undefined;
    return row.kind === "invoke" && (isParked || (isOpen && hasFailed && !hasRecovered));
  };
  return [
    ...steps.flatMap(({ name, retryTimer }) =>
      timers.some(({ ref }) => ref === retryTimer) ? name : [],
    ),
    ...refsOf(calls.filter(isPending).filter(isRetried)),
  ];
}
