import { findShare, fromPgPrepared } from "@sagascope/core/internal";
import { SHARE_HEADER, shareText } from "@sagascope/core/internal/share";
import type pg from "pg";
import type { JsonAnswer, RequestHeaders } from "../http/api-exchange.ts";

const sharesByPool = new WeakMap<pg.Pool, string | undefined>();

/** The refusal of a request that expects a share which the database does not hold. A cached share never refuses one. */
export async function checkShare(
  pool: pg.Pool,
  headers: RequestHeaders,
): Promise<JsonAnswer | undefined> {
  const expected = headers.get(SHARE_HEADER);
  if (!expected || expected === sharesByPool.get(pool)) return undefined;
  const stored = await findShare(fromPgPrepared(pool));
  const share = stored && shareText(stored);
  sharesByPool.set(pool, share);
  if (share === expected) return undefined;
  const message = `the header ${SHARE_HEADER} does not match this database, which holds ${share ? `share ${share}` : "no share"}`;
  return { status: 409, body: { code: "SHARE_MISMATCH", message, share } };
}
