import { describe, expect, it } from "vitest";
import { isDatabaseUnavailable } from "./is-database-unavailable.ts";

describe("isDatabaseUnavailable", () => {
  it.each([
    ["a refused connection", Object.assign(new Error("connect"), { code: "ECONNREFUSED" })],
    ["a server that is shutting down", Object.assign(new Error("terminating"), { code: "57P01" })],
    ["a pool connection timeout", new Error("timeout exceeded when trying to connect")],
    [
      "every address refused",
      new AggregateError([Object.assign(new Error(), { code: "ECONNREFUSED" })]),
    ],
    [
      "the same error wrapped by Prisma",
      Object.assign(new Error("P1001"), {
        meta: { driverAdapterError: { cause: { originalCode: "08006" } } },
      }),
    ],
  ])("returns true for %s", (_name, error) => {
    expect(isDatabaseUnavailable(error)).toBe(true);
  });

  it.each([
    ["an invalid query", Object.assign(new Error("syntax"), { code: "42601" })],
    ["a duplicate key", Object.assign(new Error("unique"), { code: "P2002" })],
    ["no error", undefined],
  ])("returns false for %s", (_name, error) => {
    expect(isDatabaseUnavailable(error)).toBe(false);
  });

  it("does not loop forever when an error is its own cause", () => {
    const error: { cause?: unknown } = {};
    error.cause = error;
    expect(isDatabaseUnavailable(error)).toBe(false);
  });
});
