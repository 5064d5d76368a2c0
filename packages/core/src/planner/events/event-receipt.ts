import { DEFAULT_RECEIPT_TTL_MS, type Receipt, type ReceiptResult } from "../../inbox/receipt.ts";
import type { ResolvedHandling } from "../saga/reply.ts";

/** The receipt of a delivery; undefined if its machine does not deduplicate it. */
export function receiptOf(
  { env, work, runtime }: ResolvedHandling,
  fingerprint: string,
  result: ReceiptResult,
): Receipt | undefined {
  if (work.dedup.kind !== "key") return undefined;
  const { scope, key } = work.dedup.key;
  const { dedupKey = "id", receiptTtlMs: ttlMs = env.receiptTtlMs } = runtime.definition;
  if (ttlMs !== undefined) return { scope, key, fingerprint, result, ttlMs };
  // An id identifies one event forever, whereas a project may reuse a custom `dedupKey` on purpose.
  const lastsWithInstance = dedupKey === "id";
  return { scope, key, fingerprint, result, ttlMs: DEFAULT_RECEIPT_TTL_MS, lastsWithInstance };
}
