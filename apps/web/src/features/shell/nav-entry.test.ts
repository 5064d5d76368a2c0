import { describe, expect, it } from "vitest";
import { initialsOf, isCurrent } from "./nav-entry.ts";

describe("isCurrent", () => {
  it("matches a navigation entry's subpaths, but not a path that merely starts with the same text", () => {
    expect(isCurrent({ href: "/instances" }, "/instances/fulfil/order-42")).toBe(true);
    expect(isCurrent({ href: "/instances" }, "/instances-of")).toBe(false);
    expect(isCurrent({ href: "/" }, "/instances")).toBe(false);
    expect(isCurrent({ href: "/" }, "/")).toBe(true);
  });
});

describe("initialsOf", () => {
  it("uses the first and last names", () => {
    expect(initialsOf("Mara Kovač")).toBe("MK");
    expect(initialsOf("admin")).toBe("A");
    expect(initialsOf("")).toBe("?");
  });
});
