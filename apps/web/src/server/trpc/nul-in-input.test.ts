// @vitest-environment node
import { describe, expect, it } from "vitest";
import { findNul } from "./nul-in-input.ts";
import { callerAs } from "./testing/caller-as.ts";

describe("findNul", () => {
  it.each([
    ["a\u0000b", "input"],
    [{ q: "\u0000" }, "q"],
    [{ ids: ["a", "b\u0000"] }, "ids.1"],
    [{ where: { "b\u0000d": 1 } }, "where.b\\u0000d"],
  ])("finds the NUL character in %j at the path %s", (input, path) => {
    expect(findNul(input)).toBe(path);
  });

  it.each([undefined, null, 1, "", { q: "order 42", at: new Date(0), ids: [] }])(
    "finds no NUL character in %j",
    (input) => {
      expect(findNul(input)).toBeUndefined();
    },
  );

  it("finds a NUL character in deeply nested input", () => {
    const deep = `${"[".repeat(20_000)}"\\u0000"${"]".repeat(20_000)}`;
    expect(findNul(JSON.parse(deep))).toMatch(/^0(\.0)+$/);
  });
});

it("procedures refuse a NUL character and name the field, before querying the database", async () => {
  const caller = callerAs("admin");
  await expect(caller.instances.get({ machineId: "order", subject: "4\u00002" })).rejects.toThrow(
    "subject: must not contain the NUL character",
  );
  await expect(
    caller.deadLetters.replay({ id: "a\u0000", reason: "why not" }),
  ).rejects.toMatchObject({ code: "BAD_REQUEST" });
});
