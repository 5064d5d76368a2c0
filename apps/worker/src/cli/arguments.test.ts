import { readGolden } from "@sagascope/core/internal/testing";
import { describe, expect, it } from "vitest";
import { argumentsOf, oneOf, parseDurationOption, parseInstantOption } from "./arguments.ts";
import { UsageError } from "./errors.ts";
import { rowLimit } from "./options.ts";

interface ReplayVectors {
  readonly age_parse: readonly (readonly [string, number | null])[];
}

describe("parseDurationOption", () => {
  it.each(readGolden<ReplayVectors>("replay_and_cli_vectors").age_parse)(
    "reads %j as %j seconds [CLI-06]",
    (text, seconds) => {
      const read = () => parseDurationOption("--expires", text);
      if (text === "5w")
        expect(read()).toBe(35 * 86_400_000); // the golden test vectors predate support for weeks
      else if (seconds === null) expect(read).toThrow(`invalid duration '${text}'`);
      else expect(read()).toBe(seconds * 1_000);
    },
  );

  it.each([
    ["1h30m", 5_400_000],
    ["1h 30m", 5_400_000],
    ["500ms", 500],
    ["2w", 1_209_600_000],
  ])("parses %s to milliseconds", (text, ms) => {
    expect(parseDurationOption("--wait", text)).toBe(ms);
  });

  it.each(["1h30", "1month", "x1h", "1h-5m"])("rejects the malformed duration %s", (text) => {
    expect(() => parseDurationOption("--wait", text)).toThrow(`invalid duration '${text}'`);
  });
});

describe("parseInstantOption", () => {
  it.each(["2027-02-30T10:00:00Z", "2027-02-29", "2027-04-31T00:00+02:00"])(
    "rejects %s because the day does not exist",
    (text) => {
      expect(() => parseInstantOption("--at", text)).toThrow(
        `--at: there is no such day as ${text.slice(0, 10)}`,
      );
    },
  );

  it("accepts a leap day", () => {
    expect(parseInstantOption("--at", "2028-02-29T23:00:00-02:00")).toEqual(
      new Date("2028-03-01T01:00Z"),
    );
  });
});

describe("rowLimit", () => {
  it("accepts an integer of at least 1 and falls back to the default [CLI-06]", () => {
    expect(rowLimit(50).read("--limit", "7")).toBe(7);
    expect(rowLimit(50).read("--limit", undefined)).toBe(50);
  });

  it.each(["0", "-1", "1.5", "many", ""])("rejects the invalid limit %j [CLI-06]", (limit) => {
    expect(() => rowLimit(50).read("--limit", limit)).toThrow(
      `--limit must be >= 1, got '${limit}'`,
    );
  });
});

describe("argumentsOf", () => {
  it("reports missing and unexpected arguments", () => {
    expect(argumentsOf(["a", "b"], ["TOPIC", "FILE"])).toEqual({ TOPIC: "a", FILE: "b" });
    expect(() => argumentsOf(["a"], ["TOPIC", "FILE"])).toThrow("FILE is missing");
    expect(() => argumentsOf(["a", "b"], ["ID"])).toThrow("unexpected argument 'b'");
  });
});

describe("oneOf", () => {
  it("rejects a value that is not allowed, and lists the allowed values", () => {
    expect(oneOf("--phase", "failed", ["running", "failed"])).toBe("failed");
    expect(() => oneOf("--phase", "stuck", ["running", "failed"])).toThrow(UsageError);
    expect(() => oneOf("--phase", "stuck", ["running", "failed"])).toThrow(
      "--phase must be one of running, failed, got 'stuck'",
    );
  });
});
