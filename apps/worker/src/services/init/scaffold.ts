import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { CommandFailedError } from "../../cli/errors.ts";
import { ROOT } from "../../installation.ts";
import { findConfig } from "../up/locate-project.ts";

/** The starter project's test, relative to its folder. */
export const STARTER_TEST = "sagas/booking.test.ts";
const STARTER_FILES = ["sagas/booking.ts", STARTER_TEST, "sagascope.config.ts"];
const DOCKER_FILES = ["Dockerfile", ".dockerignore", "compose.production.yml"];

/**
 * Copy the templates into a folder, keeping every file that exists. A folder that has a project gets no starter saga.
 *
 * @throws {CommandFailedError} if a file cannot be written
 */
export function scaffold(
  folder: string,
  { docker }: { readonly docker: boolean },
): { readonly created: readonly string[]; readonly kept: readonly string[] } {
  const created: string[] = [];
  const kept: string[] = [];
  const library = libraryOf(folder);
  const copy = (template: string, files: readonly string[]) => {
    for (const file of files) {
      const text = readFileSync(path.join(ROOT, "templates", template, file), "utf8");
      const content = text.replaceAll('from "sagascope"', `from "${library}"`);
      (createFile(path.join(folder, file), content) ? created : kept).push(file);
    }
  };
  const config = findConfig(folder);
  if (config !== undefined) kept.push(path.basename(config));
  else copy("starter", hasTsconfig(folder) ? STARTER_FILES : [...STARTER_FILES, "tsconfig.json"]);
  if (docker) copy("docker", DOCKER_FILES);
  return { created, kept };
}

/** The package that a project must import, because a development dependency is missing in production. */
export function libraryOf(folder: string): "sagascope" | "@sagascope/core" {
  const isSmall = dependsOn(folder, "@sagascope/core") && !dependsOn(folder, "sagascope");
  return isSmall ? "@sagascope/core" : "sagascope";
}

/** Whether the folder's package.json lists a package under `dependencies`. */
export function dependsOn(folder: string, name: string): boolean {
  try {
    return name in JSON.parse(readFileSync(path.join(folder, "package.json"), "utf8")).dependencies;
  } catch {
    return false; // The folder has no readable package.json, or one without dependencies.
  }
}

/**
 * Whether the folder or any parent has a tsconfig.json. Parents count, because a new tsconfig.json would hide theirs.
 */
function hasTsconfig(folder: string): boolean {
  const parent = path.dirname(folder);
  return (
    existsSync(path.join(folder, "tsconfig.json")) || (parent !== folder && hasTsconfig(parent))
  );
}

/**
 * @returns false if the file exists
 * @throws {CommandFailedError} if it cannot be written
 */
export function createFile(file: string, content: string): boolean {
  try {
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, content, { flag: "wx" });
    return true;
  } catch (cause) {
    const { code, syscall, message } = cause as NodeJS.ErrnoException;
    if (code === "EEXIST" && syscall === "open") return false;
    throw new CommandFailedError(`cannot create '${file}': ${message}`, { cause });
  }
}
