// Finds the tsconfig.json that governs a project's file, because tsx applies only the tsconfig.json of the current
// folder.
import { statSync, writeSync } from "node:fs";
import path from "node:path";
import { createFilesMatcher, createPathsMatcher, findTsconfig, parseTsconfig } from "get-tsconfig";

const EXTENSIONS = [".ts", ".tsx", ".js", ".jsx", ".json"];
const cache = new Map();
const configs = new Map();
const usedByTsx = path.resolve(
  process.env.TSX_TSCONFIG_PATH ?? findTsconfig(process.cwd(), undefined, cache) ?? "",
);

/**
 * The tsconfig for a file: the nearest tsconfig.json, or one of its project references if only that reference includes
 * the file. Undefined for files in node_modules.
 *
 * @returns {{ file: string, options: object, isUsedByTsx: boolean, includes: Function, matchPaths: Function | null } |
 *   undefined}
 */
export function findProjectConfig(file) {
  if (file.split(path.sep).includes("node_modules")) return undefined;
  const found = findTsconfig(path.dirname(file), undefined, cache);
  const nearest = found === undefined ? undefined : readConfig(path.resolve(found));
  if (nearest === undefined || nearest.includes(file)) return nearest;
  return nearest.references.map(readConfig).find((config) => config?.includes(file)) ?? nearest;
}

/** Resolve a specifier through the importer's own `paths` or `baseUrl`, unless tsx already applies them. */
export function findAliasedFile(specifier, importer) {
  if (/^(\.|\/|\w+:)/.test(specifier)) return undefined;
  const config = findProjectConfig(importer);
  if (config === undefined || config.isUsedByTsx) return undefined;
  return (config.matchPaths?.(specifier) ?? [])
    .flatMap((target) => [
      target.replace(/\.([cm]?)js(x?)$/, ".$1ts$2"),
      target,
      ...EXTENSIONS.map((extension) => target + extension),
      ...EXTENSIONS.map((extension) => `${target}/index${extension}`),
    ])
    .map((candidate) => path.resolve(candidate))
    .find(isFile);
}

function isFile(file) {
  try {
    return statSync(file).isFile();
  } catch {
    return false;
  }
}

function readConfig(named) {
  const file = named.endsWith(".json") ? named : path.join(named, "tsconfig.json");
  if (!configs.has(file)) configs.set(file, parseConfig(file));
  return configs.get(file);
}

function parseConfig(file) {
  try {
    const result = { path: file.replaceAll(path.sep, "/"), config: parseTsconfig(file, cache) };
    const includes = createFilesMatcher(result);
    return {
      file,
      options: result.config.compilerOptions ?? {},
      references: (result.config.references ?? []).map((each) =>
        path.resolve(file, "..", each.path),
      ),
      isUsedByTsx: file === usedByTsx,
      includes: (source) => includes(source.replaceAll(path.sep, "/")) !== undefined,
      matchPaths: createPathsMatcher(result),
    };
  } catch (error) {
    // Warn instead of failing, because a production image often lacks the development dependency that a tsconfig.json
    // extends.
    warn(`ignoring '${file}': ${error.message}`);
    return undefined;
  }
}

/**
 * Print a warning synchronously, because buffered output from the module loader thread is lost if the process exits.
 */
export function warn(text) {
  writeSync(2, `sagascope: warning: ${text}\n`);
}
