import { describe, expect, it } from "vitest";
import { safeRedirectPath } from "./sign-in.ts";

describe("safeRedirectPath", () => {
  it("returns the requested page", () => {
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
  ])("returns the overview instead of %s", (next) => {
    expect(safeRedirectPath(next)).toBe("/");
  });
});
