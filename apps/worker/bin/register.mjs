// `node --import sagascope/register`: load TypeScript, ESM or CommonJS, the way the installed CLI loads a project.
import "tsx";
import Module from "node:module";
import { fileURLToPath } from "node:url";
import { addHooks } from "./add-hooks.mjs";
import * as engine from "./engine-aliases.mjs";
import * as project from "./project-sources.mjs";

addHooks("./project-sources.mjs", project);
addHooks("./engine-aliases.mjs", engine);

// Patch the private CommonJS resolver, because Node 20 has no public hook for `require`.
const resolveFilename = Module._resolveFilename;
if (typeof resolveFilename !== "function" || typeof Module._extensions?.[".js"] !== "function")
  throw new Error(
    `Node ${process.versions.node} lacks the CommonJS hooks that load a project: use Node 20 to 26`,
  );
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
