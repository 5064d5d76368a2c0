import { OLDEST_EVERY } from "../../../kernel/priority-order.ts";
import type { DeliveryRequest } from "../../../ports/engine-store.ts";
import type { DeliveryRecord } from "../../../ports/records.ts";
import type { ShardFence } from "../../../ports/step-commit.ts";
import type { SqlSession } from "../sql.ts";
import { type StatementValue, type TextRow, toArrayLiteral } from "../statement.ts";
import { tokensByShard } from "../tokens-by-shard.ts";
import type { DeliveryFloor, QueueView } from "./delivery-floor.ts";
import { isDeliveryRow, toDeliveryRecord } from "./delivery-row.ts";
import { holdDeliveries } from "./hold-deliveries.ts";
import {
  READ_AND_CLAIM,
  READ_AND_CLAIM_ANY,
  READ_BY_PRIORITY,
  READ_HEAD,
  READ_LANES,
  READ_SHARDS,
  SKIPPED,
} from "./read-deliveries-sql.ts";

/** How many rows of other workers or excluded lanes are scanned before falling back to per-shard reads. */
const SKIPPED_ROWS_MAX = 1_000;

/** The reading worker and its connections. */
export interface Reader {
  readonly sql: SqlSession;
  /** A session with asynchronous commit, for reads that also claim. */
  readonly relaxed: SqlSession;
  readonly floor: DeliveryFloor;
  readonly project: string;
  readonly workerId: string;
}

/**
 * The deliveries of the held shards in id order, with their envelopes as sent. Returns none for a shard whose lease was
 * lost.
 */
export async function readDeliveries(
  reader: Reader,
  request: DeliveryRequest,
): Promise<readonly DeliveryRecord[]> {
  const { limit, exceptIds, claimWith, lanes } = request;
  if (lanes?.kind === "only") return readBeyond(reader, request, readLanes);
  // If per-shard floors exist, the head is known to be an excluded lane's backlog.
  const isHeadExcluded = reader.floor.shardFloors.find(lanes?.names ?? []) !== undefined;
  const scannedMax = limit + exceptIds.length + (isHeadExcluded ? 0 : SKIPPED_ROWS_MAX);
  const from = reader.floor.isAuditDue() ? "0" : reader.floor.id;
  const values = [...valuesOf(reader, request), scannedMax, from];
  const wantsAll = exceptIds.length + (lanes?.names.length ?? 0) === 0;
  const claiming = wantsAll ? READ_AND_CLAIM_ANY : READ_AND_CLAIM;
  const rows = await (claimWith === undefined
    ? send(reader.sql, READ_HEAD, request, values)
    : send(reader.relaxed, claiming, request, [...values, reader.workerId, claimWith]));
  const viewText = rows[0]?.[0];
  if (viewText === SKIPPED) return readFromStart(reader, request);
  // The view is missing only if the first delivery's event is missing. Read shard by shard instead, because the floor
  // must not be updated without a view.
  if (!viewText) return readBeyond(reader, request, readShards);
  const view = viewOf(viewText);
  if (view.lowestId !== undefined && BigInt(view.lowestId) < BigInt(reader.floor.id)) {
    reader.floor.reset();
  }
  reader.floor.learn(view);
  const page = view.hasMoreBehind
    ? await readBeyond(reader, request, readShards)
    : recordsOf(rows, request);
  return view.hasPriorities && page.length >= limit ? reorderPage(reader, request, page) : page;
}

/** Replace all but the oldest tenth of a full page with the lanes of the highest priorities. */
async function reorderPage(
  reader: Reader,
  request: DeliveryRequest,
  page: readonly DeliveryRecord[],
): Promise<readonly DeliveryRecord[]> {
  const oldest = page.slice(0, Math.ceil(request.limit / OLDEST_EVERY));
  const limit = request.limit - oldest.length;
  const exceptIds = [...request.exceptIds, ...oldest.map(({ id }) => id)];
  const rest = await readBeyond(reader, { ...request, limit, exceptIds }, readByPriority);
  return [...oldest, ...rest].sort((first, second) => Number(BigInt(first.id) - BigInt(second.id)));
}

function readFromStart(
  reader: Reader,
  request: DeliveryRequest,
): Promise<readonly DeliveryRecord[]> {
  reader.floor.reset();
  return readDeliveries(reader, request);
}

/**
 * Read shard by shard or lane by lane, for when the head of the table is full of rows that this worker does not want.
 */
async function readBeyond(
  reader: Reader,
  request: DeliveryRequest,
  read: typeof readShards,
): Promise<readonly DeliveryRecord[]> {
  const rows = await read(reader, request);
  if (rows[0]?.[0] === SKIPPED) return readFromStart(reader, request);
  const found = recordsOf(rows, request);
  const { claimWith } = request;
  if (claimWith !== undefined && found.length > 0) {
    const ids = found.map(({ id }) => id);
    await holdDeliveries(reader.relaxed, reader, [...claimWith, ...ids], false);
  }
  return found;
}

function readLanes(reader: Reader, request: DeliveryRequest): Promise<readonly TextRow[]> {
  return send(reader.sql, READ_LANES, request, [...valuesOf(reader, request), reader.floor.id]);
}

function readByPriority(reader: Reader, request: DeliveryRequest): Promise<readonly TextRow[]> {
  return send(reader.sql, READ_BY_PRIORITY, request, [
    ...valuesOf(reader, request),
    reader.floor.id,
  ]);
}

async function readShards(reader: Reader, request: DeliveryRequest): Promise<readonly TextRow[]> {
  const { id, settledId, shardFloors } = reader.floor;
  const leftOut = request.lanes?.names ?? [];
  const floors = [id, shardFloors.find(leftOut) ?? "{}", leftOut.length === 0 ? "0" : settledId];
  const rows = await send(reader.sql, READ_SHARDS, request, [
    ...valuesOf(reader, request),
    ...floors,
  ]);
  const viewText = rows[0]?.[0];
  if (viewText && viewText !== SKIPPED) shardFloors.keep(leftOut, viewText);
  return rows;
}

async function send(
  sql: SqlSession,
  text: string,
  { envelopeBytesMax = Number.MAX_SAFE_INTEGER }: DeliveryRequest,
  first: readonly StatementValue[],
): Promise<readonly TextRow[]> {
  const operation = "read deliveries";
  const values = [...first, envelopeBytesMax];
  const [rows = []] = await sql.batch(operation, [{ operation, text, values }]);
  return rows;
}

function valuesOf(
  { project }: Reader,
  { shards, exceptIds, limit, lanes }: DeliveryRequest,
): readonly StatementValue[] {
  const names = lanes?.names ?? [];
  return [
    project,
    tokensOf(shards).literal,
    exceptIds,
    limit,
    names.map(({ machineId }) => machineId),
    names.map(({ subject }) => subject),
  ];
}

interface Tokens {
  readonly byShard: readonly (string | null)[];
  readonly literal: string;
}

/** Caches the tokens by shard list, since a worker reads with the same list until it gains or loses a shard. */
const knownTokens = new WeakMap<readonly ShardFence[], Tokens>();

function tokensOf(shards: readonly ShardFence[]): Tokens {
  const known = knownTokens.get(shards);
  if (known !== undefined) return known;
  const byShard = tokensByShard(shards);
  const tokens = { byShard, literal: toArrayLiteral(byShard) };
  knownTokens.set(shards, tokens);
  return tokens;
}

function recordsOf(
  rows: readonly TextRow[],
  { shards }: DeliveryRequest,
): readonly DeliveryRecord[] {
  const { byShard } = tokensOf(shards);
  return rows.filter(isDeliveryRow).map((row) => toDeliveryRecord(row, byShard));
}

function viewOf(text: string): QueueView & Record<"hasMoreBehind" | "hasPriorities", boolean> {
  const [behind, lowestId, xmin = "0", nextXid = "0", lastId = "0", priorities] = text.split(",");
  return {
    hasMoreBehind: behind === "t",
    hasPriorities: priorities === "t",
    xmin,
    nextXid,
    lastId,
    lowestId: lowestId || undefined,
  };
}
