import type { Receipt } from "../../../inbox/receipt.ts";
import { checked } from "../checked.ts";
import { overRows } from "../over-rows.ts";
import type { Statement } from "../statement.ts";

const COLUMNS = {
  scope: "text",
  key: "text",
  fingerprint: "text",
  receipt: "json",
  ttl_ms: "double precision",
  review_ms: "double precision",
} as const;

const insertOf = (rows: string) => `
  INSERT INTO sagascope.inbox AS i (scope, key, fingerprint, receipt, expires_at, review_at)
  SELECT r.scope, r.key, r.fingerprint, r.receipt, clock_timestamp() + r.ttl_ms * interval '1 millisecond',
         clock_timestamp() + r.review_ms * interval '1 millisecond'
  FROM ${rows} r`;

/**
 * Inserts receipts. The primary key resolves races: a second insert of the same key waits for the first transaction.
 */
const insertReceipts = overRows("write receipts", COLUMNS, insertOf);

/** Inserts receipts and overwrites expired ones, which no longer deduplicate. */
const replaceExpiredReceipts = overRows("write receipts", COLUMNS, (rows) =>
  checked(
    "receipt",
    `${insertOf(rows)}
  ON CONFLICT (scope, key) DO UPDATE
    SET fingerprint = excluded.fingerprint, receipt = excluded.receipt, recorded_at = clock_timestamp(),
        expires_at = excluded.expires_at, review_at = excluded.review_at
    WHERE i.expires_at <= clock_timestamp()`,
    7,
  ),
);

/**
 * The statement that writes receipts. It fails if one of the keys already has a receipt.
 *
 * @param replaceExpired - overwrite expired receipts, which is slower and rarely needed
 */
export function writeReceipts(
  receipts: readonly Receipt[],
  replaceExpired: boolean,
): readonly Statement[] {
  if (receipts.length === 0) return [];
  const rows = receipts.map(({ scope, key, fingerprint, result, ttlMs, lastsWithInstance }) => [
    scope,
    key,
    fingerprint,
    JSON.stringify(result),
    lastsWithInstance ? null : ttlMs,
    lastsWithInstance ? ttlMs : null,
  ]);
  return [replaceExpired ? replaceExpiredReceipts(rows, rows.length) : insertReceipts(rows)];
}
