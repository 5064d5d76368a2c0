import { describe, expect, it } from "vitest";
import { safeRedirectPath } from "./sign-in.ts";

describe("safeRedirectPath", () => {
  it("returns the requested path when it is a page of this console", () => {
    expect(safeRedirectPath("/instances/fulfil/order-42?rev=3")).toBe(
      "/instances/fulfil/order-42?rev=3",
    );
  });

  it.each([
    null,
    "",
    "https://evil.example",
    "//evil.example",
    "/\\evil.example",
    "/\t/evil.example",
    "/\n\\evil.example",
    "/.//evil.example",
    "javascript:x",
  ])("returns / for the missing or unsafe redirect target %s", (next) => {
    expect(safeRedirectPath(next)).toBe("/");
  });
});
