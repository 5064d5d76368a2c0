import { readFileSync } from "node:fs";
import path from "node:path";
import { ROOT } from "../steps/paths.mjs";

/** Dependencies that `require` cannot load. The package holds a CommonJS copy of each. */
export const VENDORED = ["canonicalize"];

/** The package.json of a folder, absolute or relative to the repository. */
export function readManifest(folder) {
  return JSON.parse(readFileSync(path.resolve(ROOT, folder, "package.json"), "utf8"));
}
