import path from "node:path";
import type { JsonObject } from "@sagascope/core";
import {
  DOCUMENT_BYTES_MAX,
  type ForeignDocument,
  InvalidDocumentError,
} from "@sagascope/core/internal";
import type { Invocation } from "./command.ts";
import { UsageError } from "./errors.ts";
import { readText, STDIN } from "./read-text.ts";

/**
 * Read an AsyncAPI file, and report which of its references were and were not followed.
 *
 * @throws {UsageError} if it cannot be used
 */
export async function readDocument(
  file: string,
  { cwd, output }: Invocation,
  read: (text: string, location?: string) => Promise<ForeignDocument>,
): Promise<JsonObject> {
  const text = await readText(file, cwd, DOCUMENT_BYTES_MAX);
  try {
    const location = file === STDIN ? undefined : path.resolve(cwd, file);
    const { document, notFetched, files = [] } = await read(text, location);
    for (const other of files) output.note(`included ${path.relative(cwd, other)}`);
    for (const each of notFetched)
      output.note(`${each.path}: ${each.ref} is an external reference and was not fetched`);
    return document;
  } catch (error) {
    if (!(error instanceof InvalidDocumentError)) throw error;
    throw new UsageError(`${file}: ${error.message}`, { cause: error });
  }
}
