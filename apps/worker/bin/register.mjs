// `node --import sagascope/register`: load TypeScript, ESM or CommonJS, the way the installed CLI loads a project.
import "tsx";
import Module from "node:module";
import { fileURLToPath } from "node:url";
import { findEngineUrl, resolve } from "./engine-aliases.mjs";

// Node 26 deprecates `register`. Before that, tsx may use it, and the two kinds of hook do not mix reliably.
if (Number.parseInt(process.versions.node, 10) >= 26) Module.registerHooks({ resolve });
else Module.register("./engine-aliases.mjs", import.meta.url);

// Node 20 has no public hook for `require`.
const resolveFilename = Module._resolveFilename;
Module._resolveFilename = (specifier, ...rest) => {
  const url = findEngineUrl(specifier);
  return url ? fileURLToPath(url) : resolveFilename.call(Module, specifier, ...rest);
};
