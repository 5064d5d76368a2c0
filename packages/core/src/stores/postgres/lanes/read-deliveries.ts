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
  READ_HEAD,
  READ_LANES,
  READ_SHARDS,
  SKIPPED,
} from "./read-deliveries-sql.ts";

/** Rows of others and of lanes left out that are looked at for nothing before shards are read one by one. */
const PASSED_OVER_MAX = 1_000;

/** The worker that reads, and where. */
export interface Reader {
  readonly sql: SqlSession;
  /** For reads that claim, which need not wait for the disk. */
  readonly relaxed: SqlSession;
  readonly floor: DeliveryFloor;
  readonly project: string;
  readonly workerId: string;
}

/** Deliveries of the shards held, in id order, with the envelopes as they were sent; of a shard that was lost, none. */
export async function readDeliveries(
  reader: Reader,
  request: DeliveryRequest,
): Promise<readonly DeliveryRecord[]> {
  const { limit, exceptIds, claimWith, lanes } = request;
  if (lanes?.kind === "only") return readBeyond(reader, request, readLanes);
  // With floors per shard, the head is known to be a backlog that is left out.
  const isHeadLeftOut = reader.floor.shardFloors.find(lanes?.names ?? []) !== undefined;
  const scannedMax = limit + exceptIds.length + (isHeadLeftOut ? 0 : PASSED_OVER_MAX);
  const from = reader.floor.isAuditDue() ? "0" : reader.floor.id;
  const values = [...valuesOf(reader, request), scannedMax, from];
  const wantsAll = exceptIds.length + (lanes?.names.length ?? 0) === 0;
  const claiming = wantsAll ? READ_AND_CLAIM_ANY : READ_AND_CLAIM;
  const rows = await (claimWith === undefined
    ? send(reader.sql, READ_HEAD, values)
    : send(reader.relaxed, claiming, [...values, reader.workerId, claimWith]));
  const told = rows[0]?.[0];
  if (told === SKIPPED) return readFromStart(reader, request);
  // Only if the first delivery has lost its event: the floor must learn nothing that was not seen.
  if (!told) return readBeyond(reader, request, readShards);
  const view = viewOf(told);
  if (view.lowestId !== undefined && BigInt(view.lowestId) < BigInt(reader.floor.id)) {
    reader.floor.reset();
  }
  reader.floor.learn(view);
  return view.hasMoreBehind ? readBeyond(reader, request, readShards) : recordsOf(rows, request);
}

function readFromStart(
  reader: Reader,
  request: DeliveryRequest,
): Promise<readonly DeliveryRecord[]> {
  reader.floor.reset();
  return readDeliveries(reader, request);
}

/** What lies behind too much that is not wanted: shard by shard, or lane by lane. */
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
  return send(reader.sql, READ_LANES, [...valuesOf(reader, request), reader.floor.id]);
}

async function readShards(reader: Reader, request: DeliveryRequest): Promise<readonly TextRow[]> {
  const { id, settledId, shardFloors } = reader.floor;
  const leftOut = request.lanes?.names ?? [];
  const floors = [id, shardFloors.find(leftOut) ?? "{}", leftOut.length === 0 ? "0" : settledId];
  const rows = await send(reader.sql, READ_SHARDS, [...valuesOf(reader, request), ...floors]);
  const told = rows[0]?.[0];
  if (told && told !== SKIPPED) shardFloors.keep(leftOut, told);
  return rows;
}

async function send(
  sql: SqlSession,
  text: string,
  values: readonly StatementValue[],
): Promise<readonly TextRow[]> {
  const operation = "read deliveries";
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

/** A worker reads with the same shards until it gains or loses one. */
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

function viewOf(text: string): QueueView & { readonly hasMoreBehind: boolean } {
  const [behind, lowestId, xmin = "0", nextXid = "0", lastId = "0"] = text.split(",");
  return { hasMoreBehind: behind === "t", xmin, nextXid, lastId, lowestId: lowestId || undefined };
}
