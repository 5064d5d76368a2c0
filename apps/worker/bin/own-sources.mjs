// Loads our own sources, in the thread that Node loads modules in. tsx names every function anew each time it is made (`keepNames`),
// which costs the engine a seventh of its processor time, and nothing of ours asks for a function's name.
import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

/** As tsconfig.base.json says. */
const OPTIONS = { loader: "ts", format: "esm", target: "es2023", sourcemap: "inline" };
/** Compiled sources by content hash. `npm ci` empties it, so a new esbuild compiles again. */
const CACHE = new URL("../../../node_modules/.cache/sagascope-sources/", import.meta.url);
let folders = [];

export function initialize(given) {
  folders = given;
}

const isOwn = (url) => url.endsWith(".ts") && folders.some((folder) => url.startsWith(folder));

/** Our relative imports name the exact file, so there is nothing to search for. */
export function resolve(specifier, context, nextResolve) {
  if (specifier.startsWith(".") && isOwn(context.parentURL ?? "")) {
    const url = new URL(specifier, context.parentURL).href;
    if (isOwn(url)) return { url, format: "module", shortCircuit: true };
  }
  return nextResolve(specifier, context);
}

export async function load(url, context, nextLoad) {
  if (!isOwn(url)) return nextLoad(url, context);
  return { format: "module", source: await compile(fileURLToPath(url)), shortCircuit: true };
}

async function compile(sourcefile) {
  const source = readFileSync(sourcefile, "utf8");
  const options = { ...OPTIONS, sourcefile, sourcesContent: false };
  const hash = createHash("sha256").update(JSON.stringify(options)).update(source).digest("hex");
  const cached = fileURLToPath(new URL(hash, CACHE));
  try {
    return readFileSync(cached, "utf8");
  } catch {
    const { code } = await (await import("esbuild")).transform(source, options);
    store(cached, code);
    return code;
  }
}

function store(file, code) {
  try {
    mkdirSync(CACHE, { recursive: true });
    writeFileSync(`${file}.${process.pid}`, code);
    renameSync(`${file}.${process.pid}`, file); // another process never reads half a file
  } catch {
    // A read-only checkout works without the cache.
  }
}
