// The entry files of `@sagascope/core`. Where `sagascope` is installed too, they forward to it, so that a process has one
// copy of the engine. With two, `instanceof` would fail, and neither would know the other's symbols and caches.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { transformSync } from "esbuild";
import ts from "typescript";
import { CORE_KEYS, sourceOf } from "../../apps/worker/bin/engine-aliases.mjs";
import { fromRoot } from "../steps/paths.mjs";

const FOLDER = "./dist/entries";

/**
 * The source of the module that finds `sagascope`. A bundle has no `module.require`, so it keeps the copy that it contains, and
 * bundlers see no import to follow. It imports nothing, because the HTTP client runs on edge runtimes.
 */
const finderSource = (version) => `"use strict";
const load = (from, name) => from.require(name);
let full;
try {
  full = load(module, "sagascope/package.json");
} catch {
  // Not installed, or this is a bundle.
}
exports.isInstalled = full?.name === "sagascope" && full.version === "${version}";
exports.load = (name) => load(module, name);
if (full?.name === "sagascope" && !exports.isInstalled) {
  globalThis.process?.emitWarning(
    \`@sagascope/core ${version} is installed beside sagascope \${full.version}, so they do not share an engine. Install the same version of both\`,
  );
}
`;

// Node finds the names that ESM can import in the last `module.exports = require(…)`.
const commonjsSource = (name, own) => `"use strict";
const full = require("./full-package.cjs");
if (full.isInstalled) module.exports = full.load("${name}");
else module.exports = require("${own}");
`;

const moduleSource = (name, own, names) => `import full from "./full-package.cjs";
const name = "${name}";
export const { ${names.join(", ")} } = await (full.isInstalled ? import(name) : import("${own}"));
`;

/**
 * Write an entry file for each compiled entry point.
 *
 * @param targets - the compiled files, by their keys in `exports`
 * @returns the entry files, by the same keys
 */
export function writeEntries(packageFolder, version, targets) {
  const write = (file, text) => writeFileSync(path.join(packageFolder, file), text);
  mkdirSync(path.join(packageFolder, FOLDER));
  write(`${FOLDER}/full-package.cjs`, finderSource(version));
  const entries = Object.entries(targets).map(([key, target]) => {
    const file = `${FOLDER}/${key.slice(2).replaceAll("/", "-") || "index"}${path.extname(target)}`;
    const name = `sagascope${CORE_KEYS[key].slice(1)}`;
    const own = path.posix.relative(FOLDER, target);
    const isCommonjs = target.endsWith(".cjs");
    write(
      file,
      isCommonjs ? commonjsSource(name, own) : moduleSource(name, own, listValues(target)),
    );
    return [key, file];
  });
  return Object.fromEntries(entries);
}

/** The names of the values that an entry point re-exports. */
function listValues(target) {
  const { code } = transformSync(readFileSync(fromRoot(sourceOf(target)), "utf8"), {
    loader: "ts",
  });
  return ts
    .createSourceFile("entry.mjs", code, ts.ScriptTarget.Latest)
    .statements.filter(ts.isExportDeclaration)
    .flatMap(({ exportClause }) => exportClause.elements.map(({ name }) => name.text));
}
