import { describe, expect, it } from "vitest";
import { decodeSegment, paths } from "./paths.ts";

describe("paths", () => {
  const subjects = ["a/b c?d#e%20ü", ".", "..", "...", ".~", "..~~", "a~"];
  it.each(subjects)("encodes the subject %s as one path segment that decodes to it", (subject) => {
    const path = paths.instance("fulfil", subject);
    expect(path.split("/")).toHaveLength(4);
    expect(decodeSegment(new URL(path, "http://x").pathname.split("/")[3] ?? "")).toBe(subject);
  });

  it("omits undefined and empty query parameters", () => {
    expect(paths.instances({ machine: "fulfil", phase: undefined, q: "" })).toBe(
      "/instances?machine=fulfil",
    );
    expect(paths.instances()).toBe("/instances");
  });

  it("decodeSegment returns a segment unchanged if its percent-encoding is invalid", () => {
    expect(decodeSegment("100%")).toBe("100%");
  });
});
