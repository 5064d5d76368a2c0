import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";

const ROOT = path.join(import.meta.dirname, "../..");
const GENERATED = /^(\..*|node_modules|dist|coverage|test-results|playwright-report)$/;
const TEST_FILE = /\.(test|spec|contract)\.(tsx?|mjs)$/;
const ID = /[A-Z]{3}-\d{2}/g;

const list = readFileSync(path.join(import.meta.dirname, "REQUIREMENTS.md"), "utf8");
const listed = [...list.matchAll(/^- ([A-Z]{3}-\d{2}): \S/gm)].map(([, id = ""]) => id);
const groups = new Set(listed.map((id) => id.slice(0, 3)));

function testFilesIn(folder: string): readonly string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const file = path.join(folder, entry.name);
    if (entry.isDirectory()) return GENERATED.test(entry.name) ? [] : testFilesIn(file);
    return TEST_FILE.test(entry.name) ? [file] : [];
  });
}

/** The ids in square brackets, and those that stand alone in a string, from which `it.each` builds a title. */
function idsCitedIn(source: string): readonly string[] {
  const bracketed = source.match(/\[[A-Z]{3}-\d{2}(, ?[A-Z]{3}-\d{2})*\]/g) ?? [];
  const quoted = (source.match(/"[A-Z]{3}-\d{2}"/g) ?? []).filter((text) =>
    groups.has(text.slice(1, 4)),
  );
  return [...bracketed, ...quoted].flatMap((text) => text.match(ID) ?? []);
}

describe("REQUIREMENTS.md", () => {
  const cited = new Set(
    testFilesIn(ROOT).flatMap((file) => idsCitedIn(readFileSync(file, "utf8"))),
  );

  it("lists every id that a test cites", () => {
    expect(cited.size).toBeGreaterThan(0);
    expect([...cited].filter((id) => !listed.includes(id))).toEqual([]);
  });

  it("lists only ids that a test cites, each once", () => {
    expect(listed.filter((id) => !cited.has(id))).toEqual([]);
    expect(listed.filter((id, at) => listed.indexOf(id) !== at)).toEqual([]);
  });
});
