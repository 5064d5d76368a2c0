import { groupBy } from "../../../kernel/group-by.ts";
import { awaitedReceivers } from "../../../operations/diagnosis/awaited-receivers.ts";
import {
  judgeWait,
  mayBeQuiet,
  withBrokerFacts,
} from "../../../operations/diagnosis/step-summary.ts";
import {
  HISTORY_MS,
  isExpectedToGoOn,
  PEERS_MIN,
} from "../../../operations/diagnosis/usual-step.ts";
import type { PausedComparison, Usually } from "../../../operations/diagnosis/usually.ts";
import { isConfirmedBy } from "../../../operations/incidents/stall-rule.ts";
import type { NewAddress } from "../../../receivers/new-addresses.ts";
import { type ReceiverState, whereIsMessage } from "../../../receivers/receiver-state.ts";
import { readReceiverStates } from "../projects/receiver-readings.ts";
import type { Sql } from "../sql.ts";
import {
  listObservedSteps,
  type ObservedStep,
  readWaits,
  type WaitingOrder,
} from "./list-observed-steps.ts";
import { listUnobserved } from "./read-usually.ts";

/** Per group. */
const LISTED_MAX = 100;

const PROGRESS = `
  SELECT EXISTS (SELECT FROM sagascope.observed_order) AS "hasOrders",
         EXISTS (SELECT FROM sagascope.observed_step WHERE summary -> 'usual' IS NOT NULL OR (summary ->> 'isEnd')::boolean) AS "hasVerdicts"`;

/** The quiet orders that have the same last event, and the same most frequent next one. */
interface QuietGroup {
  readonly count: number;
  /** The evidence for the order that has waited longest. */
  readonly usually: Usually;
  /** The receivers that these orders wait for. */
  readonly receivers: readonly ReceiverState[];
  /** Set if they are listed only because their messages wait in a stuck queue. */
  readonly isQueued?: boolean;
  /** The longest wait first. A long list is cut. */
  readonly orders: readonly WaitingOrder[];
}

/** The observed orders without an instance that have gone quiet. */
export interface QuietOrders extends PausedComparison {
  /** The largest first. */
  readonly groups: readonly QuietGroup[];
  /** Orders with too few similar ones for a verdict, which have stopped where most of those went on; and queued ones. */
  readonly possible: readonly QuietGroup[];
  /** Set if an order is listed. */
  readonly newAddresses?: readonly NewAddress[];
  readonly hasOrders: boolean;
  /** Whether any step has had enough orders for a verdict. */
  readonly hasVerdicts: boolean;
  readonly at: Date;
}

/** `sql` must see every event, because an order would otherwise seem to lack the hidden ones. */
export async function listQuietOrders(sql: Sql): Promise<QuietOrders> {
  const { steps, ...state } = await listObservedSteps(sql, { oldestMax: LISTED_MAX });
  const receivers = await readReceiverStates(sql);
  const nowMs = state.at.getTime();
  const all = steps.flatMap((step) => groupOf(step, receivers, nowMs));
  for (const step of steps)
    all.push(
      ...(await withFirstOrders(sql, step, nowMs)).flatMap((one) => groupOf(one, receivers, nowMs)),
    );
  const groups = merged(all.filter(({ usually }) => usually.verdict === "quiet"));
  const possible = merged(all.filter(({ usually }) => mayBeQuiet(usually)));
  for (const step of steps) possible.push(...(await queuedAt(sql, step, receivers, nowMs)));
  const [progress] = await sql.query<Pick<QuietOrders, "hasOrders" | "hasVerdicts">>(
    "check for orders",
    PROGRESS,
  );
  return {
    ...{ hasOrders: false, hasVerdicts: false, ...progress, ...state, groups, possible },
    ...(groups.length + possible.length > 0 && { newAddresses: await listUnobserved(sql) }),
  };
}

/** The orders of a step that is not otherwise listed, such as the last, if an incident counts them as waiting in a stuck queue. */
async function queuedAt(
  sql: Sql,
  step: ObservedStep,
  states: readonly ReceiverState[],
  nowMs: number,
): Promise<QuietGroup[]> {
  const { reading } = awaitedReceivers(step, states).find((one) => isConfirmedBy(one, step)) ?? {};
  const [own] = [groupOf(step, states, nowMs)].flat();
  if (!reading || !own || own.usually.verdict === "quiet" || mayBeQuiet(own.usually)) return [];
  const fromMs = Math.max(reading.emptyAtMs ?? 0, reading.clearedAtMs ?? 0, nowMs - HISTORY_MS);
  const due = await readWaits(sql, step.id, [[fromMs, nowMs]], LISTED_MAX, nowMs);
  // If the queue was never seen empty, it may hold any of them.
  if (due.total > reading.backlog) return [];
  return [groupOf({ ...step, due }, states, nowMs)]
    .flat()
    .map((one) => ({ ...one, isQueued: true }));
}

/** The step with the orders from before any went on. If there are many, the process used to end there. */
async function withFirstOrders(
  sql: Sql,
  step: ObservedStep,
  nowMs: number,
): Promise<ObservedStep[]> {
  const { usual } = step.summary;
  if (!isExpectedToGoOn(usual)) return [];
  const due = await readWaits(
    sql,
    step.id,
    [[nowMs - HISTORY_MS, usual.sinceMs]],
    PEERS_MIN,
    nowMs,
  );
  return due.total < PEERS_MIN ? [{ ...step, due }] : [];
}

function groupOf(
  step: ObservedStep,
  states: readonly ReceiverState[],
  nowMs: number,
): QuietGroup | [] {
  const { total, oldest, newest } = step.due;
  if (oldest[0] === undefined) return [];
  const receivers = awaitedReceivers(step, states);
  const storedAtMs = newest.find(({ isWaiting }) => isWaiting)?.storedAtMs ?? 0;
  const usually = withBrokerFacts(
    judgeWait(step.after, nowMs - oldest[0].waitedMs, step.summary, nowMs),
    receivers.map((one) => ({ message: whereIsMessage(one, storedAtMs) })),
  );
  return { count: total, usually, receivers, orders: oldest };
}

/** Several steps can end with one event. With parallel steps, they can lack different ones. */
function merged(groups: readonly QuietGroup[]): QuietGroup[] {
  const placeOf = ({ usually: { after, next, isUnconfirmed } }: QuietGroup): string =>
    JSON.stringify([after, { ...next[0], count: undefined }, isUnconfirmed]);
  const longestFirst = groups.toSorted(
    (one, other) => other.usually.waitedMs - one.usually.waitedMs,
  );
  return [...groupBy(longestFirst, placeOf).values()]
    .flatMap((same) => {
      const count = same.reduce((sum, one) => sum + one.count, 0);
      const orders = same.flatMap((one) => one.orders).sort((a, b) => b.waitedMs - a.waitedMs);
      return same[0] ? { ...same[0], count, orders: orders.slice(0, LISTED_MAX) } : [];
    })
    .sort((one, other) => other.count - one.count);
}
