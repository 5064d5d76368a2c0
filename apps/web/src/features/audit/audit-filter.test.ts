import { describe, expect, it } from "vitest";
import { describeAuditFilter, hasAuditFilter, parseAuditFilter } from "./audit-filter.ts";

const urlOf = (query: string) => {
  const params = new URLSearchParams(query);
  return { get: (name: string) => params.get(name) ?? undefined };
};

describe("audit filter", () => {
  it("parses a time range from the URL into dates", () => {
    const query = "actor=mara&from=2026-11-30T08:00:00.000Z&before=2026-11-30T09:30:00.000Z";
    expect(parseAuditFilter(urlOf(query))).toEqual({
      actor: "mara",
      action: undefined,
      q: undefined,
      from: new Date("2026-11-30T08:00:00Z"),
      before: new Date("2026-11-30T09:30:00Z"),
    });
  });

  it("ignores values that are not valid timestamps", () => {
    expect(hasAuditFilter(parseAuditFilter(urlOf("from=yesterday&before=")))).toBe(false);
  });

  it("formats a filter as readable text", () => {
    const from = new Date("2026-11-30T08:00:00Z");
    expect(describeAuditFilter({ action: "replay", from })).toBe(
      "action replay, from 2026-11-30 08:00 UTC",
    );
  });
});
