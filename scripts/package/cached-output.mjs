import { hash } from "node:crypto";
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  writeFileSync,
} from "node:fs";
import path from "node:path";
import { fromRoot } from "../steps/paths.mjs";

/** A change to the build scripts or to a compiler's version starts a new cache. */
const TOOLS = [...readdirSync(import.meta.dirname), "../../package-lock.json"]
  .map((name) => readFileSync(path.join(import.meta.dirname, name), "utf8"))
  .join();
const CACHE = fromRoot("node_modules/.cache/sagascope-package", hash("sha1", TOOLS));

/**
 * The text that `build` makes of `inputs`. The two packages and several tests compile the same files.
 *
 * @type {(inputs: unknown[], build: () => string) => string}
 */
export function cachedOutput(inputs, build) {
  const file = path.join(CACHE, hash("sha256", JSON.stringify(inputs)));
  if (!existsSync(file)) {
    mkdirSync(CACHE, { recursive: true });
    writeFileSync(`${file}.${process.pid}`, build());
    renameSync(`${file}.${process.pid}`, file); // another build must not read a partial file
  }
  return readFileSync(file, "utf8");
}
