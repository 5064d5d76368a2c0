import path from "node:path";
import { pathToFileURL } from "node:url";
import type { Project } from "@sagascope/core";
import { UsageError } from "../../cli/errors.ts";
import { binUrl, IS_CHECKOUT } from "../../installation.ts";

type Exported = Partial<Project> & { readonly default?: Exported };

/**
 * Load the user's project from its `sagascope.config.ts`.
 *
 * @throws {UsageError} if the file does not exist or exports no project
 */
export async function loadProject(file: string | undefined): Promise<Project> {
  if (file === undefined) {
    throw new UsageError("no project: set SAGASCOPE_PROJECT to a sagascope.config.ts");
  }
  if (!IS_CHECKOUT) await import(binUrl("register.mjs")); // a checkout has already registered its TypeScript loaders
  const loaded: Exported = await import(pathToFileURL(path.resolve(file)).href);
  // In a CommonJS package, `export default` becomes `module.exports.default`, and `import()` wraps that in another
  // `default`.
  const project = loaded.default?.default ?? loaded.default;
  if (project?.machines === undefined) {
    throw new UsageError(`project '${file}' must export defineProject(…) as its default`);
  }
  if (project.name === undefined) {
    throw new UsageError(`project '${file}' has no name: pass one to defineProject`);
  }
  return project as Project;
}
