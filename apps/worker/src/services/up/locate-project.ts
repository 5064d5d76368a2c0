import { existsSync } from "node:fs";
import path from "node:path";
import { UsageError } from "../../cli/errors.ts";

/** The project that `npm start` runs if no other is found. */
export const EXAMPLE_PROJECT = path.join("examples", "fulfilment", "sagascope.config.ts");

const CONFIG_NAMES = ["ts", "mts", "cts", "js", "mjs", "cjs"].map(
  (extension) => `sagascope.config.${extension}`,
);

/** The project file in a folder, if it has one. */
export function findConfig(
  folder: string,
  exists: (file: string) => boolean = existsSync,
): string | undefined {
  return CONFIG_NAMES.map((name) => path.join(folder, name)).find((file) => exists(file));
}

/**
 * Find the project file: the named one, else the one in the current folder, else the example's.
 *
 * @throws {UsageError} if the named file does not exist, or no file is found
 */
export function locateProject(options: {
  /** From `--project` or SAGASCOPE_PROJECT; relative to `cwd`. */
  named: string | undefined;
  cwd: string;
  /** The checkout whose example is the fallback; omit for no fallback. */
  root?: string;
  exists?: (file: string) => boolean;
}): string {
  const { named, cwd, root, exists = existsSync } = options;
  if (named !== undefined) {
    const file = path.resolve(cwd, named);
    if (!exists(file)) throw new UsageError(`project file '${file}' does not exist`);
    return file;
  }
  const found = findConfig(cwd, exists) ?? (root && path.join(root, EXAMPLE_PROJECT));
  if (found) return found;
  throw new UsageError(
    `no project: '${cwd}' has no sagascope.config.ts; run 'sagascope init', or name one with --project or SAGASCOPE_PROJECT`,
  );
}
