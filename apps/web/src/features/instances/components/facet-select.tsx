import { formatKnownCount } from "@/lib/format-number.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";
import { FilterSelect } from "@/ui/filter-select.tsx";

/** One choice, and how many it would leave. */
export type Facet = RouterOutputs["instances"]["facets"]["machines"][number];

/** A filter's choices with their counts. A choice that was made and that nobody has now stays in sight. */
export function FacetSelect(props: {
  readonly label: string;
  readonly any: string;
  readonly value: string | undefined;
  /** Unknown until they are counted. */
  readonly facets: readonly Facet[] | undefined;
  /** What to offer: the last facets that were counted, perhaps for the previous filter. */
  readonly choices: readonly Facet[] | undefined;
  /** Words for values, and values that are always offered. */
  readonly words?: readonly { readonly value: string; readonly label: string }[];
  readonly onChange: (value: string | undefined) => void;
}) {
  const { facets, choices = [], words = [], ...select } = props;
  const values = new Set([...words, ...choices].map(({ value }) => value));
  if (select.value !== undefined) values.add(select.value);
  const labelOf = (each: string) =>
    (words.find(({ value }) => value === each)?.label ?? each) +
    (facets ? ` (${countOf(facets, each)})` : "");
  return <FilterSelect {...select} options={[...values]} labelOf={labelOf} className="max-w-52" />;
}

/** What a choice would leave: `12`, `≥ 10,000`; `?` where counting stopped before one was met. */
export function countOf(facets: readonly Facet[], value: string): string {
  const facet = facets.find((each) => each.value === value);
  if (!facet) return facets.some((each) => each.atLeast) ? "?" : "0";
  if (facet.atLeast && facet.count === 0) return "?";
  return formatKnownCount(facet.count, facet.atLeast);
}
