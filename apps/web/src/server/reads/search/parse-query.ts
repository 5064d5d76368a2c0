export type SearchKind =
  | "subject"
  | "instance"
  | "conversation"
  | "failure"
  | "letter"
  | "envelope"
  | "type"
  | "machine";

/** The search text, and the kind of result that a prefix such as `type:` restricts the search to. */
export interface SearchQuery {
  readonly text: string;
  readonly only: SearchKind | undefined;
}

const KIND_BY_PREFIX = {
  "id:": "envelope",
  "corr:": "conversation",
  "letter:": "letter",
  "type:": "type",
  "machine:": "machine",
} as const satisfies Record<string, SearchKind>;

/** Parse a query. `type: order.placed` searches only types; a query without such a prefix searches everything. */
export function parseQuery(typed: string): SearchQuery {
  const text = typed.trim();
  for (const [prefix, only] of Object.entries(KIND_BY_PREFIX)) {
    if (text.toLowerCase().startsWith(prefix))
      return { text: text.slice(prefix.length).trim(), only };
  }
  return { text, only: undefined };
}
