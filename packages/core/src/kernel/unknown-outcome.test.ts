import { expect, it } from "vitest";
import { NonRetryableError } from "./retry-errors.ts";
import { NotDurableError } from "./stored-value.ts";
import { outcomeOfError } from "./unknown-outcome.ts";

class ProviderConnectionError extends Error {}

const RESET = { code: "ECONNRESET" };
const KEY_USED = { type: "StripeIdempotencyError", rawType: "idempotency_error", statusCode: 400 };
const NOT_CONNECTED = { code: "ECONNREFUSED", syscall: "connect" };
const fetchFailed = (cause: object) => new TypeError("fetch failed", { cause });
const final = (cause: object) => new NonRetryableError("do not retry", { cause });
const cyclic = new Error("cyclic");
cyclic.cause = cyclic;

function niceGrpc(code: number, status: string, details: string): object {
  const path = "/bank.Bank/Charge";
  return { name: "ClientError", message: `${path} ${status}: ${details}`, path, code, details };
}

// The tests in outcomes/ use the errors of real libraries.
it.each([
  [new ProviderConnectionError(), "unknown"],
  [{ response: { status: 504 } }, "unknown"],
  [{ response: { statusCode: 502 } }, "unknown"],
  [{ $metadata: { httpStatusCode: 500 } }, "unknown"],
  [{ $metadata: { httpStatusCode: 400, attempts: 1 } }, "refused"],
  [{ $metadata: { httpStatusCode: 400, attempts: 2 } }, "assumed"],
  [{ code: "ERR_BODY_PARSE_FAILURE", response: { statusCode: 200 } }, "unknown"],
  [{ code: "ERR_BAD_RESPONSE" }, "unknown"],
  [{ code: "ERR_BAD_RESPONSE", response: { status: 503 } }, "unknown"],
  [{ status: 503, retryAfterMs: 1_000 }, "unknown"],
  [{ status: 503, headers: { "Retry-After": 0 } }, "inconclusive"],
  [{ status: 504, headers: { "retry-after": "1" } }, "unknown"],
  [{ status: 400, cause: RESET }, "unknown"],
  [{ status: 408 }, "assumed"],
  [{ status: 499 }, "unknown"],
  [{ name: "ProviderAPIError" }, "unknown"],
  [{ name: "ProviderAPIError", statusCode: 402 }, "refused"],
  [new Error("card declined"), "assumed"],
  [{ name: "ValidationError" }, "assumed"],
  [{ code: 3 }, "assumed"],
  [{ code: "23514" }, "assumed"],
  [{ name: "ConnectTimeoutError", code: "UND_ERR_CONNECT_TIMEOUT" }, "inconclusive"],
  [{ outcomeUnknown: true }, "unknown"],
  [{ outcomeUnknown: false, cause: RESET }, "refused"],
  [new NonRetryableError("card declined"), "refused"],
  [new NonRetryableError("do not repeat", { cause: RESET }), "unknown"],
  [{ status: 401 }, "inconclusive"],
  [{ status: 402 }, "refused"],
  [{ status: 403 }, "inconclusive"],
  [{ status: 403, headers: { "retry-after": "60" } }, "inconclusive"],
  [{ status: 521 }, "inconclusive"],
  [{ name: "ThrottlingException", $metadata: { httpStatusCode: 400 } }, "inconclusive"],
  [fetchFailed({ code: "DEPTH_ZERO_SELF_SIGNED_CERT" }), "inconclusive"],
  [new Error("the charge failed", { cause: fetchFailed(NOT_CONNECTED) }), "inconclusive"],
  [fetchFailed(Object.assign(new AggregateError([NOT_CONNECTED]), NOT_CONNECTED)), "inconclusive"],
  [{ name: "FetchError", code: "ECONNREFUSED" }, "inconclusive"],
  [{ name: "RequestError", timings: {}, cause: NOT_CONNECTED }, "inconclusive"],
  [{ ...NOT_CONNECTED, $metadata: { attempts: 1 } }, "inconclusive"],
  [{ ...NOT_CONNECTED, response: undefined }, "inconclusive"],
  [NOT_CONNECTED, "assumed"],
  [new Error("the query failed", { cause: NOT_CONNECTED }), "assumed"],
  [final(NOT_CONNECTED), "inconclusive"],
  [{ status: 400, cause: { code: "ECONNREFUSED" } }, "inconclusive"],
  [{ status: 429, outcomeUnknown: false }, "inconclusive"],
  [final({ status: 402 }), "refused"],
  [final({ status: 429 }), "inconclusive"],
  [final({ status: 409 }), "inconclusive"],
  [final({ $metadata: { httpStatusCode: 429, attempts: 3 } }), "inconclusive"],
  [final(new AggregateError([{ status: 402 }, { status: 429 }])), "inconclusive"],
  [final({ code: "ER_DUP_ENTRY" }), "inconclusive"],
  [KEY_USED, "unknown"],
  [final(KEY_USED), "unknown"],
  [{ outcomeUnknown: false, cause: KEY_USED }, "inconclusive"],
  [{ name: "IdempotentParameterMismatch", $metadata: { httpStatusCode: 400 } }, "unknown"],
  [
    { response: { status: 400, data: { errors: [{ code: "IDEMPOTENCY_KEY_REUSED" }] } } },
    "unknown",
  ],
  [{ status: 400, code: "idempotency_key_missing" }, "refused"],
  [{ statusCode: 400, code: "charge_already_captured" }, "assumed"],
  [{ severity: "ERROR", code: "40001" }, "assumed"],
  [{ severity: "ERROR", code: "23514" }, "assumed"],
  [final({ severity: "ERROR", code: "23514" }), "refused"],
  [final({ severity: "ERROR", code: "23505" }), "inconclusive"],
  [{ severity: "ERROR", code: "40003" }, "unknown"],
  [{ severity: "PANIC", code: "53100" }, "unknown"],
  [{ code: "PROTOCOL_CONNECTION_LOST", fatal: true }, "unknown"],
  [{ message: "Connection was killed", errno: 1927, sqlState: "70100" }, "unknown"],
  [{ code: "PROTOCOL_SEQUENCE_TIMEOUT" }, "unknown"],
  [new Error("Can't add new command when connection is in closed state"), "unknown"],
  [niceGrpc(14, "UNAVAILABLE", "Connection dropped"), "unknown"],
  [niceGrpc(14, "UNAVAILABLE", "No connection established"), "inconclusive"],
  [niceGrpc(8, "RESOURCE_EXHAUSTED", "Received message larger than max (9 vs 4)"), "unknown"],
  [niceGrpc(9, "FAILED_PRECONDITION", "card declined"), "refused"],
  [final(niceGrpc(6, "ALREADY_EXISTS", "charged")), "inconclusive"],
  [new NotDurableError("the result holds a Map"), "assumed"],
  [new AggregateError([{ status: 402 }, RESET]), "unknown"],
  [new AggregateError([{ status: 402 }]), "assumed"],
  [new TypeError("x is undefined"), "unknown"],
  [cyclic, "assumed"],
  [null, "assumed"],
])("the outcome of %o is %s", (error, outcome) => {
  expect(outcomeOfError(error)).toBe(outcome);
});
