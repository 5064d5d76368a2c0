// Resolves `sagascope` and `@sagascope/core` to the copy of the engine that this CLI runs. If a project loaded a second
// copy, `instanceof` checks on errors would fail, and a broker outage would use up a message's attempts.
import { existsSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { refuseNewerVersion } from "./engine-versions.mjs";

const ROOT = new URL("../../../", import.meta.url);
const { exports } = JSON.parse(readFileSync(new URL("package.json", ROOT), "utf8"));

/** Whether this is the repository, which runs from TypeScript sources, rather than the installed package. */
export const isCheckout = existsSync(new URL("../src/", import.meta.url));

/** The source file of a compiled entry point; `dist` mirrors the repository's layout. */
export function sourceOf(target) {
  return target.replace(/^\.\/dist\/(.+)\.[cm]js$/, "./$1.ts");
}

/**
 * The keys in the `exports` of `@sagascope/core`, each with the key of `sagascope` that it equals. It has every subpath of
 * `sagascope`. It is also named after `sagascope/core`, so it has that at its root, and needs no second `core` in a free subpath.
 */
export const CORE_KEYS = Object.fromEntries(
  Object.keys(exports)
    .filter((key) => exports[key].startsWith("./dist/"))
    .flatMap((key) => {
      const short = key.replace(/^\.\/core\b/, ".");
      return (short === "." || !(short in exports) ? [key, short] : [key]).map((own) => [own, key]);
    }),
);

/**
 * The URL of the engine entry point that a specifier names, if any.
 *
 * @param importer - the path of the importing file, whose installed copy must not be newer than this engine
 */
export function findEngineUrl(specifier, importer) {
  const [, name, subpath = ""] = /^(sagascope|@sagascope\/core)(\/.+)?$/.exec(specifier) ?? [];
  if (name && importer) refuseNewerVersion(name, importer);
  const key = `.${subpath}`;
  const target = name && exports[name === "sagascope" ? key : CORE_KEYS[key]];
  return target && new URL(isCheckout ? sourceOf(target) : target, ROOT).href;
}

/** Node's module resolution hook. */
export function resolve(specifier, context, nextResolve) {
  const { conditions, parentURL } = context;
  const importer = parentURL?.startsWith("file:") ? fileURLToPath(parentURL) : undefined;
  const url = conditions.includes("import") ? findEngineUrl(specifier, importer) : undefined;
  return nextResolve(url ?? specifier, context);
}
