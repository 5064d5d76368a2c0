import { describe, expect, it } from "vitest";
import type { CauseRule } from "../projects/cause-rule.ts";
import { toErrorRecord } from "./capture.ts";
import { causeOf } from "./cause.ts";
import { normaliseMessage } from "./normalise-message.ts";
import { statusCodesOf } from "./status-codes.ts";

describe("normaliseMessage", () => {
  it.each([
    ['no template "declined/de-AT"', 'no template "…"'],
    ["card answered 503 after 1,250 ms", "card answered <n> after <n> ms"],
    ["timeout of order-42 at 2026-11-29T14:31:52.010Z", "timeout of <id> at <time>"],
    ["connect ECONNREFUSED 127.0.0.1:4290", "connect ECONNREFUSED <address>"],
    ["GET https://card.example/v1/charge?x=1 failed", "GET <url> failed"],
    ["no row 0198c6f1-2a72-7c11-b2a0-5d0000000000", "no row <id>"],
    ["first line\n    at frame (file.ts:1:2)", "first line"],
  ])("masks the variable parts of %j", (message, masked) => {
    expect(normaliseMessage(message)).toBe(masked);
  });

  it("distinguishes messages that differ in a word", () => {
    expect(normaliseMessage("card declined")).not.toBe(normaliseMessage("card expired"));
  });
});

describe("causeOf", () => {
  const letter = {
    reason: "max_attempts",
    consumer: "mail",
    eventType: "mail.requested",
    error: { name: "TemplateNotFound", message: 'no template "a"' },
  };

  it("gives the same fingerprint to dead letters that differ only in values, but a different one to another consumer's", () => {
    const other = { ...letter, error: { name: "TemplateNotFound", message: 'no template "b"' } };
    expect(causeOf(other).fingerprint).toBe(causeOf(letter).fingerprint);
    expect(causeOf({ ...letter, consumer: "sms" }).fingerprint).not.toBe(
      causeOf(letter).fingerprint,
    );
    expect(causeOf(letter).title).toBe('TemplateNotFound: no template "a"');
  });

  it("shows a guard's own message in the title, without splitting its group", () => {
    const wrapper =
      "Unable to evaluate guard 'isPrintable' in transition for event 'granted' in state node 'voucher.fresh':";
    const thrown = (message: string) => causeOf({ ...letter, error: { name: "Error", message } });
    const cause = thrown(`${wrapper}\nno template\n    at isPrintable (voucher.ts:1:2)`);
    expect(cause.title).toBe(`Error: ${wrapper} no template`);
    expect(cause.fingerprint).toBe(thrown(wrapper).fingerprint);
  });

  const of = (message: string, more: object = {}) =>
    causeOf({ ...letter, error: { name: "Error", message }, ...more }).fingerprint;

  it.each([
    ["no route takes type 'a' on topic 'b'", "no route matches type 'a' on topic 'b'"],
    [
      "id 'e' was handled before with other content",
      "id 'e' was already processed with different content",
    ],
    [
      "event 'x' is a name of the engine and cannot be sent",
      "event 'x' is reserved for the engine and cannot be sent",
    ],
    [
      "the chain of envelopes is 65 long, at most 64 are followed",
      "the causation chain has 65 envelopes, the limit is 64",
    ],
    [
      "each of 3 workers that fired this timer by itself died",
      "3 workers crashed while firing this timer in isolation",
    ],
    ["every try ended the worker", "every attempt crashed the worker"],
    [
      "service 's' ended its worker: 3 died while they called it, the last ones doing nothing else",
      "service 's' crashed its worker: 3 workers died while calling it, the last ones in isolation",
    ],
    [
      "the worker died while it handled this envelope alone",
      "the worker crashed while processing this envelope in isolation",
    ],
    [
      "feed: workers die of the event at position 7, also when it is handed on alone",
      "feed: the event at position 7 crashes workers, even when delivered in isolation",
    ],
    [
      "message: handed out 4 times, of which 3 are allowed",
      "message: delivered 4 times, the limit is 3",
    ],
    ["message: handed back by its handler", "message: released by its handler"],
    [
      "envelope is not JSON: the text is not JSON: unexpected character or end at position 5",
      "envelope is not JSON: unexpected character or end at position 5",
    ],
    [
      "'data_base64' must not stand beside 'data'",
      "'data_base64' must not be set together with 'data'",
    ],
    [
      'type maps to "done", a name kept for the engine',
      'type maps to "done", an event name reserved for the engine',
    ],
    [
      "'A' must be named in 1 to 20 of a-z and 0-9",
      "'A' must have a name of 1 to 20 characters from a-z and 0-9",
    ],
    ["kafka: does not allow it: no access", "kafka: the broker denied the operation: no access"],
    ["step 'return' did not answer in time", "step 'return' timed out waiting for its event"],
    [
      "rental 'r' ended in 'compensationFailed': step 'deposit' failed: 503",
      "rental 'r' ended in 'compensationFailed': the compensation of step 'deposit' failed: 503",
    ],
  ])(
    "groups the old error text %j together with its reworded version, also when the project has a custom cause rule",
    (former, current) => {
      expect(of(current)).toBe(of(former));
      const now = { ...letter, error: { name: "Error", message: current } };
      expect(causeOf(now).title).toBe(`Error: ${current}`);
      for (const text of [former, current]) {
        const rule: CauseRule = ({ error }) =>
          error?.message === text ? { key: "mine" } : undefined;
        expect(causeOf(now, rule).title).toBe("mine");
      }
    },
  );

  it("groups errors separately by status code, but not by duration", () => {
    expect(of("card answered 503 after 120 ms")).toBe(of("card answered 503 after 450 ms"));
    expect(of("card answered 503 after 120 ms")).not.toBe(of("card answered 429 after 120 ms"));
  });

  it("groups errors separately per event type, except for identical relay errors", () => {
    expect(of("no route", { eventType: "a.b" })).not.toBe(of("no route", { eventType: "a.c" }));
    const relay = (eventType: string, message: string) =>
      of(message, { source: "relay", eventType });
    expect(relay("a.b", "broker is down")).toBe(relay("a.c", "broker is down"));
    expect(relay("a.b", "no schema 'a.b'")).not.toBe(relay("a.c", "no schema 'a.c'"));
  });

  it("prefixes the fingerprint with the one that older Sagascope versions stored, so that existing notes on a cause still apply", () => {
    expect(of("card answered 503")).toMatch(/^d875c1a48a6ac63d4fd219cf29e8b402\.[0-9a-f]{8}$/);
  });

  it("uses the underlying error for the title and group of a generic error such as 'fetch failed'", () => {
    const fetching = (message: string) =>
      causeOf({
        ...letter,
        error: { name: "TypeError", message: "fetch failed", causes: [{ name: "Error", message }] },
      });
    const refused = fetching("connect ECONNREFUSED 10.0.0.1:443");
    expect(refused.title).toBe("TypeError: fetch failed: connect ECONNREFUSED 10.0.0.1:443");
    expect(refused.fingerprint).toBe(fetching("connect ECONNREFUSED 10.0.0.2:443").fingerprint);
    expect(refused.fingerprint).not.toBe(fetching("certificate has expired").fingerprint);
  });
});

describe("statusCodesOf", () => {
  it.each([
    ["Request failed with status code 404", ["404"]],
    ["HTTP/1.1 502 from upstream", ["502"]],
    ["the carrier responded with 429.", ["429"]],
    ["550 5.1.1 no such user", ["550"]],
    ["upstream error (504)", ["504"]],
    ["SQLSTATE[23505]: duplicate key", ["23505"]],
    ["process ended with exit code 137", ["137"]],
    ["query returned 500 rows", []],
    ["received 404.50 instead of 410.00", []],
    ["order 503 timed out after 400 ms", []],
    ["unknown postal code 40210", []],
  ])("finds the codes in %j", (message, codes) => {
    expect(statusCodesOf(message)).toEqual(codes);
  });
});

describe("an error's cause chain", () => {
  const causesOf = (error: unknown) =>
    toErrorRecord(error, {
      attempt: 1,
      at: new Date(0),
      scrub: (text) => text.replace("hunter2", "[redacted]"),
    }).causes;

  it("is recorded outermost first and scrubbed", () => {
    const cause = new RangeError("login failed", { cause: "password hunter2 is wrong" });
    expect(causesOf(new Error("charge failed", { cause }))).toEqual([
      { name: "RangeError", message: "login failed" },
      { name: "Error", message: "password [redacted] is wrong" },
    ]);
  });

  it("includes the inner error of an AggregateError, which fetch throws for a host with several addresses", () => {
    const cause = new AggregateError([new Error("connect ECONNREFUSED")], "");
    expect(causesOf(new TypeError("fetch failed", { cause }))).toEqual([
      { name: "Error", message: "connect ECONNREFUSED" },
    ]);
  });

  it("stops at a cycle or a getter that throws", () => {
    const loop = new Error("loop");
    loop.cause = loop;
    expect(causesOf(loop)).toBeUndefined();
    const cause = {
      get message(): string {
        throw new Error("no");
      },
    };
    expect(causesOf(new Error("outer", { cause }))).toBeUndefined();
  });
});
