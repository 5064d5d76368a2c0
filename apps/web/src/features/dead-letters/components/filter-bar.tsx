import { EVIDENCE_TEXTS, EVIDENCES, type LetterEvidence } from "@sagascope/core/internal/reasons";
import { workLabel } from "@sagascope/core/internal/sagas";
import { formatCount } from "@/lib/format-number.ts";
import type { UrlParams } from "@/lib/use-url-params.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";
import { Button } from "@/ui/button.tsx";
import { FilterInput } from "@/ui/filter-input.tsx";
import { FilterSelect } from "@/ui/filter-select.tsx";
import { Segmented } from "@/ui/segmented.tsx";
import { TimeFilter } from "@/ui/time-filter.tsx";
import {
  isNarrowed,
  LETTER_STATES,
  type LetterFilter,
  NO_FILTER,
  SINCE,
} from "../letter-filter.ts";
import { deadLetterReasonLabel } from "../letter-format.ts";

type Facets = RouterOutputs["deadLetters"]["facets"];
type Facet = Facets["machines"][number];

/**
 * The dead-letter list's filters. Each option shows how many dead letters it matches, and changing any filter returns
 * to the first page.
 */
export function FilterBar(props: {
  readonly filter: LetterFilter;
  readonly url: UrlParams;
  readonly facets: Facets | undefined;
}) {
  const { filter, url, facets } = props;
  const change = (to: Readonly<Record<string, string | undefined>>) =>
    url.set({ ...to, after: undefined }, "push");
  return (
    <>
      <Segmented
        label="Filter by status"
        value={filter.state ?? "open"}
        options={LETTER_STATES}
        onChange={(state) => change({ state: state === "open" ? undefined : state })}
      />
      <FilterSelect
        label="Machine"
        any="Any machine"
        value={filter.machine}
        {...facetProps(facets?.machines)}
        onChange={(machine) => change({ machine })}
      />
      <FilterSelect
        label="Reason"
        any="Any reason"
        value={filter.reason}
        {...facetProps(facets?.reasons, deadLetterReasonLabel)}
        onChange={(reason) => change({ reason })}
      />
      <FilterSelect
        label="Type"
        any="Any type"
        value={filter.type}
        {...facetProps(facets?.types, workLabel)}
        onChange={(type) => change({ type })}
      />
      {(filter.evidence || facets?.reasons.some(({ value }) => value === "unknown_outcome")) && (
        <FilterSelect
          label="Evidence"
          any="Any evidence"
          value={filter.evidence}
          options={EVIDENCES}
          labelOf={(one) => EVIDENCE_TEXTS[one as LetterEvidence]}
          onChange={(evidence) => change({ evidence })}
        />
      )}
      <TimeFilter
        label="Captured"
        any="Any time"
        presets={SINCE}
        value={{ preset: filter.since, from: filter.from, before: filter.before }}
        onChange={({ preset, from, before }) => change({ since: preset, from, before })}
      />
      <FilterInput
        label="Subject contains"
        placeholder="Subject contains…"
        className="max-w-40 min-w-32 flex-1"
        value={filter.q ?? ""}
        onChange={(q) => url.set({ q, after: undefined })}
      />
      {isNarrowed(filter) && (
        <Button kind="ghost" size="sm" onClick={() => url.set(NO_FILTER, "push")}>
          Clear filters
        </Button>
      )}
    </>
  );
}

/** A facet's values as options, each with its count. */
function facetProps(facets: readonly Facet[] = [], words = (value: string) => value) {
  const counts = new Map(facets.map(({ value, letters }) => [value, ` (${formatCount(letters)})`]));
  return {
    options: [...counts.keys()],
    labelOf: (value: string) => words(value) + (counts.get(value) ?? ""),
    className: "max-w-31 [&>select]:max-w-full [&>select]:truncate",
  };
}
