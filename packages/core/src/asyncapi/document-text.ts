import { stringify } from "yaml";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { errorMessage } from "../kernel/thrown.ts";
import { toJsonValue } from "../kernel/to-json-value.ts";
import { inThread } from "./document-thread.ts";
import { InvalidDocumentError } from "./errors.ts";

/** A document's serialization format. */
export type DocumentFormat = "json" | "yaml";

/** The maximum input size; many times that of the largest real document seen. */
export const DOCUMENT_BYTES_MAX = 2 * 1_048_576;
export const DEPTH_MAX = 100;
export const PARTS_MAX = 200_000;
/** The maximum size after expansion. YAML aliases and references can repeat one long string many times. */
const EXPANDED_CHARACTERS_MAX = 8 * DOCUMENT_BYTES_MAX;
const YAML_OPTIONS = {
  schema: "core",
  merge: true,
  logLevel: "error",
  maxAliasCount: 10_000,
} as const;

/** Serialize a document, with a trailing newline. The output is deterministic. */
export function documentText(document: JsonObject, format: DocumentFormat): string {
  return format === "yaml"
    ? stringify(document, { aliasDuplicateObjects: false })
    : `${JSON.stringify(document, undefined, 2)}\n`;
}

/**
 * Parse an untrusted JSON or YAML document. Its size is checked before parsing, and its shape before use. YAML, which can
 * take seconds, is parsed on a worker thread.
 *
 * @throws {InvalidDocumentError} naming the invalid field, if there is one
 */
export async function parseDocumentTextInThread(text: string): Promise<JsonObject> {
  requireSize(text);
  return toDocument(
    parseJson(text) ??
      (await inThread("yaml", { text: withLineFeeds(text), options: YAML_OPTIONS }).catch(
        refuseSyntax,
      )),
  );
}

/** YAML allows a lone carriage return as a line break, but the parser does not recognise it. */
export function withLineFeeds(text: string): string {
  return text.replace(/\r(?!\n)/g, "\n");
}

function requireSize(text: string): void {
  if (
    text.length > DOCUMENT_BYTES_MAX ||
    new TextEncoder().encode(text).byteLength > DOCUMENT_BYTES_MAX
  ) {
    throw new InvalidDocumentError("", `is larger than ${DOCUMENT_BYTES_MAX} bytes`);
  }
}

function toDocument(value: unknown): JsonObject {
  if (typeof value !== "object" || value === null || Array.isArray(value)) {
    throw new InvalidDocumentError("", "must be an object");
  }
  requireShape(value);
  return toJson(value);
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function refuseSyntax(cause: unknown): never {
  if (cause instanceof InvalidDocumentError) throw cause;
  const problem = cause instanceof Error ? cause.message.split(/:?\n/)[0] : String(cause);
  throw new InvalidDocumentError("", `is neither JSON nor YAML: ${problem}`, { cause });
}

/**
 * Reject a document that is too deep or too large. The traversal is breadth-first, so that a deep document cannot
 * overflow the call stack.
 */
export function requireShape(root: object): void {
  let level: readonly (readonly [path: string, value: object])[] = [["", root]];
  let parts = 0;
  for (let depth = 0; level.length > 0; depth += 1) {
    if (depth > DEPTH_MAX)
      throw new InvalidDocumentError("", `is more than ${DEPTH_MAX} levels deep`);
    const next: [string, object][] = [];
    for (const [path, value] of level) {
      for (const [key, inner] of Object.entries(value)) {
        parts += 1;
        if (parts > PARTS_MAX)
          throw new InvalidDocumentError("", `has more than ${PARTS_MAX} parts`);
        const at = path === "" ? key : `${path}.${key}`;
        if (key === "__proto__") throw new InvalidDocumentError(at, "is a reserved name");
        if (typeof inner === "object" && inner !== null) next.push([at, inner]);
      }
    }
    level = next;
  }
  if (charactersIn(root) > EXPANDED_CHARACTERS_MAX) {
    throw new InvalidDocumentError(
      "",
      `expands to more than ${EXPANDED_CHARACTERS_MAX} characters`,
    );
  }
}

function charactersIn(value: unknown): number {
  if (typeof value === "string") return value.length;
  return Object.entries(value ?? {}).reduce(
    (sum, [key, inner]) => sum + key.length + charactersIn(inner),
    0,
  );
}

function toJson(value: object): JsonObject {
  try {
    return structuredClone(toJsonValue(value, DEPTH_MAX)) as Readonly<Record<string, JsonValue>>;
  } catch (cause) {
    throw new InvalidDocumentError("", `is not JSON: ${errorMessage(cause)}`, { cause });
  }
}
