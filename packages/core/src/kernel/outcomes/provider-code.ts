import { type Failure, fieldAt, matches, type Signal } from "./failure.ts";

/** Stripe's `idempotency_error`, AWS's `IdempotentParameterMismatch`, Square's `IDEMPOTENCY_KEY_REUSED` and the like. */
const KEY_USED = /idempoten|duplicate.?request/i;
const KEY_MALFORMED = /missing|required|invalid|too.?long/i;
/** Such as `charge_already_captured` and `ER_DUP_ENTRY`. The step's own request may be what came first. */
const ALREADY_DONE = /already|duplicate|^ER_DUP_|^payment_intent_unexpected_state$/i;
/** AWS throttles with a 400, and Google with a 403. */
const THROTTLED = /throttl|rate.?limit|too.?many.?requests|(Request|Throughput)(Limit)?Exceeded/i;

/**
 * Correct what an error's status says by the provider's own code, because providers also use a 4xx to report an earlier
 * request or a rate limit.
 */
export function withProviderCode(failure: Failure, signal: Signal | undefined): Signal | undefined {
  const codes = codesOf(failure);
  const has = (pattern: RegExp): boolean => codes.some((code) => matches(code, pattern));
  if (codes.some((code) => matches(code, KEY_USED) && !matches(code, KEY_MALFORMED)))
    return "key-used";
  if (signal !== undefined && signal !== "refused") return signal;
  if (has(ALREADY_DONE)) return "doubtful";
  return signal === "refused" && has(THROTTLED) ? "inconclusive" : signal;
}

/** Whether the provider's own code reports a rate limit. */
export function isThrottled(failure: Failure): boolean {
  return codesOf(failure).some((code) => matches(code, THROTTLED));
}

/** The codes on an SDK's error, and in the parsed response body that axios, got or an SDK attached to it. */
function codesOf(failure: Failure): readonly unknown[] {
  const bodies = [
    failure,
    failure.body,
    fieldAt(failure, "response", "data"),
    fieldAt(failure, "response", "body"),
  ];
  return bodies
    .flatMap((body) => [
      body,
      fieldAt(body, "error"),
      fieldAt(body, "errors", "0"),
      fieldAt(body, "details", "0"),
    ])
    .flatMap((part) =>
      ["name", "type", "rawType", "code", "reason", "issue"].map((key) => fieldAt(part, key)),
    );
}
