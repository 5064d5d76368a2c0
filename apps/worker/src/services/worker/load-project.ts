import { readFile } from "node:fs/promises";
import path from "node:path";
import { pathToFileURL } from "node:url";
import type { Project } from "@sagascope/core";
import { SagascopeError } from "@sagascope/core/errors";
import { UsageError } from "../../cli/errors.ts";
import { binUrl, IS_CHECKOUT } from "../../installation.ts";

type Exported = Partial<Project> & { readonly default?: Exported };

/** An installed copy of Sagascope whose version differs from this engine's. */
export interface OtherVersion {
  readonly found: string;
  readonly advice: string;
}

/** The project imports a newer version of Sagascope than this one. */
export class EngineTooOldError extends SagascopeError {
  readonly code = "ENGINE_TOO_OLD";
  readonly fault = "caller";
}

/** The other versions that are installed for a project file. */
export async function listOtherVersions(file: string): Promise<readonly OtherVersion[]> {
  return (await import(binUrl("engine-versions.mjs"))).listOtherVersions(path.resolve(file));
}

function printWarning({ found, advice }: OtherVersion): void {
  process.stderr.write(`sagascope: warning: ${found}: ${advice}\n`);
}

/** Node's error about an imported JSON file, such as a chart, names the file but not the line. */
async function withJsonLine(error: unknown): Promise<unknown> {
  const file = error instanceof SyntaxError && /^(.+?\.json): /.exec(error.message)?.[1];
  const text = file ? await readFile(file, "utf8").catch(() => undefined) : undefined;
  if (text === undefined) return error;
  const { syntaxErrorPlace } = await import("../documents/json-lines.ts");
  const place = syntaxErrorPlace(text.replace(/^\uFEFF/, ""));
  return new SyntaxError(`${file}: is not JSON: syntax error at ${place}`, { cause: error });
}

/**
 * Load the user's project from its `sagascope.config.ts`, on this engine.
 *
 * @throws {UsageError} if the file does not exist or exports no project
 * @throws {EngineTooOldError} if it imports a newer version
 */
export async function loadProject(
  file: string | undefined,
  onOtherVersion: (other: OtherVersion) => void = printWarning,
): Promise<Project> {
  if (file === undefined) {
    throw new UsageError("no project: set SAGASCOPE_PROJECT to a sagascope.config.ts");
  }
  const project = (await importProjectFile(file)) as Partial<Project> | undefined;
  for (const other of await listOtherVersions(file)) onOtherVersion(other);
  if (project?.machines === undefined) {
    throw new UsageError(`project '${file}' must export defineProject(…) as its default`);
  }
  if (project.name === undefined) {
    throw new UsageError(`project '${file}' has no name: pass one to defineProject`);
  }
  return project as Project;
}

/** The default export of one of the user's modules. */
export async function importProjectFile(file: string): Promise<unknown> {
  if (!IS_CHECKOUT) await import(binUrl("register.mjs")); // a checkout has already registered its TypeScript loaders
  const loaded: Exported = await import(pathToFileURL(path.resolve(file)).href).catch(
    async (error) => {
      // The resolution hook runs in another thread, so its error has only the code.
      throw error?.code === "ENGINE_TOO_OLD"
        ? new EngineTooOldError(error.message)
        : await withJsonLine(error);
    },
  );
  // In a CommonJS package, `export default` becomes `module.exports.default`, and `import()` wraps that in another
  // `default`.
  return loaded.default?.default ?? loaded.default;
}
