import { ERASED_FINGERPRINT } from "../../../inbox/receipt.ts";
import type { InstanceKey, LoadedWork, ReceiptKey } from "../../../ports/engine-store.ts";
import type { InstanceRecord } from "../../../ports/records.ts";
import type { SqlSession } from "../sql.ts";
import type { Statement, TextRow } from "../statement.ts";

const LOAD_INSTANCES = `
  SELECT i.machine_id, i.subject, i.chart_id, i.revision, i.status, i.phase, array_to_json(i.states), i.snapshot,
         i.correlation_id
  FROM unnest($1::text[], $2::text[]) AS k (machine_id, subject)
  JOIN sagascope.instance i ON i.machine_id = k.machine_id AND i.subject = k.subject`;

/** Loads receipts, except expired ones, which no longer deduplicate. */
const LOAD_RECEIPTS = `
  SELECT i.scope, i.key, i.fingerprint
  FROM unnest($1::text[], $2::text[]) AS k (scope, key)
  JOIN sagascope.inbox i ON i.scope = k.scope AND i.key = k.key
  WHERE i.expires_at IS NULL OR i.expires_at > clock_timestamp()
  UNION ALL
  SELECT k.scope, k.key, '${ERASED_FINGERPRINT}' FROM unnest($1::text[], $2::text[]) AS k (scope, key)
  WHERE EXISTS (SELECT FROM sagascope.erased_message) AND sagascope.is_erased('receipt', k.scope, k.key)`;

/** Load the instances and receipts needed to plan a batch, in one round trip. */
export async function loadWork(
  sql: SqlSession,
  instances: readonly InstanceKey[],
  receipts: readonly ReceiptKey[],
): Promise<LoadedWork> {
  const [instanceRows = [], receiptRows = []] = await sql
    .batch("load work", [...loadInstances(instances), ...loadReceipts(receipts)])
    .then((answers) => (instances.length === 0 ? [[], answers[0]] : answers));
  const byInstance = new Map(
    instanceRows.map((row) => [joinKey(row[0] ?? "", row[1] ?? ""), toInstanceRecord(row)]),
  );
  const byReceipt = new Map(
    receiptRows.map((row) => [joinKey(row[0] ?? "", row[1] ?? ""), { fingerprint: row[2] ?? "" }]),
  );
  return {
    instance: ({ machineId, subject }) => byInstance.get(joinKey(machineId, subject)),
    receipt: ({ scope, key }) => byReceipt.get(joinKey(scope, key)),
  };
}

function loadInstances(keys: readonly InstanceKey[]): readonly Statement[] {
  if (keys.length === 0) return [];
  const values = [keys.map((key) => key.machineId), keys.map((key) => key.subject)];
  return [{ operation: "load instances", text: LOAD_INSTANCES, values }];
}

function loadReceipts(keys: readonly ReceiptKey[]): readonly Statement[] {
  if (keys.length === 0) return [];
  const values = [keys.map((key) => key.scope), keys.map((key) => key.key)];
  return [{ operation: "load receipts", text: LOAD_RECEIPTS, values }];
}

/** Join two keys with NUL, which they cannot contain because envelopes reject control characters. */
function joinKey(first: string, second: string): string {
  return `${first}\0${second}`;
}

/**
 * Convert a row to an instance record. The columns are machine, subject, chart, revision, status, phase, states (JSON),
 * snapshot (JSON) and correlation id.
 */
export function toInstanceRecord(row: TextRow): InstanceRecord {
  const text = (at: number) => row[at] ?? "";
  return {
    machineId: text(0),
    subject: text(1),
    chartId: Number(text(2)),
    revision: Number(text(3)),
    status: text(4) as InstanceRecord["status"],
    phase: text(5) as InstanceRecord["phase"],
    states: JSON.parse(text(6)),
    snapshot: JSON.parse(text(7)),
    correlationId: text(8),
  };
}
