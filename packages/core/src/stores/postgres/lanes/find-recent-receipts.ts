import { RECENT_RECEIPTS_MAX, type RecentReceipt } from "../../../inbox/receipt.ts";
import type { Sql } from "../sql.ts";

const FIND = `
  SELECT fingerprint, receipt AS result, extract(epoch FROM clock_timestamp() - recorded_at)::float8 * 1000 AS "ageMs"
  FROM sagascope.inbox
  WHERE scope = $1 AND receipt ->> 'event' = $2 AND (expires_at IS NULL OR expires_at > clock_timestamp())
  ORDER BY recorded_at DESC LIMIT ${RECENT_RECEIPTS_MAX}`;

/** See `LaneStore.findRecentReceipts`. */
export function findRecentReceipts(
  sql: Sql,
  scope: string,
  event: string,
): Promise<readonly RecentReceipt[]> {
  return sql.query<RecentReceipt>("find recent receipts", FIND, [scope, event]);
}
