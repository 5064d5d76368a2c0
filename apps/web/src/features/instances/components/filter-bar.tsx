import { type FilterStatus, SHOWN_STATUS_TEXTS } from "@sagascope/core/internal/status";
import { useState } from "react";
import { FAMILY_STATUSES, selectsChildren } from "@/lib/child-filter.ts";
import { cx } from "@/lib/cx.ts";
import { STATUS_GROUPS } from "@/lib/status-groups.ts";
import type { UrlParams } from "@/lib/use-url-params.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";
import { Button } from "@/ui/button.tsx";
import { Checkbox, Select } from "@/ui/field.tsx";
import { FilterInput } from "@/ui/filter-input.tsx";
import { FilterSelect } from "@/ui/filter-select.tsx";
import { STATUS_STYLES } from "@/ui/status-badge.tsx";
import { TimeFilter } from "@/ui/time-filter.tsx";
import {
  AGES,
  ATTENTIONS,
  describeInstanceListFilter,
  ENDED,
  type InstanceFilter,
  isNarrowed,
  orderOf,
  PHASES,
  REPORT_PARAMS,
  STATUSES,
} from "../instance-filter.ts";
import { countOf, FacetSelect } from "./facet-select.tsx";
import { FieldFilter } from "./field-filter.tsx";

type Facets = RouterOutputs["instances"]["facets"];

/** The list's filters, with match counts. Any change returns to the first page. */
export function FilterBar(props: {
  readonly filter: InstanceFilter;
  readonly facets: Facets | undefined;
  /**
   * The last loaded facets. They stay available while the counts reload, so that an open dropdown does not lose its
   * options.
   */
  readonly choices: Facets | undefined;
  readonly url: UrlParams;
  readonly onClear: () => void;
}) {
  const { filter, facets, choices, url, onClear } = props;
  const change = (to: Readonly<Record<string, string | undefined>>) =>
    url.set({ ...to, after: undefined }, "push");
  // On a phone, the filters would fill the screen.
  const [isUnfolded, setIsUnfolded] = useState(false);
  const isOfFamily = FAMILY_STATUSES.some((status) => status === filter.is);
  return (
    <div className="flex flex-none flex-wrap items-center gap-2 border-b border-line px-3.5 py-2">
      <FilterInput
        label="Subject begins with"
        placeholder="order-42, or 42"
        className="w-44"
        value={filter.q ?? ""}
        onChange={(q) => url.set({ q, after: undefined })}
      />
      <Button
        className="narrow:hidden"
        glyph="filter"
        aria-expanded={isUnfolded}
        onClick={() => setIsUnfolded(!isUnfolded)}
      >
        Filters
      </Button>
      {!isUnfolded && (
        <p className="w-full text-12 wrap-anywhere text-ink-2 first-letter:uppercase empty:hidden narrow:hidden">
          {describeInstanceListFilter({ ...filter, q: undefined, children: undefined })}
        </p>
      )}
      <div className={cx("contents", !isUnfolded && "max-narrow:hidden")}>
        <FieldFilter filter={filter} onChange={(to) => url.set({ ...to, after: undefined })} />
        <FacetSelect
          label="Machine"
          any="Any machine"
          value={filter.machine}
          facets={facets?.machines}
          choices={choices?.machines}
          onChange={(machine) => change({ machine, version: undefined, state: undefined })}
        />
        {filter.machine && (
          <>
            <FacetSelect
              label="Version"
              any="Any version"
              value={filter.version}
              facets={facets?.versions}
              choices={choices?.versions}
              onChange={(version) => change({ version })}
            />
            <FacetSelect
              label="State"
              any="Any state"
              value={filter.state}
              facets={facets?.states}
              choices={choices?.states}
              labels={choices?.stateLabels}
              onChange={(state) => change({ state })}
            />
          </>
        )}
        <Select
          label="Status"
          className="max-w-52"
          value={filter.is ?? ""}
          onChange={(event) => change({ is: event.target.value || undefined })}
        >
          <option value="">Any status</option>
          {[...new Set(Object.values(STATUS_GROUPS))].map((group) => (
            <optgroup key={group} label={group}>
              {ALL_STATUSES.filter((is) => STATUS_GROUPS[is] === group).map((is) => (
                <option key={is} value={is}>
                  {SHOWN_STATUS_TEXTS[is].label}
                  {facets && ` (${countOf(facets.shownStatuses, is)})`}
                </option>
              ))}
            </optgroup>
          ))}
        </Select>
        {filter.status && (
          <FacetSelect
            label="In flight or ended"
            any="In flight or ended"
            value={filter.status}
            facets={facets?.statuses}
            choices={choices?.statuses}
            words={STATUSES}
            onChange={(status) => change({ status })}
          />
        )}
        {filter.phase && (
          <FacetSelect
            label="Phase"
            any="Any phase"
            value={filter.phase}
            facets={facets?.phases}
            choices={choices?.phases}
            words={PHASES}
            onChange={(phase) => change({ phase })}
          />
        )}
        <FacetSelect
          label="Dead letters"
          any="With or without dead letters"
          value={filter.attention}
          facets={facets?.attention}
          choices={undefined}
          words={ATTENTIONS.filter(
            ({ value }) => value === "letters" || value === filter.attention,
          )}
          onChange={(attention) => change({ attention })}
        />
        <TimeFilter
          label="Age"
          any="Any age"
          presets={AGES}
          value={{ preset: filter.age, from: filter.from, before: filter.before }}
          onChange={({ preset, from, before }) => change({ age: preset, from, before })}
        />
        <FilterSelect
          label="End"
          any="Any end time"
          value={filter.ended}
          options={ENDED.map(({ value }) => value)}
          labelOf={(ended) => ENDED.find(({ value }) => value === ended)?.label}
          onChange={(ended) => change({ ended })}
        />
        <Select
          label="Order"
          value={orderOf(url)}
          onChange={(event) =>
            change({ order: event.target.value === "oldest" ? "oldest" : undefined })
          }
        >
          <option value="newest">Newest first</option>
          <option value="oldest">Oldest first</option>
        </Select>
        {!selectsChildren(isOfFamily ? { ...filter, is: undefined } : filter) && (
          <Checkbox
            label="Child sagas"
            checked={url.get("children") === "show"}
            onChange={(event) => change({ children: event.target.checked ? "show" : undefined })}
          />
        )}
      </div>
      <UrgentStatuses filter={filter} facets={facets} choices={choices} onChange={change} />
      {(filter.failure ||
        filter.retrying ||
        filter.endedBy ||
        filter.unknownAt ||
        filter.lookups) && (
        <Button
          size="sm"
          after="x"
          title="Remove this filter"
          onClick={() =>
            change({
              failure: undefined,
              retrying: undefined,
              lookups: undefined,
              endedBy: undefined,
              unknownAt: undefined,
            })
          }
        >
          One group of{" "}
          {filter.retrying ? "retries" : filter.lookups ? "failing lookups" : "step failures"}
        </Button>
      )}
      {REPORT_PARAMS.filter((name) => filter[name]).map((name) => (
        <Button
          key={name}
          size="sm"
          after="x"
          title="Remove this filter"
          onClick={() => change({ [name]: undefined })}
        >
          {describeInstanceListFilter({ [name]: filter[name] })}
        </Button>
      ))}
      {isNarrowed(filter) && (
        <Button kind="ghost" size="sm" onClick={onClear}>
          Clear filters
        </Button>
      )}
    </div>
  );
}

const ALL_STATUSES = Object.keys(STATUS_GROUPS) as FilterStatus[];

/** The statuses that need a person, or soon may. */
const URGENT = ALL_STATUSES.filter(
  (is) => STATUS_GROUPS[is] === "Needs a person" || is === "retrying",
);

/** A shortcut to each urgent status that has instances, or is selected. */
function UrgentStatuses(props: {
  readonly filter: InstanceFilter;
  readonly facets: Facets | undefined;
  readonly choices: Facets | undefined;
  readonly onChange: (to: Readonly<Record<string, string | undefined>>) => void;
}) {
  const { filter, facets, choices, onChange } = props;
  const offered = URGENT.filter(
    (status) =>
      status === filter.is ||
      choices?.shownStatuses.some(
        ({ value, count, atLeast }) => value === status && (count > 0 || atLeast),
      ),
  );
  return offered.map((status) => (
    <Button
      key={status}
      size="sm"
      glyph={STATUS_STYLES[status].glyph}
      kind={status === filter.is ? "solid" : undefined}
      aria-pressed={status === filter.is}
      onClick={() => onChange({ is: status === filter.is ? undefined : status })}
    >
      {SHOWN_STATUS_TEXTS[status].label} {facets && countOf(facets.shownStatuses, status)}
    </Button>
  ));
}
