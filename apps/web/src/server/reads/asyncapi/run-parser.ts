import { type ParsedAsyncapi, parseAsyncapiInThread } from "@sagascope/core/internal";

const ERROR_SEVERITY = 0;
/** The longest document that is processed on the main thread. Longer documents go to a worker thread. */
export const INLINE_CHARACTERS_MAX = 64 * 1_024;

/**
 * Run the official AsyncAPI parser. A large document is parsed on a worker thread, so that it does not block this
 * process from ingesting events.
 */
export async function runParser(text: string): Promise<ParsedAsyncapi> {
  if (text.length > INLINE_CHARACTERS_MAX) return parseAsyncapiInThread(text);
  // This import also makes the standalone build include the parser package, which the worker thread needs.
  const { Parser, stringify } = await import("@asyncapi/parser");
  const { document, diagnostics } = await new Parser().parse(text);
  const problems = diagnostics
    .filter(({ severity }) => severity === ERROR_SEVERITY)
    .map(({ path, message }) => ({ field: path.join("."), problem: message }));
  return { parsed: document && stringify(document), problems };
}
