import { formatKnownCount } from "@/lib/format-number.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";
import { FilterSelect } from "@/ui/filter-select.tsx";

/** A filter value and its number of matches. */
export type Facet = RouterOutputs["instances"]["facets"]["machines"][number];

/** A filter's values with their counts. The selected value stays listed even if it has no matches. */
export function FacetSelect(props: {
  readonly label: string;
  readonly any: string;
  readonly value: string | undefined;
  /** Undefined until the counts are loaded. */
  readonly facets: readonly Facet[] | undefined;
  /** The values to offer: the last loaded facets, which may belong to the previous filter. */
  readonly choices: readonly Facet[] | undefined;
  /** Display labels for some values. A value listed here is always offered. */
  readonly words?: readonly { readonly value: string; readonly label: string }[];
  /** Like `words`, but does not add to the offered values. */
  readonly labels?: readonly { readonly value: string; readonly label: string }[] | undefined;
  readonly onChange: (value: string | undefined) => void;
}) {
  const { facets, choices = [], words = [], labels = words, ...select } = props;
  const values = new Set([...words, ...choices].map(({ value }) => value));
  if (select.value !== undefined) values.add(select.value);
  const labelOf = (each: string) =>
    (labels.find(({ value }) => value === each)?.label ?? each) +
    (facets ? ` (${countOf(facets, each)})` : "");
  return <FilterSelect {...select} options={[...values]} labelOf={labelOf} className="max-w-52" />;
}

/** The formatted count for a value: `12`, `≥ 10,000`, or `?` if counting reached its limit before finding a match. */
export function countOf(facets: readonly Facet[], value: string): string {
  const facet = facets.find((each) => each.value === value);
  if (!facet) return facets.some((each) => each.atLeast) ? "?" : "0";
  if (facet.atLeast && facet.count === 0) return "?";
  return formatKnownCount(facet.count, facet.atLeast);
}
