import { formatCount } from "./format-number.ts";

/**
 * Describe a truncated list: `the first 500 of 1,234 machines`, or `the first 100 actors; there are more` if the total
 * is unknown.
 */
export function truncatedListText(cut: {
  readonly which: "first" | "newest";
  readonly shown: number;
  readonly of: number | undefined;
  /** The plural noun for the items, such as `machines`. */
  readonly what: string;
}): string {
  const { which, shown, of, what } = cut;
  const listed = `the ${which} ${formatCount(shown)}`;
  return of === undefined
    ? `${listed} ${what}; there are more`
    : `${listed} of ${formatCount(of)} ${what}`;
}
