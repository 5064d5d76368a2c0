import type { RecentReceipt } from "../../inbox/receipt.ts";
import { findRepeatQuery } from "../../planner/events/repeats.ts";
import type { PlanEnvironment } from "../../planner/plan-environment.ts";
import type { PreparedWork } from "../../planner/plan-work.ts";
import { NOTHING_LOADED, type PlanningData } from "../../planner/planning-data.ts";
import { mayBeContradicted } from "../../planner/saga/contradicted-step.ts";
import type { UndoFacts } from "../../planner/saga/decide-undo.ts";
import { isItem } from "../../planner/saga/item-groups.ts";
import { isUnawaitedReply } from "../../planner/saga/plan-reply.ts";
import { isUndoRequest } from "../../planner/saga/undo-request.ts";
import { receiptKeysOf } from "../../planner/work/dedup.ts";
import { laneKey, laneOf } from "../../planner/work/work.ts";
import type { InstanceKey, LaneStore, ReceiptKey } from "../../ports/engine-store.ts";
import type { FirstStart } from "../../ports/first-start.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import type { InstanceRecord, PastLetter, ReadMember } from "../../ports/records.ts";
import { runOf, stepCallsOf } from "../../ports/saga-snapshot.ts";
import type { RedeliveryWatch } from "../lanes/redelivery-watch.ts";
import type { InstanceCache, KnownInstance } from "./instance-cache.ts";
import { readFirstStart } from "./read-first-start.ts";
import { readLine } from "./read-line.ts";
import { readUndoFacts } from "./read-undo-facts.ts";
import { isUndoneAbove } from "./undone-above.ts";

export interface LoadDependencies {
  readonly env: PlanEnvironment;
  readonly store: Pick<
    LaneStore,
    | "load"
    | "firstKeyTag"
    | "findLedger"
    | "findLetter"
    | "findPastLetters"
    | "findMembers"
    | "findFirstStart"
    | "findRecentReceipts"
  >;
  /** Load chart versions into the catalog before planning. */
  readonly prepareCharts: (chartIds: readonly number[]) => Promise<void>;
  readonly cache: Pick<InstanceCache, "find">;
  readonly redeliveries: Pick<RedeliveryWatch, "areExpected">;
  /** The size of the snapshots from which {@link loadUnknown} leaves further instances out. */
  readonly loadBytesMax?: number;
}

/** The data for planning, and how fresh it is. */
export interface Loaded {
  readonly work: PlanningData;
  /** Lanes whose instance came from the cache. */
  readonly fromCache: Pick<ReadonlySet<string>, "has">;
  readonly askedInbox: boolean;
  /** The items that cannot be planned, because their instances were left out. */
  readonly leftOut: readonly PreparedWork[];
}

/**
 * Read only uncached instances, and receipts only while redeliveries are expected. An instance that is cached as missing is
 * assumed to be its subject's first. If it is not, its commit fails as that of a redelivery does, and has the same effect here.
 */
export async function loadUnknown(
  deps: LoadDependencies,
  prepared: readonly PreparedWork[],
): Promise<Loaded> {
  const lanes = lanesOf(prepared);
  const known = new Map<string, KnownInstance>();
  const unknown: InstanceKey[] = [];
  const askedInbox = deps.redeliveries.areExpected();
  for (const lane of lanes) {
    const instance = deps.cache.find(lane);
    if (instance === undefined || (instance === "none" && askedInbox)) unknown.push(lane);
    else known.set(laneKey(lane), instance);
  }
  const receipts = askedInbox ? prepared.flatMap(receiptKeyOf) : [];
  const isKnown = unknown.length + receipts.length === 0;
  const stored = isKnown
    ? undefined
    : await deps.store.load(uniqueKeys(unknown), receipts, deps.loadBytesMax);
  const instanceOf = (key: InstanceKey) => {
    const instance = known.get(laneKey(key)) ?? stored?.instance(key);
    return instance === "none" ? undefined : instance;
  };
  const work: PlanningData = {
    ...NOTHING_LOADED,
    instance: instanceOf,
    receipt: (key) => stored?.receipt(key),
    preStartEvents: (key) => stored?.preStartEvents(key) ?? [],
    firstStart: () => "unread",
    recentReceipts: () => "unread",
    keyTag: (key) => (known.has(laneKey(key)) ? deps.store.firstKeyTag() : stored?.keyTag(key)),
  };
  await prepareChartsOf(deps, lanes, work);
  const late = lanesWithLedgers(prepared, work);
  const whole = late.length === 0 ? work : await withLedgers(deps, late, work, prepared);
  const leftOut = stored
    ? prepared.filter((item) => lanesOf([item]).some((lane) => stored.isLeftOut(lane)))
    : [];
  return { work: whole, fromCache: known, askedInbox, leftOut };
}

/** Read all planning data from the store, bypassing the cache. */
export async function load(
  deps: LoadDependencies,
  prepared: readonly PreparedWork[],
): Promise<PlanningData> {
  const lanes = lanesOf(prepared);
  const stored = await deps.store.load(uniqueKeys(lanes), prepared.flatMap(receiptKeyOf));
  const work = { ...NOTHING_LOADED, ...stored };
  await prepareChartsOf(deps, lanes, work);
  const starts = new Map<string, FirstStart | undefined>();
  const recent = new Map<string, readonly RecentReceipt[]>();
  for (const { work: item, decoded, dedup } of prepared) {
    if (item.kind !== "delivery") continue;
    const lane = laneOf(item);
    const received = { instance: work.instance(lane), decoded, event: item.delivery.event };
    starts.set(laneKey(lane), await readFirstStart(deps.env, deps.store, received));
    const query =
      decoded &&
      dedup &&
      findRepeatQuery(deps.env, { ...received, decoded, dedup, delivery: item.delivery });
    if (query)
      recent.set(laneKey(lane), await deps.store.findRecentReceipts(query.scope, query.event));
  }
  const whole = await withLedgers(deps, lanesWithLedgers(prepared, work), work, prepared);
  return {
    ...whole,
    firstStart: (key) => starts.get(laneKey(key)),
    recentReceipts: (key) => recent.get(laneKey(key)),
  };
}

/** Instances whose ledger the planner needs, to judge an undo or a late reply, or to stop a request after a contradicted step. */
function lanesWithLedgers(
  prepared: readonly PreparedWork[],
  loaded: PlanningData,
): readonly InstanceRecord[] {
  return prepared.flatMap((item) => {
    const { work, decoded } = item;
    const instance = needsInstance(work) ? loaded.instance(laneOf(work)) : undefined;
    if (instance === undefined) return [];
    const isLate = decoded?.kind === "decoded" && isUnawaitedReply(decoded.envelope, instance);
    return isLate || isUndo(item) || (mayBeContradicted(instance) && hasRequests(instance))
      ? instance
      : [];
  });
}

function isUndo({ work, decoded }: PreparedWork): boolean {
  const type = decoded?.kind === "decoded" ? decoded.envelope.type : undefined;
  return work.kind === "delivery" && isUndoRequest(type, work.delivery.topic);
}

async function withLedgers(
  deps: LoadDependencies,
  lanes: readonly InstanceRecord[],
  loaded: PlanningData,
  prepared: readonly PreparedWork[],
): Promise<PlanningData> {
  const { store } = deps;
  const undone = new Set(lanesOf(prepared.filter(isUndo)).map(laneKey));
  const undos = new Map<string, UndoFacts>();
  const ledgers = new Map<string, readonly LedgerEntry[] | undefined>();
  const undoneAbove = new Set<string>();
  const letters = new Map<string, readonly PastLetter[] | undefined>();
  const lines = new Map<string, readonly ReadMember[]>();
  for (const lane of lanes) {
    // The plan uses the instance that was loaded, which may be older than this read.
    const line = await readLine(store, lane);
    lines.set(
      laneKey(lane),
      line.map((one) => (one.callKey ? one : { ...one, instance: lane })),
    );
    ledgers.set(laneKey(lane), await store.findLedger(lane));
    letters.set(laneKey(lane), await store.findPastLetters(lane));
    if (await isUndoneAbove(store, lane)) undoneAbove.add(laneKey(lane));
    if (undone.has(laneKey(lane)))
      undos.set(laneKey(lane), await readUndoFacts(deps, lane, line, ledgers.get(laneKey(lane))));
  }
  return {
    ...loaded,
    ledger: (key) => ledgers.get(laneKey(key)),
    isUndoneAbove: (key) => undoneAbove.has(laneKey(key)),
    undo: (key) => undos.get(laneKey(key)),
    line: (key) => lines.get(laneKey(key)),
    pastLetters: (key) => letters.get(laneKey(key)),
  };
}

async function prepareChartsOf(
  deps: LoadDependencies,
  lanes: readonly InstanceKey[],
  work: PlanningData,
): Promise<void> {
  const chartIds = new Set(lanes.map((lane) => work.instance(lane)?.chartId));
  await deps.prepareCharts([...chartIds].filter((id) => id !== undefined));
}

/**
 * The lanes whose instances must be loaded. Relay results have no instance. The result of a `forEach` item is planned
 * without its instance, because the snapshot contains all the items and may be large.
 */
function lanesOf(prepared: readonly PreparedWork[]): readonly InstanceKey[] {
  return prepared.filter(({ work }) => needsInstance(work)).map(({ work }) => laneOf(work));
}

function needsInstance(work: PreparedWork["work"]): boolean {
  return work.kind !== "relay-result" && (work.kind !== "effect-result" || !isItem(work.effect));
}

/** Only the run of a saga with a request step has an origin. */
function hasRequests({ snapshot }: InstanceRecord): boolean {
  // A run has no origin if it began on a chart without requests, or in a release before 0.4.
  return (
    runOf(snapshot)?.origin !== undefined ||
    Object.values(stepCallsOf(snapshot) ?? {}).some(({ requestId }) => requestId !== undefined)
  );
}

function uniqueKeys(lanes: readonly InstanceKey[]): readonly InstanceKey[] {
  return [...new Map(lanes.map((lane) => [laneKey(lane), lane])).values()];
}

function receiptKeyOf({ dedup }: PreparedWork): readonly ReceiptKey[] {
  return receiptKeysOf(dedup);
}
