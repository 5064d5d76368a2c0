import { groupBy } from "../../../kernel/group-by.ts";
import { rankOf } from "../../../kernel/priority.ts";
import { inServingOrder, OLDEST_EVERY } from "../../../kernel/priority-order.ts";
import type { DeliveryRequest } from "../../../ports/engine-store.ts";
import type { DeliveryRecord } from "../../../ports/records.ts";
import type { ShardFence } from "../../../ports/step-commit.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { DeliveryRow } from "../rows.ts";
import { keyOf } from "../table.ts";
import { readTimerOrder } from "./timer-order.ts";

/**
 * The deliveries of the held shards, in id order, with their original envelope text. A shard whose lease was lost
 * yields none.
 */
export function readDeliveries(
  db: MemoryDatabase,
  project: string,
  request: DeliveryRequest,
): readonly DeliveryRecord[] {
  const { limit, claimWith, lanes } = request;
  const held = request.shards.filter((fence) => isHeld(db, project, fence));
  const fences = new Map(held.map((fence) => [fence.shard, fence]));
  const except = new Set(request.exceptIds);
  const isAsked = laneTest(request.lanes);
  const { envelopeBytesMax = Number.POSITIVE_INFINITY } = request;
  const order = readTimerOrder(db);
  const wanted = db.deliveries
    .rows()
    .filter(
      (row) =>
        row.project === project &&
        fences.has(row.shard) &&
        !except.has(String(row.id)) &&
        isAsked(row),
    )
    .sort((first, second) => first.id - second.id);
  const isReordered = wanted.length > limit && claimWith === undefined && lanes?.kind !== "only";
  const hasPriorities = isReordered && wanted.some(({ priority }) => priority !== undefined);
  return (hasPriorities ? pageByPriority(wanted, limit) : wanted.slice(0, limit)).map((row) => ({
    ...toRecord(db, row, fences.get(row.shard) as ShardFence),
    ...(order.waitsForTimer(row) ? { waitsForTimer: true } : {}),
    ...(row.envelope.length > envelopeBytesMax ? { envelope: "", isLarge: true } : {}),
  }));
}

/** The oldest tenth of a page, and then the lanes of the highest priorities, each from its start. In id order. */
function pageByPriority(rows: readonly DeliveryRow[], limit: number): readonly DeliveryRow[] {
  const oldestCount = Math.ceil(limit / OLDEST_EVERY);
  const laneOf = ({ sink, subject }: DeliveryRow): string => keyOf(sink, subject);
  const rest = groupBy(rows.slice(oldestCount), laneOf);
  const chosen = inServingOrder(rows, oldestCount, ({ priority }) => rankOf(priority));
  const lanes = [...groupBy(chosen.slice(oldestCount, limit), laneOf)].flatMap(([lane, own]) => {
    const lastId = Math.max(...own.map(({ id }) => id));
    return rest.get(lane)?.filter(({ id }) => id <= lastId) ?? [];
  });
  return [...rows.slice(0, oldestCount), ...lanes]
    .slice(0, limit)
    .sort((first, second) => first.id - second.id);
}

/** See `LaneStore.readEnvelopes`. */
export function readEnvelopes(
  db: MemoryDatabase,
  ids: readonly string[],
  bytesMax: number,
): readonly (string | undefined)[] {
  const byId = new Map(db.deliveries.rows().map((row) => [String(row.id), row.envelope]));
  const envelopes: (string | undefined)[] = [];
  let bytes = 0;
  for (const id of ids) {
    if (bytes >= bytesMax) break;
    envelopes.push(byId.get(id));
    bytes += byId.get(id)?.length ?? 0;
  }
  return envelopes;
}

function toRecord(db: MemoryDatabase, row: DeliveryRow, fence: ShardFence): DeliveryRecord {
  const { kind, sink, subject, topic, envelope, deliveries, attempts, errors } = row;
  const event = db.subscriptions.get(keyOf(topic, row.type, sink))?.event ?? undefined;
  return {
    id: String(row.id),
    fence,
    kind,
    sink,
    subject,
    topic,
    envelope,
    eventSeq: String(row.eventSeq),
    ...(event === undefined ? {} : { event }),
    ...(row.priority && { priority: row.priority }),
    deliveries,
    attempts,
    errors,
    dueInMs: Math.max(0, row.dueAtMs - db.nowMs()),
    waitedMs: Math.max(0, db.nowMs() - (db.events.get(keyOf(row.eventSeq))?.atMs ?? db.nowMs())),
  };
}

function isHeld(db: MemoryDatabase, project: string, { shard, token }: ShardFence): boolean {
  return String(db.shards.get(keyOf(project, shard))?.token) === token;
}

function laneTest(lanes: DeliveryRequest["lanes"]): (row: DeliveryRow) => boolean {
  if (lanes === undefined) return () => true;
  const names = new Set(lanes.names.map(({ machineId, subject }) => keyOf(machineId, subject)));
  return ({ sink, subject }) => names.has(keyOf(sink, subject)) === (lanes.kind === "only");
}
