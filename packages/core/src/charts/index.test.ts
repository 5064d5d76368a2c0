import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";

const IMPORT = /^(?:import|export)\s[^;]*?from "([^"]+)";/gms;

/** A module's transitive imports, excluding type-only ones. Packages appear by name. */
function loadedBy(entry: string): Set<string> {
  const seen = new Set<string>([new URL(entry, import.meta.url).href]);
  for (const url of seen) {
    if (!url.startsWith("file:")) continue;
    for (const [statement, name = ""] of readFileSync(new URL(url), "utf8").matchAll(IMPORT)) {
      if (/^(?:import|export) type/.test(statement)) continue;
      seen.add(name.startsWith(".") ? new URL(name, url).href : name);
    }
  }
  return seen;
}

function packagesLoadedBy(entry: string): string[] {
  return [...loadedBy(entry)].filter((name) => !name.startsWith("file:"));
}

describe("the browser entry point", () => {
  it("imports no packages or Node built-ins", () => {
    expect(packagesLoadedBy("./index.ts")).toEqual([]);
    expect(packagesLoadedBy("../sagas/internal.ts")).toEqual([]);
    expect(packagesLoadedBy("../asyncapi/asyncapi-document.ts")).toEqual([]);
  });

  it("is checked by an import scan that detects packages and Node built-ins in server-only modules", () => {
    expect(packagesLoadedBy("./compile-chart.ts")).toContain("xstate");
    expect(packagesLoadedBy("./structure-hash.ts")).toContain("node:crypto");
  });
});
