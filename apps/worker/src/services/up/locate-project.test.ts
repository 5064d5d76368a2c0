import { describe, expect, it } from "vitest";
import { locateProject } from "./locate-project.ts";

const at = (named: string | undefined, ...files: string[]) =>
  locateProject({
    named,
    cwd: "/shop",
    root: "/opt/sagascope",
    exists: (file) => files.includes(file),
  });

describe("locateProject", () => {
  it("returns an explicitly named file", () => {
    expect(at("cfg/my.config.ts", "/shop/cfg/my.config.ts", "/shop/sagascope.config.ts")).toBe(
      "/shop/cfg/my.config.ts",
    );
  });

  it("finds a JavaScript config", () => {
    expect(at(undefined, "/shop/sagascope.config.mjs")).toBe("/shop/sagascope.config.mjs");
  });

  it("throws if the named file does not exist, and suggests 'sagascope init' if no project is found", () => {
    expect(() => at("typo.ts")).toThrow("project file '/shop/typo.ts' does not exist");
    expect(() => locateProject({ named: undefined, cwd: "/shop", exists: () => false })).toThrow(
      "sagascope init",
    );
  });

  it("defaults to the config in the current folder, then to the bundled example project", () => {
    expect(at(undefined, "/shop/sagascope.config.ts")).toBe("/shop/sagascope.config.ts");
    expect(at(undefined)).toBe("/opt/sagascope/examples/fulfilment/sagascope.config.ts");
  });
});
