import path from "node:path";
import { fileURLToPath } from "node:url";
import { type Project, SagascopeError } from "@sagascope/core";
import { UsageError } from "../../cli/errors.ts";
import { ROOT } from "../../installation.ts";
import { compileProject } from "./compile-project.ts";
import { loadProject, type OtherVersion } from "./load-project.ts";

const ENGINE_FOLDERS = ["packages", "apps", "dist"].map((name) => path.join(ROOT, name, path.sep));

/** A project's code cannot be loaded, or declares something invalid. */
class ProjectLoadError extends SagascopeError {
  readonly code: string;
  readonly fault = "caller";

  constructor(file: string, cause: unknown) {
    super(`cannot load project '${file}': ${describeLoadError(cause)}`, { cause });
    this.code = cause instanceof SagascopeError ? cause.code : "PROJECT_NOT_LOADED";
  }
}

/**
 * Load a project and compile its charts, so that a broken version is never registered in the database.
 *
 * @throws {SagascopeError} whose one-line message names the cause and, if known, the file and line
 */
export async function checkProject(
  file: string,
  onOtherVersion?: (other: OtherVersion) => void,
): Promise<Project> {
  try {
    const project = await loadProject(file, onOtherVersion);
    compileProject(project);
    return project;
  } catch (error) {
    throw error instanceof UsageError ? error : new ProjectLoadError(file, error);
  }
}

/** An error of the project's code in one line, with its place in that code if that is known. */
export function describeLoadError(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const message = error.message.replace(/\s*\n\s*/g, " ");
  const location = findUserLocation(error.stack ?? "");
  return location === undefined ? message : `${message} (at ${location})`;
}

function findUserLocation(stack: string): string | undefined {
  return [...stack.matchAll(/^(?:\s+at (?:async )?(?:.*? \()?)?(.+:\d+)\)?$/gm)]
    .map(([, at = ""]) => (at.startsWith("file:///") ? fileURLToPath(at) : at))
    .filter((at) => path.isAbsolute(at) && !at.includes("node_modules"))
    .find((at) => !ENGINE_FOLDERS.some((folder) => at.startsWith(folder)));
}
