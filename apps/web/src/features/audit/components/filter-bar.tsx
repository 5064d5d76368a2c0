import { truncatedListText } from "@/lib/truncated-list-text.ts";
import type { UrlParams } from "@/lib/use-url-params.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";
import { Button } from "@/ui/button.tsx";
import { FilterInput } from "@/ui/filter-input.tsx";
import { FilterSelect } from "@/ui/filter-select.tsx";
import { TimeFilter } from "@/ui/time-filter.tsx";
import type { AuditFilter } from "../audit-filter.ts";
import { auditFilterLabel } from "../audit-format.ts";

/**
 * Time range presets. Choosing one stores an exact start time, so that a link or an export covers the same entries
 * later.
 */
const LAST_MINUTES = [
  { value: "15", label: "Last 15 minutes" },
  { value: "60", label: "Last hour" },
  { value: "1440", label: "Last 24 hours" },
] as const;

/** The audit log's filters. Changing any filter returns to the first page. */
export function FilterBar(props: {
  readonly filter: AuditFilter;
  readonly url: UrlParams;
  readonly facets: RouterOutputs["audit"]["facets"] | undefined;
  readonly onClear: (() => void) | undefined;
}) {
  const { filter, url, facets, onClear } = props;
  return (
    <div className="flex flex-none flex-wrap items-center gap-2 border-b border-line px-3.5 py-2">
      <FilterInput
        label="Subject, target, reason or outcome contains"
        placeholder="Subject, target, reason…"
        className="w-64"
        value={filter.q ?? ""}
        onChange={(q) => url.set({ q, after: undefined })}
      />
      <FilterSelect
        label="Actor"
        any="Any actor"
        value={filter.actor}
        options={facets?.actors}
        onChange={(actor) => url.set({ actor, after: undefined }, "push")}
      >
        {facets?.moreActors && moreOption(facets.actors, "actors")}
      </FilterSelect>
      <FilterSelect
        label="Action"
        any="Any action"
        value={filter.action}
        options={facets?.actions}
        labelOf={auditFilterLabel}
        onChange={(action) => url.set({ action, after: undefined }, "push")}
      >
        {facets?.moreActions && moreOption(facets.actions, "actions")}
      </FilterSelect>
      <TimeFilter
        label="Time"
        any="Any time"
        presets={LAST_MINUTES}
        value={{ from: filter.from?.toISOString(), before: filter.before?.toISOString() }}
        onChange={({ preset, from, before }) =>
          url.set({
            from: preset ? new Date(Date.now() - Number(preset) * 60_000).toISOString() : from,
            before,
            after: undefined,
          })
        }
      />{" "}
      {onClear && (
        <Button kind="ghost" size="sm" onClick={onClear}>
          Clear filters
        </Button>
      )}
    </div>
  );
}

function moreOption({ length: shown }: readonly string[], what: string) {
  return (
    <option disabled>{truncatedListText({ which: "first", shown, of: undefined, what })}</option>
  );
}
