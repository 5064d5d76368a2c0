import { describe, expect, it } from "vitest";
import { elideMiddle } from "./elide-middle.ts";
import { formatAge, formatCountdown, formatDuration } from "./format-duration.ts";
import {
  formatBytes,
  formatKnownCount,
  formatPercent,
  formatPlural,
  formatRate,
} from "./format-number.ts";
import { formatBucket, formatClock, formatDay, formatFull, formatMoment } from "./format-time.ts";

describe("formatDuration", () => {
  it.each([
    [8, "8 ms"],
    [670, "670 ms"],
    [17_900, "17.9 s"],
    [5_000, "5 s"],
    [42_600, "42 s"],
    [90_000, "1 min 30 s"],
    [15_120_000, "4 h 12 min"],
    [181_440_000, "2 d 2 h"],
    [-4, "0 ms"],
  ])("formats %i ms as %s", (ms, words) => {
    expect(formatDuration(ms)).toBe(words);
  });
});

describe("formatCountdown", () => {
  it("shows tenths of a second under 30 s", () => {
    expect(formatCountdown(17_940)).toBe("17.9 s");
    expect(formatCountdown(5_000)).toBe("5.0 s");
    expect(formatCountdown(4_320_000)).toBe("1 h 12 min");
  });

  it("counts up with a plus sign once overdue", () => {
    expect(formatCountdown(-2_280_000)).toBe("+38 min");
    expect(formatCountdown(-400)).toBe("0.0 s");
  });
});

describe("formatAge", () => {
  it("uses coarser units than formatDuration", () => {
    expect(formatAge(300)).toBe("now");
    expect(formatAge(725_000)).toBe("12 min");
    expect(formatAge(15_120_000)).toBe("4 h 12 min");
  });
});

describe("formatMoment", () => {
  const now = new Date("2026-08-21T12:32:11.000Z");
  const zone = "Europe/Vienna";

  it("shows the time for today, the weekday for this week, and otherwise the date", () => {
    expect(formatMoment(new Date("2026-08-21T12:31:52.010Z"), now, zone)).toBe("14:31:52");
    expect(formatMoment(new Date("2026-08-19T07:05:00.000Z"), now, zone)).toBe("Wed 09:05");
    expect(formatMoment(new Date("2026-08-02T07:05:00.000Z"), now, zone)).toBe("2 Aug");
    expect(formatMoment(new Date("2025-11-18T07:05:00.000Z"), now, zone)).toBe("18 Nov 2025");
  });

  it("formatBucket gives a chart time bucket's start time, with the weekday or date that its plot needs", () => {
    const at = new Date("2026-08-21T12:31:00.000Z");
    expect(formatBucket(at, 24 * 3_600_000, zone)).toBe("14:31");
    expect(formatBucket(at, 48 * 3_600_000, zone)).toBe("Fri 14:31");
    expect(formatBucket(at, 168 * 3_600_000, zone)).toBe("21 Aug 14:31");
  });

  it("includes milliseconds and the zone on request", () => {
    const at = new Date("2026-08-21T12:31:52.010Z");
    expect(formatClock(at, zone, true)).toBe("14:31:52.010");
    expect(formatFull(at, zone)).toMatch(/21 Aug 2026, 14:31:52\.010 (GMT\+2|CEST)/);
  });
});

describe("formatting of numbers and ids", () => {
  it("formats counts, rates, percentages and sizes, including unknown counts and lower bounds", () => {
    expect(formatKnownCount(undefined)).toBe("…");
    expect(formatKnownCount(10_000, true)).toBe("≥ 10,000");
    expect(formatPlural(1, "dead letter")).toBe("1 dead letter");
    expect(formatPlural(1_284, "dead letter")).toBe("1,284 dead letters");
    expect(formatBytes(312)).toBe("312 bytes");
    expect([0, 0.421, 3.14, 148.4].map(formatRate)).toEqual(["0", "0.42", "3.1", "148"]);
    expect([0, 0.006, 0.12, 1].map(formatPercent)).toEqual(["0 %", "0.6 %", "12 %", "100 %"]);
    expect(formatBytes(4_300)).toBe("4.3 kB");
  });

  it("elides the middle of an id only if the id is long", () => {
    expect(elideMiddle("0198c6f1-2a5c-7d40-9f0e-44c1d1a0b6e3")).toBe("0198c6f1…b6e3");
    expect(elideMiddle("c-7f31e0")).toBe("c-7f31e0");
  });
});

describe("formatDay", () => {
  it("omits the year only if it is the current year in the viewer's time zone", () => {
    const newYear = new Date("2026-01-01T00:30:00Z");
    const summer = new Date("2026-08-21T12:00:00Z");
    expect(formatDay(newYear, summer, "UTC")).toBe("1 Jan");
    expect(formatDay(newYear, summer, "America/New_York")).toBe("31 Dec 2025");
  });
});
