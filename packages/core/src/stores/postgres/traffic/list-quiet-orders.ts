import { groupBy } from "../../../kernel/group-by.ts";
import { findCulprit } from "../../../operations/diagnosis/culprit.ts";
import {
  judgeWait,
  mayBeQuiet,
  withBrokerFacts,
} from "../../../operations/diagnosis/step-summary.ts";
import {
  HISTORY_MS,
  isExpectedToGoOn,
  PEERS_MIN,
  type TimeRange,
} from "../../../operations/diagnosis/usual-step.ts";
import type { PausedComparison, Usually } from "../../../operations/diagnosis/usually.ts";
import type { NewAddress } from "../../../receivers/new-addresses.ts";
import type { ReceiverState } from "../../../receivers/receiver-state.ts";
import { readStoredStalls, type StoredStall } from "../incidents/judge-stalls.ts";
import { readReceiverStates } from "../projects/receiver-readings.ts";
import type { Sql } from "../sql.ts";
import { listObservedSteps, type ObservedStep } from "./list-observed-steps.ts";
import { listUnobserved } from "./read-usually.ts";
import { rangesOf, readWaits, type WaitingOrder } from "./read-waits.ts";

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
  /** The culprit or, if the evidence does not identify one, all candidates. */
  readonly receivers: readonly ReceiverState[];
  /** The incident that counts these orders. */
  readonly stall?: Pick<StoredStall, "key" | "isInQueue" | "isOvertaken">;
  /** The longest wait first. A long list is cut. */
  readonly orders: readonly WaitingOrder[];
}

/** The observed orders without an instance that have gone quiet. */
export interface QuietOrders extends PausedComparison {
  /** The largest first. */
  readonly groups: readonly QuietGroup[];
  /**
   * Orders that have stopped where most similar orders advanced, but have too few of those for a verdict. Also the orders of an
   * incident whose verdict is not `quiet`.
   */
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
  const stalls = await readStoredStalls(sql);
  const all: QuietGroup[] = [];
  for (const step of steps) all.push(...(await groupsAt(sql, step, stalls, receivers, nowMs)));
  const groups = merged(all.filter(({ usually }) => usually.verdict === "quiet"));
  const possible = merged(
    all.filter(({ usually, stall }) => (stall ? usually.verdict !== "quiet" : mayBeQuiet(usually))),
  );
  const [progress] = await sql.query<Pick<QuietOrders, "hasOrders" | "hasVerdicts">>(
    "check for orders",
    PROGRESS,
  );
  return {
    ...{ hasOrders: false, hasVerdicts: false, ...progress, ...state, groups, possible },
    ...(groups.length + possible.length > 0 && { newAddresses: await listUnobserved(sql) }),
  };
}

/**
 * Divide a step's waiting orders into up to three groups: those that an incident counts, the other due ones, and those that
 * arrived before any order had advanced from the step.
 */
async function groupsAt(
  sql: Sql,
  step: ObservedStep,
  stalls: readonly StoredStall[],
  states: readonly ReceiverState[],
  nowMs: number,
): Promise<QuietGroup[]> {
  const { receivers, stuck } = findCulprit(step, states);
  const groupOf = ({ total, oldest }: ObservedStep["due"], isHeld: boolean): QuietGroup[] =>
    oldest.slice(0, 1).map(({ waitedMs }) => {
      const usually = judgeWait(step.after, nowMs - waitedMs, step.summary, nowMs);
      return { count: total, usually: withBrokerFacts(usually, isHeld), receivers, orders: oldest };
    });
  const found = stalls.find(({ ranges }) => ranges?.[step.id]);
  const range = found?.ranges?.[step.id];
  const read = (ranges: readonly TimeRange[]) => readWaits(sql, step.id, ranges, LISTED_MAX, nowMs);
  const readOthers = (ranges: readonly TimeRange[]) =>
    read(range ? ranges.flatMap((one) => without(one, range)) : ranges);

  const groups: QuietGroup[] = [];
  if (found && range) {
    const { key, isInQueue, isOvertaken } = found;
    for (const group of groupOf(await read([range]), isInQueue || isOvertaken === true))
      groups.push({ ...group, stall: { key, isInQueue, isOvertaken } });
    groups.push(...groupOf(await readOthers(rangesOf(step.summary, nowMs)), false));
  } else groups.push(...groupOf(step.due, stuck.length > 0 && stuck.length === receivers.length));
  const { usual } = step.summary;
  if (!isExpectedToGoOn(usual)) return groups;
  // If many orders arrived before the first one advanced, the process used to end at this step, so leave them out.
  const first = await readOthers([[nowMs - HISTORY_MS, usual.sinceMs]]);
  return first.total < PEERS_MIN ? [...groups, ...groupOf(first, false)] : groups;
}

function without([fromMs, toMs]: TimeRange, [cutFromMs, cutToMs]: TimeRange): TimeRange[] {
  const parts: TimeRange[] = [
    [fromMs, Math.min(toMs, cutFromMs)],
    [Math.max(fromMs, cutToMs), toMs],
  ];
  return parts.filter(([low, high]) => low < high);
}

/** Several steps can end with one event. With parallel steps, they can lack different ones. */
function merged(groups: readonly QuietGroup[]): QuietGroup[] {
  const placeOf = ({ usually: { after, next, isUnconfirmed }, stall }: QuietGroup): string =>
    JSON.stringify([after, { ...next[0], count: undefined }, isUnconfirmed, stall?.key]);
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
