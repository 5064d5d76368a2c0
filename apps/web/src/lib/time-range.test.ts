import { describe, expect, it } from "vitest";
import { exactRangeOf, fieldValueOf, instantOfField } from "./time-range.ts";

describe("an exact time range", () => {
  it("round-trips through a datetime-local field in UTC and in the browser's time zone", () => {
    expect(instantOfField("2026-11-30T08:14", "UTC")).toBe("2026-11-30T08:14:00.000Z");
    expect(fieldValueOf("2026-11-30T08:14:00.000Z", "UTC")).toBe("2026-11-30T08:14");
    const local = new Date(2026, 10, 30, 8, 14).toISOString();
    expect(instantOfField("2026-11-30T08:14", "local")).toBe(local);
    expect(fieldValueOf(local, "local")).toBe("2026-11-30T08:14");
    expect([fieldValueOf(undefined, "UTC"), instantOfField("", "UTC")]).toEqual(["", undefined]);
  });

  it.each(["yesterday", "", "+020000-01-01T00:00:00Z"])(
    "ignores the invalid timestamp %j in a URL",
    (text) => {
      expect(exactRangeOf({ get: () => text })).toEqual({ from: undefined, before: undefined });
    },
  );
});
