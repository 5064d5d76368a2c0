import { expect, it } from "vitest";
import { isDestinationOutage } from "./destination-outage.ts";
import {
  InvalidConfigError,
  InvalidJsonError,
  MissingExtraError,
  StoreUnavailableError,
} from "./errors.ts";
import { NonRetryableError } from "./retry-errors.ts";

const refused = Object.assign(new Error("connect"), { code: "ECONNREFUSED" });

it.each([
  [new StoreUnavailableError("publish"), true, true],
  [new InvalidConfigError("shards", "differ"), true, true],
  [new MissingExtraError("redis"), true, true],
  [new DOMException("late", "TimeoutError"), true, false],
  [new TypeError("fetch failed", { cause: refused }), true, false],
  [new InvalidJsonError("syntax", "bad", { cause: refused }), false, false],
  [new Error("unknown schema"), false, false],
  [new Error("fetch", { cause: new Response(null, { status: 503 }) }), true, false],
  [new Response(null, { status: 502 }), true, false],
  [Object.assign(new Error("axios"), { response: { status: 429 } }), true, false],
  [Object.assign(new Error("got"), { response: { statusCode: 504 } }), true, false],
  [new Error("bug", { cause: new Response(null, { status: 500 }) }), false, false],
  [new NonRetryableError("never", { cause: new Response(null, { status: 503 }) }), false, false],
])(
  "isDestinationOutage(%s) is %s by default, and %s with countsNetworkErrors",
  (error, byDefault, whenCounting) => {
    expect(isDestinationOutage(error)).toBe(byDefault);
    expect(isDestinationOutage(error, { countsNetworkErrors: true })).toBe(whenCounting);
  },
);
