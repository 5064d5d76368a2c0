import { describe, expect, it } from "vitest";
import { readSchedule } from "./read-schedule.ts";

const read = (query: string) => readSchedule(new URLSearchParams(query));

describe("readSchedule", () => {
  it("returns undefined for an empty query", () => {
    expect(read("")).toBeUndefined();
  });

  it("parses the delayMs, deliverAt and key query parameters [OBX-35]", () => {
    expect(read("delayMs=1500")).toEqual({ delayMs: 1500 });
    expect(read("deliverAt=2026-03-01T10:00:00%2B01:00&key=remind")).toEqual({
      deliverAt: new Date("2026-03-01T09:00:00Z"),
      key: "remind",
    });
  });

  it.each([
    ["an unknown parameter", "delay=5", "delay"],
    ["a repeated parameter", "delayMs=1&delayMs=2", "delayMs"],
    ["both a delay and a time", "delayMs=1&deliverAt=2026-03-01T10:00:00Z", "deliverAt"],
    ["a fraction", "delayMs=1.5", "delayMs"],
    ["a negative delay", "delayMs=-1", "delayMs"],
    ["an age", "delayMs=999999999999", "delayMs"],
    ["a time without its zone", "deliverAt=2026-03-01T10:00:00", "deliverAt"],
    ["an invalid time", "deliverAt=2026-13-01T10:00:00Z", "deliverAt"],
    ["a day that does not exist", "deliverAt=2027-02-30T10:00:00Z", "deliverAt"],
    ["a key without a delay or time", "key=a", "key"],
    ["an empty key", "delayMs=1&key=", "key"],
    ["a key with a control character", "delayMs=1&key=a%00b", "key"],
  ])("refuses %s, naming the parameter", (_case, query, field) => {
    expect(() => read(query)).toThrow(expect.objectContaining({ status: 400, field }));
  });
});
