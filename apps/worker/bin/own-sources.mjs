// Loads our own TypeScript sources without tsx. tsx enables `keepNames`, which sets a
// function's name every time the function is created. That takes about 14% of the engine's CPU time, and our code never
// reads function names.
import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";

/** The esbuild options, which match tsconfig.base.json. */
const OPTIONS = { loader: "ts", format: "esm", target: "es2023", sourcemap: "inline" };
/** Compiled sources by content hash. `npm ci` empties the cache, so a new esbuild version recompiles everything. */
const CACHE = new URL("../../../node_modules/.cache/sagascope-sources/", import.meta.url);
let folders = [];

export function initialize(given) {
  folders = given;
}

const isOwn = (url) => url.endsWith(".ts") && folders.some((folder) => url.startsWith(folder));

/** Resolve our own relative imports directly. They name the exact file, so no search for extensions is needed. */
export function resolve(specifier, context, nextResolve) {
  if (specifier.startsWith(".") && isOwn(context.parentURL ?? "")) {
    const url = new URL(specifier, context.parentURL).href;
    if (isOwn(url)) return { url, format: "module", shortCircuit: true };
  }
  return nextResolve(specifier, context);
}

export function load(url, context, nextLoad) {
  if (!isOwn(url)) return nextLoad(url, context);
  return { format: "module", source: compile(fileURLToPath(url)), shortCircuit: true };
}

function compile(sourcefile) {
  const source = readFileSync(sourcefile, "utf8");
  const options = { ...OPTIONS, sourcefile, sourcesContent: false };
  const hash = createHash("sha256").update(JSON.stringify(options)).update(source).digest("hex");
  const cached = fileURLToPath(new URL(hash, CACHE));
  try {
    return readFileSync(cached, "utf8");
  } catch {
    const { code } = createRequire(import.meta.url)("esbuild").transformSync(source, options);
    store(cached, code);
    return code;
  }
}

function store(file, code) {
  try {
    mkdirSync(CACHE, { recursive: true });
    writeFileSync(`${file}.${process.pid}`, code);
    renameSync(`${file}.${process.pid}`, file); // atomic, so another process never reads a partial file
  } catch {
    // Ignore write errors: a read-only checkout works without the cache.
  }
}
