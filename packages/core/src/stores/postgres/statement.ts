import { createHash } from "node:crypto";
import { type Pieces, wholeText } from "../../kernel/pieced-text.ts";
import { isBytes } from "../../kernel/realm.ts";

/** A statement parameter: a scalar, or a column of values for `unnest`. Only a batch can send {@link Pieces}. */
export type StatementValue = Element | boolean | Uint8Array | Pieces | readonly Element[];
/** One value of a column. */
export type Element = string | number | null;

/** One statement with its parameters, not sent yet. */
export interface Statement {
  /** What the caller is doing, for error messages. */
  readonly operation: string;
  /** One statement with `$1`-style parameters. */
  readonly text: string;
  readonly values: readonly StatementValue[];
}

/** A result row, with each column as text. */
export type TextRow = readonly (string | null)[];

const names = new Map<string, string>();
const NAME_DIGITS = 24;

/** Names a statement by a hash of its text, so that different statements never share a name. */
export function statementName(text: string): string {
  const known = names.get(text);
  if (known !== undefined) return known;
  const name = `sagascope_${createHash("sha256").update(text).digest("hex").slice(0, NAME_DIGITS)}`;
  names.set(text, name);
  return name;
}

/** Encode a value in PostgreSQL's text format. */
export function toWireText(value: StatementValue): string | null {
  if (value === null || typeof value === "string") return value;
  if (isBytes(value)) return `\\x${Buffer.from(value).toString("hex")}`;
  if (isPieces(value)) return wholeText(value);
  return typeof value === "object" ? toArrayLiteral(value) : String(value);
}

/** Whether a value is a text in pieces. */
export function isPieces(value: StatementValue): value is Pieces {
  return typeof value === "object" && value !== null && "pieces" in value;
}

/**
 * Join JSON texts into one JSON array parameter for `json_array_elements`, which returns each text verbatim. A
 * PostgreSQL array literal would need every quote escaped.
 */
export function toJsonColumn(texts: readonly string[]): string {
  return `[${texts.join(",")}]`;
}

const ESCAPED = /["\\]/g;
/** Escape sequences that JSON uses but an array literal does not. */
const ESCAPED_BY_JSON = /\\[bfnrtu]/;

/**
 * Encode a PostgreSQL array literal; numbers must be finite. The literal is usually the list's JSON with braces instead
 * of brackets, so the native `JSON.stringify` does the work.
 */
export function toArrayLiteral(values: readonly Element[]): string {
  const json = JSON.stringify(values);
  return `{${ESCAPED_BY_JSON.test(json) ? values.map(toElement).join(",") : json.slice(1, -1)}}`;
}

function toElement(value: Element): string {
  return typeof value === "string" ? `"${value.replace(ESCAPED, "\\$&")}"` : String(value);
}
