import { randomUUID } from "node:crypto";
import type { ClaimedRow, ClaimRequest } from "../../../../outbox/outbox-storage.ts";
import type { TransactionalSql } from "../../sql.ts";
import type { Statement } from "../../statement.ts";
import { claimDue } from "./claim-due.ts";
import { claimInOrder } from "./claim-in-order.ts";
import { FIND_BY_INDEX } from "./find-by-index.ts";
import type { MessageOrder } from "./message-order.ts";
import type { OutboxTable } from "./outbox-table.ts";
import { NULL_PAYLOAD, ROW_BYTES_MAX } from "./row-values.ts";
import { runTogether } from "./run-together.ts";

/** The first scan covers the claim's limit times this factor. Later scans are wider if many messages were blocked. */
const FIRST_SCAN_FACTOR = 2;
const SCAN_GROWTH_FACTOR = 8;
/** Maximum number of rows that one statement scans. */
const SCAN_ROWS_MAX = 4_000;
/** Maximum scans for a claim that has found messages. The next claim resumes where it stopped. */
const SCANS_MAX = 3;
/** Maximum scans for a claim that has found nothing. Higher, because the caller has no other work. */
const EMPTY_SCANS_MAX = 10;

/**
 * Maximum number of keys whose first message one statement reads. This touches about as many pages as the widest scan.
 */
const KEYS_MAX = 1_000;

interface ScanJson {
  readonly rows: readonly RowJson[];
  readonly looked: number;
  readonly lookedTo: string | null;
}

interface ScanResult extends Omit<ScanJson, "rows"> {
  readonly rows: readonly ClaimedRow[];
}

type RowJson = Omit<ClaimedRow, "topic" | "payload" | "createdAt" | "token"> & {
  readonly topic: string | null;
  readonly payload: string | null;
  readonly bytes: number;
  readonly createdAtMs: number;
};

/** Create the function that claims messages from one table. It keeps its scan positions in this process's memory. */
export function createClaims(
  sql: TransactionalSql,
  table: OutboxTable,
  messageOrder: MessageOrder,
  newToken: () => string = randomUUID,
): (request: ClaimRequest) => Promise<readonly ClaimedRow[]> {
  const inOrder = claimInOrder(table, messageOrder);
  const due = claimDue(table, messageOrder);
  /** Where to resume scanning after a claim found many blocked messages, per kind of request. */
  const resumeIds = new Map<string, string>();

  /** The key at which the next `heads` claim resumes, per kind of request. */
  const resumeKeys = new Map<string, string>();

  const scan = async (
    request: ClaimRequest,
    token: string,
    statement: Statement,
  ): Promise<ScanResult> => {
    const first = request.order === "strict" ? inOrder.lock : FIND_BY_INDEX;
    const answer = parse((await runTogether(sql, "claim messages", [first, statement]))[0]);
    return { ...answer, rows: toRows(answer, token) };
  };

  /**
   * Claim the first message of each key. If the first window holds only blocked messages of a few keys, other keys'
   * messages may be far beyond it, and the key index reaches each with one probe. This claims one message fewer than
   * the limit so that window scans continue, because keyless messages are not in that index.
   */
  const claimHeads = async (request: ClaimRequest, token: string, purpose: string) => {
    const afterKey = resumeKeys.get(purpose);
    const view = { afterKey, keysMax: KEYS_MAX, limit: request.limit - 1 };
    const statement = inOrder.heads(request, token, view);
    const { rows, looked, lookedTo } = await scan(request, token, statement);
    if (looked < KEYS_MAX || lookedTo === null) resumeKeys.delete(purpose);
    else resumeKeys.set(purpose, lookedTo);
    return rows;
  };

  const claimFromTopics = async (request: ClaimRequest, topics: readonly string[]) => {
    const token = newToken();
    const statements = [FIND_BY_INDEX, due(request, topics, token)];
    const [text] = await runTogether(sql, "claim messages", statements);
    return toRows(parse(text), token);
  };

  return async (request) => {
    const { topics, order, limit, reclaimsOwn = false } = request;
    if (topics?.length === 0) return [];
    if (topics !== undefined && order === "loose" && !reclaimsOwn) {
      return claimFromTopics(request, topics);
    }
    const token = newToken();
    const purpose = JSON.stringify([order, topics]);
    const claimed: ClaimedRow[] = [];
    let after = messageOrder.lowest;
    let lookAhead = Math.min(limit * FIRST_SCAN_FACTOR, SCAN_ROWS_MAX);
    const scansMax = () => (claimed.length === 0 ? EMPTY_SCANS_MAX : SCANS_MAX);
    for (let scans = 0; scans < scansMax() && claimed.length < limit; scans += 1) {
      const view = { after, lookAhead, limit: limit - claimed.length };
      const claim = inOrder.statement(request, token, view);
      const answer = await scan(request, token, claim);
      claimed.push(...answer.rows);
      if (answer.looked < lookAhead || answer.lookedTo === null) {
        resumeIds.delete(purpose); // reached the end: restart from the beginning
        break;
      }
      if (claimed.length >= limit) break;
      if (scans === 0 && claimed.length === 0 && canSkipScan(request)) {
        claimed.push(...(await claimHeads(request, token, purpose)));
      }
      after = scans === 0 ? (resumeIds.get(purpose) ?? answer.lookedTo) : answer.lookedTo;
      resumeIds.set(purpose, after);
      lookAhead = Math.min(lookAhead * SCAN_GROWTH_FACTOR, SCAN_ROWS_MAX);
    }
    return claimed;
  };
}

/**
 * Whether the request can use a skip scan of the key index. It cannot with a topic filter, because a key's first
 * message in those topics may follow any number of messages in other topics. Nor can it when the worker reclaims its
 * own leases, because the following window scans would claim the same messages again.
 */
function canSkipScan({ order, topics, reclaimsOwn = false, limit }: ClaimRequest): boolean {
  return order === "strict" && topics === undefined && !reclaimsOwn && limit > 1;
}

function parse(text: string | undefined): ScanJson {
  return JSON.parse(text ?? '{"rows":[],"looked":0,"lookedTo":null}') as ScanJson;
}

function toRows({ rows }: ScanJson, token: string): readonly ClaimedRow[] {
  return rows.map((json) => {
    const { topic, payload, createdAtMs, bytes: _bytes, ...row } = json;
    const defect = defectOf(json);
    return {
      ...row,
      token,
      topic: topic ?? "",
      payload: Buffer.from(payload ?? "", "base64"),
      createdAt: new Date(createdAtMs),
      ...(defect === undefined ? {} : { defect }),
    };
  });
}

function defectOf({ topic, payload, bytes }: RowJson): string | undefined {
  if (bytes > ROW_BYTES_MAX)
    return `its payload and headers have ${bytes} bytes, the limit is ${ROW_BYTES_MAX}`;
  if (payload === null) return NULL_PAYLOAD;
  return topic === null ? "its topic is NULL" : undefined;
}
