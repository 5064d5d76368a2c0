import { describe, expect, it } from "vitest";
import { UsageError } from "../errors.ts";
import { readReason, readStart } from "./feeds.ts";

describe("readStart", () => {
  it.each([
    ["earliest", "earliest"],
    ["latest", "latest"],
    ["638000000000000001", { position: "638000000000000001" }],
    ["2026-03-01T10:00:00Z", { time: new Date("2026-03-01T10:00:00Z") }],
  ])("parses --to %s", (to, start) => {
    expect(readStart({ to })).toEqual(start);
  });

  it.each(["", "soon", "-1", undefined])("rejects the invalid --to value %s", (to) => {
    expect(() => readStart({ to })).toThrow(UsageError);
  });
});

describe("moving or deleting a feed", () => {
  it("needs --reason and --yes", () => {
    expect(readReason({ reason: "index lost", yes: true })).toBe("index lost");
    expect(() => readReason({ reason: " ", yes: true })).toThrow("--reason is required");
    expect(() => readReason({ reason: "index lost" })).toThrow(
      "cannot proceed without --yes: add it to confirm",
    );
  });
});
