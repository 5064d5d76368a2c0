import { InvalidDocumentError } from "@sagascope/core";
import { keptByText } from "./kept-by-text.ts";
import { runParser } from "./run-parser.ts";

const KEPT_MAX = 20; // a result is larger than its document

/**
 * Parse a document for the official viewer. Its own parser compiles schemas to code, which the console's policy on scripts
 * forbids; what it hands on as text needs none of that.
 *
 * @throws {InvalidDocumentError} if the document does not hold
 */
export const parsedDocument = keptByText(KEPT_MAX, parse);

async function parse(text: string): Promise<string> {
  const { parsed, problems } = await runParser(text);
  if (parsed !== undefined) return parsed;
  throw new InvalidDocumentError(
    problems[0]?.field ?? "",
    problems[0]?.problem ?? "cannot be read",
  );
}
