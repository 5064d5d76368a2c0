// `node --import sagascope/register`: load TypeScript, ESM or CommonJS, the way the installed CLI loads a project.
import "tsx";
import Module from "node:module";
import { fileURLToPath } from "node:url";
import * as engine from "./engine-aliases.mjs";
import * as project from "./project-sources.mjs";

/**
 * For each major version, the first Node release in which tsx uses synchronous hooks. Our hooks must be of the same
 * kind to run before tsx's.
 */
const SYNCHRONOUS_SINCE = { 22: "22.22.3", 24: "24.11.1" };
const { node } = process.versions;
const since = SYNCHRONOUS_SINCE[Number.parseInt(node, 10)] ?? "25.1.0";

if (node.localeCompare(since, "en", { numeric: true }) >= 0) {
  Module.registerHooks({ resolve: project.resolve, load: project.load });
  Module.registerHooks({ resolve: engine.resolve });
} else {
  Module.register("./project-sources.mjs", import.meta.url);
  Module.register("./engine-aliases.mjs", import.meta.url);
}

// Patch the private CommonJS resolver, because Node 20 has no public hook for `require`.
const resolveFilename = Module._resolveFilename;
if (typeof resolveFilename !== "function" || typeof Module._extensions?.[".js"] !== "function")
  throw new Error(`Node ${node} lacks the CommonJS hooks that load a project: use Node 20 to 24`);
Module._resolveFilename = (specifier, parent, ...rest) => {
  const url = engine.findEngineUrl(specifier, parent?.filename);
  if (url) return fileURLToPath(url);
  const aliased = parent?.filename && project.resolveAlias(specifier, parent.filename);
  return resolveFilename.call(Module, aliased || specifier, parent, ...rest);
};
// Hooking .js also covers .cts, because Node loads a file with an unregistered extension as .js.
for (const extension of [".js", ".ts", ".tsx"]) {
  const loadByTsx = Module._extensions[extension];
  Module._extensions[extension] = (module, file) => {
    const unit = project.findUnit(file);
    return unit ? module._compile(project.compile(unit, "cjs"), file) : loadByTsx(module, file);
  };
}
