import { writeFile } from "node:fs/promises";
import path from "node:path";
import { UsageError } from "../../cli/errors.ts";

/** @throws {UsageError} if the file cannot be written */
export async function writeOutput(file: string, cwd: string, text: string): Promise<void> {
  try {
    await writeFile(path.resolve(cwd, file), text);
  } catch (cause) {
    const { code = "unknown error" } = cause as NodeJS.ErrnoException;
    throw new UsageError(`cannot write '${file}': ${code}`, { cause });
  }
}
