// Changes to the compiled CommonJS that let applications bundle the package.
import { readManifest } from "./manifest.mjs";

/**
 * Packages that may be missing at run time. nodemailer is included because the standalone `@sagascope/core` package
 * does not depend on it.
 */
const OPTIONAL_PACKAGES = [...Object.keys(readManifest(".").peerDependencies), "nodemailer"];

/** The fallback for `__filename`, which an ESM bundle does not have. */
const MAIN_FILE = "(process.argv[1] ?? process.execPath)";
const THIS_FILE = `(typeof __filename === "string" ? __filename : ${MAIN_FILE})`;
const IMPORT_META = {
  "import.meta.url": `require("node:url").pathToFileURL(${THIS_FILE}).href`,
  "import.meta.dirname": `require("node:path").dirname(${THIS_FILE})`,
};

/** The source of a shim module, which has an effect only inside an ESM bundle. */
export const REQUIRE_SHIM = `"use strict";
// In an ESM bundle, esbuild leaves the require() calls for Node's modules, ours and those of pg, to a global require.
const { process } = globalThis;
if (typeof __filename === "undefined" && process?.getBuiltinModule) {
  globalThis.require ??= process.getBuiltinModule("module").createRequire(process.getBuiltinModule("path").resolve${MAIN_FILE});
}
`;

/**
 * Make a compiled module work inside bundles.
 *
 * An optional package must not fail the build when it is missing. webpack and Turbopack leave an import with `webpackIgnore` to
 * run time; esbuild bundles the package if it is installed, and otherwise accepts an import that has a `catch`.
 *
 * @param shim - the specifier of {@link REQUIRE_SHIM}, as seen from this module
 */
export function makeBundleable(commonjs, shim) {
  const code = commonjs
    .replace(/import\.meta\.(url|dirname)/g, (meta) => IMPORT_META[meta])
    .replace(/\bimport\("([^"]+)"\)/g, (call, name) =>
      OPTIONAL_PACKAGES.includes(name)
        ? `import(/* webpackIgnore: true */ "${name}").catch((error) => { throw error; })`
        : call,
    );
  const needsShim = /\brequire\("[^.]/.test(code);
  return needsShim ? code.replace('"use strict";', `$& require("${shim}");`) : code;
}
