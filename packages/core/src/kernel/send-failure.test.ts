import { describe, expect, it } from "vitest";
import { CallTimeoutError, LookupFailedError, WorkerStoppingError } from "../effects/errors.ts";
import {
  InvalidConfigError,
  InvalidJsonError,
  MissingExtraError,
  StoreUnavailableError,
} from "./errors.ts";
import { NonRetryableError, RetryAfterError } from "./retry-errors.ts";
import { classifySendFailure } from "./send-failure.ts";

const NOW = new Date("2027-01-01T00:00:00Z");
const withFields = (fields: object, message = "failed") =>
  Object.assign(new Error(message), fields);
const reply = (status: number, retryAfter?: string) =>
  new Response(null, { status, headers: retryAfter ? { "retry-after": retryAfter } : {} });
const answered = (status: number, retryAfter?: string) =>
  new Error("answered", { cause: reply(status, retryAfter) });
const refused = withFields({ code: "ECONNREFUSED", syscall: "connect" });
const unsent = new TypeError("fetch failed", { cause: refused });
const cyclic = new Error("cyclic");
cyclic.cause = cyclic;

describe("classifySendFailure", () => {
  it.each<[string, unknown]>([
    ["a timeout", new DOMException("late", "TimeoutError")],
    ["a refused connection", unsent],
    ["an unknown host", withFields({ code: "ENOTFOUND" })],
    ["a 503 as the cause", answered(503)],
    ["a thrown 502", reply(502)],
    ["axios's 429", withFields({ response: { status: 429 } })],
    ["got's 504", withFields({ response: { statusCode: 504 } })],
    ["a 403 with Retry-After", answered(403, "1")],
    ["AWS's throttling", withFields({ name: "ThrottlingException", status: 400 })],
    ["gRPC's UNAVAILABLE", new Error("14 UNAVAILABLE: read ECONNRESET")],
    ["PostgreSQL's shutdown", withFields({ code: "57P01", severity: "FATAL" })],
    ["PostgreSQL's start", withFields({ code: "57P03", severity: "FATAL" })],
    ["pg's lost connection", new Error("Connection terminated unexpectedly")],
    ["Redis's start", new Error("LOADING Redis is loading the dataset in memory")],
    ["ioredis's lost connection", new Error("Connection is closed.")],
  ])("takes %s for an outage, unless network errors count", (_what, error) => {
    expect(classifySendFailure(error, NOW).kind).toBe("outage");
    expect(classifySendFailure(error, NOW, { countsNetworkErrors: true }).kind).toBe("failed");
  });

  it.each([
    new StoreUnavailableError("publish"),
    new InvalidConfigError("shards", "differ"),
    new MissingExtraError("redis"),
  ])("takes %s for an outage even if network errors count", (error) => {
    expect(classifySendFailure(error, NOW, { countsNetworkErrors: true }).kind).toBe("outage");
  });

  it.each<[string, unknown]>([
    ["a plain error", new Error("unknown schema")],
    ["a thrown text", "no"],
    ["undefined", undefined],
    ["a cycle of causes", cyclic],
    ["a getter that throws", new Proxy({}, { get: () => expect.unreachable() })],
    ["a 400", withFields({ name: "ApiConnectionError", status: 400 })],
    ["a 202 with Retry-After", answered(202, "5")],
    ["an invalid response", withFields({ name: "ZodError" })],
    ["a unique violation", withFields({ code: "23505", severity: "ERROR" })],
    ["a message's own fault", new InvalidJsonError("syntax", "bad", { cause: refused })],
  ])("counts %s against the message", (_what, error) => {
    expect(classifySendFailure(error, NOW)).toEqual({ kind: "failed" });
  });

  it("marks HTTP 500, and lets NonRetryableError overrule its cause", () => {
    expect(classifySendFailure(answered(500), NOW)).toEqual({
      kind: "failed",
      isServerError: true,
    });
    expect(classifySendFailure(new NonRetryableError("no", { cause: reply(503) }), NOW)).toEqual({
      kind: "rejected",
    });
  });

  it.each<[string, unknown, string, number | undefined]>([
    ["seconds on the cause", answered(429, "60"), "outage", 60_000],
    ["a date on the cause", answered(503, "Fri, 01 Jan 2027 00:02:00 GMT"), "outage", 120_000],
    ["a past date", answered(503, "Sun Nov  6 08:49:37 1994"), "outage", 0],
    [
      "a client's headers",
      withFields({ status: 500, headers: { "Retry-After": 2 } }),
      "outage",
      2_000,
    ],
    ["a malformed header", answered(400, "soon"), "failed", undefined],
    ["a passed header", new RetryAfterError("busy", { retryAfter: "3" }), "outage", 3_000],
    ["the code's own delay", new RetryAfterError("later", { retryAfterMs: 5 }), "failed", 5],
  ])("reads the requested delay from %s", (_what, error, kind, retryAfterMs) => {
    const isReply = kind === "outage" || undefined;
    expect(classifySendFailure(error, NOW)).toEqual({ kind, retryAfterMs, isReply });
  });

  it.each<[string, unknown, true | undefined]>([
    ["fetch cannot connect", unsent, true],
    ["a database client cannot connect, perhaps after the request", refused, undefined],
    ["the SDK has retried", withFields({ ...refused, $metadata: { attempts: 2 } }), undefined],
    [
      "the connection is reset",
      new TypeError("fetch failed", { cause: withFields({ code: "ECONNRESET" }) }),
      undefined,
    ],
    ["the reply is 429", answered(429), undefined],
    [
      "only the lookup cannot connect",
      new LookupFailedError("charge", unsent, undefined),
      undefined,
    ],
  ])("says whether nothing was sent if %s", (_what, error, isUnsent) => {
    const failure = classifySendFailure(error, NOW);
    expect([failure.kind, failure.isUnsent]).toEqual(["outage", isUnsent]);
  });

  it.each<[Error, string]>([
    [new CallTimeoutError("charge", 5), "outage"],
    [new WorkerStoppingError(), "failed"],
    [new InvalidConfigError("subject", "is empty"), "failed"],
    [new LookupFailedError("charge", new NonRetryableError("no"), undefined), "failed"],
  ])("classifies a service call's %s as %s", (error, kind) => {
    expect(classifySendFailure(error, NOW, { isServiceCall: true }).kind).toBe(kind);
  });
});
