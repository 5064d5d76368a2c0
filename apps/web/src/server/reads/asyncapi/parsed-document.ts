import { InvalidDocumentError } from "@sagascope/core/internal";
import { memoizeByTextHash } from "./memoize-by-text-hash.ts";
import { runParser } from "./run-parser.ts";

const CACHE_SIZE_MAX = 20; // kept small, because a parsed document is larger than its source

/**
 * Parse a document on the server for the official viewer. The viewer's parser compiles schemas to code, which the
 * console's script policy forbids. The serialized result needs no such code.
 *
 * @throws {InvalidDocumentError} if the document is invalid
 */
export const parsedDocument = memoizeByTextHash(CACHE_SIZE_MAX, parse);

async function parse(text: string): Promise<string> {
  const { parsed, problems } = await runParser(text);
  if (parsed !== undefined) return parsed;
  throw new InvalidDocumentError(
    problems[0]?.field ?? "",
    problems[0]?.problem ?? "cannot be read",
  );
}
