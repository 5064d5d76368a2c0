import { execFileSync, spawnSync } from "node:child_process";
import { hash } from "node:crypto";
import { existsSync } from "node:fs";
import path from "node:path";
import { listTestFiles } from "./plan.mjs";

/** Every test can depend on these files without importing them. */
const GLOBAL = /package(-lock)?\.json$|tsconfig|vitest|dom-setup|^prisma\//;
const TEST_CODE = ["*.test.*", "apps/*/testing/*", "scripts", "tests", "bench"];

/** @type {(...args: string[]) => string[]} */
const git = (...args) => `${execFileSync("git", args)}`.split("\0").slice(0, -1);

/** @type {(commit: string) => string[]} */
export const listChanged = (commit) => [
  ...git("diff", "-z", "--name-only", "--no-renames", "--end-of-options", commit, "--"),
  ...git("ls-files", "-z", "--others", "--exclude-standard"),
];

/** @returns {string | undefined} a hash of the files that git tracks, as they are now */
export function hashTree() {
  const runs = ["rev-parse", "diff"].map((command) => spawnSync("git", [command, "HEAD:"]));
  if (runs.every(({ status }) => status === 0))
    return hash("sha1", runs[0].stdout + runs[1].stdout);
}

/**
 * The test files that import a changed file, or can reach it by starting a process or reading a file.
 * @type {(changed: string[]) => Promise<string[]>}
 */
export async function listAffected(changed) {
  const all = listTestFiles();
  if (changed.every((file) => all.includes(file))) return changed;
  if (changed.some((file) => GLOBAL.test(file) || !existsSync(file))) return all;
  const related = [
    ...changed,
    ...git("grep", "-zlE", "node:(child_process|fs)", "--", ...TEST_CODE),
  ];
  const { createVitest } = await import("vitest/node");
  const vitest = await createVitest("test", { related, watch: false });
  const found = await vitest.getRelevantTestSpecifications().finally(() => vitest.close());
  const importers = new Set(found.map(({ moduleId }) => path.resolve(moduleId)));
  return all.filter((file) => file.startsWith("e2e/") || importers.has(path.resolve(file)));
}
