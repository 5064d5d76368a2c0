// PostgreSQL's JSON operators fail on a document that has NUL or a lone surrogate anywhere, which users' data may.

/**
 * A `json` expression in which every Unicode escape and literal backslash is plain text, so that operators accept it.
 * Strings without either are unchanged.
 */
export function escapedJson(json: string): string {
  return String.raw`replace(replace((${json})::text, E'\\\\', E'\\u005c'), E'\\u', E'\\\\u')::json`;
}

/** The inverse of {@link escapedJson}, also after a cast to `jsonb`. */
export function unescapedJson(json: string): string {
  return String.raw`replace((${json})::text, E'\\\\u', E'\\u')::json`;
}
