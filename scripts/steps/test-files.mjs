import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { fromRoot } from "./paths.mjs";

const FOLDERS = ["apps", "bench", "e2e/specs", "examples", "packages", "prisma", "scripts"];
const NOT_SOURCE = /^(node_modules|dist|generated|\..*)$/;
const TEST_FILE = /\.(test|spec)\.(tsx?|mjs)$/;
/** Defines `sized` and `IS_SOAK`. */
const SIZES = "packages/core/src/testing/fixtures/soak.ts";

/** Every test file, relative to the repository and sorted. */
export function listTestFiles() {
  return FOLDERS.flatMap(listFiles)
    .filter((file) => TEST_FILE.test(file))
    .sort();
}

function listFiles(folder) {
  return readdirSync(fromRoot(folder), { withFileTypes: true })
    .filter(({ name }) => !NOT_SOURCE.test(name))
    .flatMap((entry) => {
      const file = `${folder}/${entry.name}`;
      return entry.isDirectory() ? listFiles(file) : [file];
    });
}

/** The suite of `npm test` that runs a file. */
export function suiteOf(file) {
  if (file.startsWith("e2e/")) return "e2e";
  return file.endsWith(".int.test.ts") ? "int" : "unit";
}

export function isSoakOnly(file) {
  return file.includes(".soak.");
}

/** Whether a test file, or a file that it imports, depends on the soak's size or seed. */
export function dependsOnSoak(file) {
  const reached = new Set([file]);
  for (const each of reached) {
    const { isVaried, imports } = readSource(each);
    if (isVaried) return true;
    for (const imported of imports) reached.add(imported);
  }
  return false;
}

const sources = new Map();

function readSource(file) {
  if (!sources.has(file)) {
    const text = readFileSync(fromRoot(file), "utf8");
    const imports = [...text.matchAll(/^import (?!type )[^;]*?"(\.|@\/)([^"]+)";/gm)]
      .map(([, start, rest]) =>
        start === "." ? path.posix.join(file, "..", start + rest) : `apps/web/src/${rest}`,
      )
      .filter((each) => /\.(tsx?|mjs)$/.test(each) && each !== SIZES && existsSync(fromRoot(each)));
    const isVaried = /\bsized[(<]|\bIS_SOAK\b|\bfc\.(assert|sample)\(/.test(text);
    sources.set(file, { isVaried, imports });
  }
  return sources.get(file);
}
