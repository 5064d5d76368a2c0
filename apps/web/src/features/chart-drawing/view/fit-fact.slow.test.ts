import { describe, expect, it } from "vitest";
import { fitFact } from "./fit-fact.ts";

const at = new Date(Date.UTC(2026, 7, 21, 20, 14, 4));
const error = (text: string): string => fitFact({ kind: "text", text, tone: "red" }, 104, "UTC");

describe("fitFact", () => {
  it.each([
    ["last", 92, "last 20:14:04"],
    ["since", 92, "20:14:04"],
    ["since", 104, "since 20:14:04"],
    ["undone", 104, "20:14:04"],
    ["undone", 130, "undone 20:14:04"],
  ] as const)(
    "keeps the whole time in a '%s <time>' status line when the state's box is %d px wide",
    (kind, width, words) => {
      expect(fitFact({ kind, at }, width, "UTC", at)).toBe(words);
    },
  );

  it("keeps the HTTP status code when it truncates an error message", () => {
    expect(error("bank answered 503")).toMatch(/^bank.*… 503$/);
    expect(error("card answered 429 (try again in a minute)")).toMatch(/^card.*… 429$/);
    expect(error("503 Service Unavailable")).toMatch(/^503 Serv.*…$/);
  });

  it("keeps the end of a truncated error message that has no status code", () => {
    expect(error("declined")).toBe("declined");
    expect(error("cannot reserve order-503: out of stock")).toMatch(/^….*of stock$/);
    expect(error("no response within 500 ms")).toMatch(/^….*500 ms$/);
  });
});
