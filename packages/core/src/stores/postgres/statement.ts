import { createHash } from "node:crypto";
import { isBytes } from "../../kernel/realm.ts";

/** A value of a statement, and columns of values for `unnest`. */
export type StatementValue = string | number | boolean | Uint8Array | null | readonly Element[];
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

/** What Postgres answers a statement with: rows of columns as text. */
export type TextRow = readonly (string | null)[];

const names = new Map<string, string>();
const NAME_DIGITS = 24;

/** Names a statement by what it says, so that two never share a name. */
export function statementName(text: string): string {
  const known = names.get(text);
  if (known !== undefined) return known;
  const name = `sagascope_${createHash("sha256").update(text).digest("hex").slice(0, NAME_DIGITS)}`;
  names.set(text, name);
  return name;
}

/** A value as Postgres reads it in text form. */
export function toWireText(value: StatementValue): string | null {
  if (value === null || typeof value === "string") return value;
  if (isBytes(value)) return `\\x${Buffer.from(value).toString("hex")}`;
  return typeof value === "object" ? toArrayLiteral(value) : String(value);
}

/**
 * A column of JSON texts for `json_array_elements`, which gives each one back as it stands. As an array literal every quote in it
 * would have to be escaped.
 */
export function toJsonColumn(texts: readonly string[]): string {
  return `[${texts.join(",")}]`;
}

const ESCAPED = /["\\]/g;
/** What JSON escapes and an array literal does not. */
const ESCAPED_BY_JSON = /\\[bfnrtu]/;

/** A Postgres array literal; numbers must be finite. As a rule it is the list's JSON in other brackets, which is made natively. */
export function toArrayLiteral(values: readonly Element[]): string {
  const json = JSON.stringify(values);
  return `{${ESCAPED_BY_JSON.test(json) ? values.map(toElement).join(",") : json.slice(1, -1)}}`;
}

function toElement(value: Element): string {
  return typeof value === "string" ? `"${value.replace(ESCAPED, "\\$&")}"` : String(value);
}
