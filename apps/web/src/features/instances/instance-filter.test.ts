import { describe, expect, it } from "vitest";
import {
  describeInstanceListFilter,
  filterOf,
  isNarrowed,
  readCursor,
  writeCursor,
} from "./instance-filter.ts";

const urlOf = (query: string) => {
  const params = new URLSearchParams(query);
  return { get: (name: string) => params.get(name) ?? undefined };
};
const AT = "2026-11-30T08:14:56.000123Z";

describe("filterOf", () => {
  it("parses the URL's parameters", () => {
    expect(
      filterOf(
        urlOf(
          "machine=fulfil&version=3&state=packing&phase=completed&age=over-1d&ended=24h&attention=stuck&q=42",
        ),
      ),
    ).toEqual({
      machine: "fulfil",
      version: "3",
      state: "packing",
      phase: "completed",
      age: "over-1d",
      ended: "24h",
      attention: "stuck",
      q: "42",
      status: undefined,
    });
  });

  it("ignores unknown values, and a version without a machine", () => {
    const url = urlOf("phase=nonsense&status=&attention=yes&age=1&ended=24&version=3");
    expect(isNarrowed(filterOf(url))).toBe(false);
  });

  it("returns a filter that describeInstanceListFilter formats as text", () => {
    expect(
      describeInstanceListFilter(
        filterOf(urlOf("machine=fulfil&q=42&age=over-1d&ended=1h&attention=letters")),
      ),
    ).toBe(
      "subject “42”, machine fulfil, older than a day, ended in the last hour, with dead letters",
    );
  });
});

describe("the instance list's pagination cursors", () => {
  it.each(["order-42", "a/b", "ü %2F", "100%"])(
    "round-trip through the URL with the subject %s",
    (subject) => {
      const cursor = { at: AT, machineId: "fulfil", subject };
      expect(readCursor(writeCursor(cursor))).toEqual(cursor);
    },
  );

  it.each([undefined, "", "x", "a/b", "a/b/c", `${AT}/a/b/c`, `${AT}/a/`, `${AT}/%/b`])(
    "fall back to the first page when the value %s is missing or invalid",
    (text) => {
      expect(readCursor(text)).toBeUndefined();
    },
  );
});
