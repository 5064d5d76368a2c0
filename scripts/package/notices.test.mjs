import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { ROOT } from "../steps/paths.mjs";
import { describeContents } from "./build.mjs";
import { writeNotices } from "./notices.mjs";

let dist;
beforeEach(() => {
  dist = mkdtempSync(path.join(os.tmpdir(), "sagascope-notices-"));
});
afterEach(() => rmSync(dist, { recursive: true }));

const read = (file) => readFileSync(path.join(dist, file), "utf8");

function noticeOf(manifest) {
  writeFileSync(
    path.join(dist, "package.json"),
    JSON.stringify({ name: "left", version: "1.0.0", ...manifest }),
  );
  writeNotices(dist, [dist]);
  return read("THIRD-PARTY-NOTICES.txt");
}

describe("third-party notices", () => {
  it("include bundled packages and every package copied into the console, all of which are also in the bill of materials", () => {
    for (const name of ["denque", "@ioredis/commands"])
      mkdirSync(path.join(dist, "console/node_modules", name), { recursive: true });
    describeContents(dist);
    const entries = read("THIRD-PARTY-NOTICES.txt")
      .split(/^===== /m)
      .slice(1);
    const byName = new Map(entries.map((entry) => [entry.split(" ")[0], entry]));
    expect([...byName.keys()]).toEqual(
      expect.arrayContaining(["denque", "@ioredis/commands", "canonicalize", "xstate", "next"]),
    );
    expect(entries.filter((entry) => entry.length < 300)).toEqual([]);
    expect(byName.get("elkjs")).toContain("Source code: https://github.com/kieler/elkjs\n");
    expect(byName.get("pg-types")).toContain("Copyright (c) 2014 Brian M. Carlson");

    const bill = read("sbom.cdx.json");
    const names = JSON.parse(bill).components.map(({ name }) => name);
    expect(names).toEqual(expect.arrayContaining([...byName.keys(), "esbuild"]));
    expect(names).not.toContain("vitest");
    expect(bill).not.toMatch(/https?:|node_modules/);
    expect(bill).not.toContain(path.resolve(ROOT));
  });

  it("use the standard SPDX licence text and the author's name for a package without a licence file", () => {
    expect(noticeOf({ license: "MIT", author: "Ada <ada@example.test>" })).toMatch(
      /Copyright \(c\) Ada\n\nPermission is hereby granted/,
    );
  });

  it.each([
    [{}, "left has no licence file"],
    [{ license: "SEE LICENSE IN terms.txt" }, "left has no licence file"],
    [{ license: "EPL-2.0" }, "requires a source address"],
  ])(
    "fail the build if a package's licence terms cannot be met (manifest %j)",
    (manifest, problem) => {
      expect(() => noticeOf(manifest)).toThrow(problem);
    },
  );
});
