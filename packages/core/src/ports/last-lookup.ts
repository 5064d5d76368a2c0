import { errorChainText } from "../dead-letters/error-chain.ts";

const MISSES_MIN = 3;
/** A provider's search may take this long to list a call that it has just accepted. */
const NOT_FOUND_MIN_MS = 60_000;

/** The latest lookup of a call that is still pending. Times are in ISO 8601. */
export interface LastLookup {
  readonly at: string;
  readonly found: "pending" | "nothing" | "failure";
  /** What the lookup threw, with its causes. */
  readonly error?: string | undefined;
  /** The lookups in a row that have failed or found nothing, and the time of the first. */
  readonly misses?: { readonly count: number; readonly since: string };
  /** Set once the misses need a person, until a lookup finds the call again. */
  readonly isFailing?: true;
}

/** The record that replaces `previous` after another lookup. */
export function nextLastLookup(
  previous: LastLookup | null | undefined,
  lookup: Pick<LastLookup, "at" | "found" | "error">,
): LastLookup {
  if (lookup.found === "pending") return lookup;
  const { count = 0, since = lookup.at } = previous?.misses ?? {};
  const mayLag =
    lookup.found === "nothing" && Date.parse(lookup.at) - Date.parse(since) < NOT_FOUND_MIN_MS;
  const isFailing = previous?.isFailing || (count + 1 >= MISSES_MIN && !mayLag);
  return { ...lookup, misses: { count: count + 1, since }, ...(isFailing && { isFailing }) };
}

/** A stored lookup for display. Its error is masked again, because the rules may have changed since. */
export function maskLastLookup(
  stored: LastLookup | null | undefined,
  mask: (text: string) => string,
): LastLookup | undefined {
  if (!stored?.error) return stored ?? undefined;
  return { ...stored, error: errorChainText({ message: stored.error }, mask) };
}
