import { describe, expect, it } from "vitest";
import { CallKillsWorkerError } from "../effects/errors.ts";
import { DeadlyEventError } from "../feeds/errors.ts";
import { DeliveriesSpentError, MessageHandedBackError } from "../outbox/errors.ts";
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
    ["max_attempts", new CallKillsWorkerError("pay", 7), "b3631494f965039497904e5d24648583"],
    ["max_attempts", new DeadlyEventError("7"), "e429db8dfbbbb6fb8e03c77771f72ba5"],
    ["max_attempts", new DeliveriesSpentError(4, 3), "a19c1dd3930d83c7f7826847514c4d47"],
    ["max_attempts", new MessageHandedBackError(), "dbaf84a7ca68f108351acc639eebd0b0"],
    ["unknown_event", { name: "Error", code: "NO_ROUTE" }, "c30c1c950b005deb674a26545f264797"],
    ["idempotency_mismatch", { name: "Error" }, "76d82b4505ef027c624e5157e0ea6991"],
    ["causation_depth", { name: "Error" }, "dee0a03ca48e7a81b5775602d1d3389b"],
    ["timeout", { name: "TimeoutError" }, "f928668e375f6ca3e5be7569f93da6ed"],
  ])(
    "keeps the stored group of the engine's error %#, whatever its wording",
    (reason, thrown: { name: string; code?: string }, family) => {
      const error = { name: thrown.name, code: thrown.code, message: "in other words" };
      expect(causeOf({ consumer: "order", reason, eventType: "pay", error })).toEqual({
        fingerprint: `${family}.b6a1291f`,
        title: `${error.name}: in other words`,
      });
    },
  );

  it("passes an engine error to the project's rule as it is recorded", () => {
    const rule: CauseRule = ({ error }) => ({ key: error?.message ?? "" });
    const error = new DeliveriesSpentError(4, 3);
    expect(causeOf({ ...letter, error }, rule).title).toBe(error.message);
  });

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
