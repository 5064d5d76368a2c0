import { readFileSync } from "node:fs";

/**
 * Read a file that another process may delete at any time; undefined if it is missing. Checking for its existence first
 * would race with that process.
 */
export function readIfPresent(file: string): string | undefined {
  try {
    return readFileSync(file, "utf8");
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
    throw error;
  }
}
