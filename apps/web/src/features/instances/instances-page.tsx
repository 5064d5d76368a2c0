"use client";

import type { ReactNode } from "react";
import { formatKnownCount } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { useHeldList } from "@/lib/use-held-list.ts";
import { useUrlParams } from "@/lib/use-url-params.ts";
import { currentQueryData, QueryView } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { Button, ButtonLink } from "@/ui/button.tsx";
import { Card } from "@/ui/card.tsx";
import { EmptyState } from "@/ui/empty-state.tsx";
import { ExportMenu } from "@/ui/export-menu.tsx";
import { HeldList } from "@/ui/held-list.tsx";
import { PageTitle } from "@/ui/page-title.tsx";
import { columnsOf, writeColumns } from "./columns.ts";
import { nameOf, toggleChosen } from "./compare-choice.ts";
import { BulkActionButton } from "./components/bulk-action-button.tsx";
import { ColumnsMenu } from "./components/columns-menu.tsx";
import { CompareBar } from "./components/compare-bar.tsx";
import { FilterBar } from "./components/filter-bar.tsx";
import { InstanceTable } from "./components/instance-table.tsx";
import { Pager } from "./components/pager.tsx";
import { PreviewNote } from "./components/preview-note.tsx";
import {
  describeInstanceListFilter,
  FILTER_PARAMS,
  filterOf,
  isNarrowed,
  orderOf,
  readCursor,
} from "./instance-filter.ts";
import { useCheckedInstances } from "./use-checked-instances.ts";

const PAGE_ROWS = 50;
const REFRESH_MS = 500; // faster updates would make the rows unreadable
const FACETS_REFRESH_MS = 2_000; // counts are secondary, so they refresh less often
const NO_FILTER = Object.fromEntries(FILTER_PARAMS.map((name) => [name, undefined]));

/** Lists the instances of all machines. The filter is stored in the URL. */
export function InstancesPage({ views }: { readonly views: ReactNode }) {
  const trpc = useTRPC();
  const url = useUrlParams();
  const filter = filterOf(url);
  const children = url.get("children") === "show" ? "show" : "hide";
  const listed = { ...filter, children } as const;
  const order = orderOf(url);
  const columns = columnsOf(url.get("cols"));
  const cursor = readCursor(url.get("after"));
  const [checked, choose] = useCheckedInstances(JSON.stringify([listed, order, cursor]));
  const watched = { anyInstance: true, deadLetters: true };
  const query = useLiveQuery(
    trpc.instances.list.queryOptions(
      { filter: listed, order, cursor, limit: PAGE_ROWS },
      { placeholderData: (old) => old },
    ),
    watched,
    { intervalMs: REFRESH_MS, pollWhile: ({ isIndexing }) => isIndexing },
  );
  const checkedNames = new Set(checked.map(nameOf));
  const { rows, hold } = useHeldList(query, {
    rowsOf: (page) => page.rows,
    idOf: nameOf,
    hasMore: (page) => page.nextCursor !== undefined,
    isSelected: (name) => checkedNames.has(name),
  });
  const shownNames = new Set(rows.map(nameOf));
  const shownTicks = checked.filter((tick) => shownNames.has(nameOf(tick)));
  const facets = useLiveQuery(
    trpc.instances.facets.queryOptions({ filter: listed }, { placeholderData: (old) => old }),
    watched,
    { intervalMs: FACETS_REFRESH_MS },
  );
  const clear = () => url.set({ ...NO_FILTER, after: undefined }, "push");
  const found = currentQueryData(query);
  const count = formatKnownCount(
    found?.count,
    found && (found.more || found.count >= found.countMax),
  );
  return (
    <>
      <PageTitle
        title="Instances"
        sub={count}
        actions={
          <>
            <BulkActionButton
              filter={filter.is ? listed : filter}
              count={count}
              chosen={shownTicks}
              hiddenCount={checked.length - shownTicks.length}
            />
            {views}
            <ColumnsMenu
              columns={columns}
              onChange={(chosen) => url.set({ cols: writeColumns(chosen) })}
            />
            <ExportMenu hrefOf={(format) => paths.exportInstances({ format, order, ...listed })} />
          </>
        }
      />
      {filter.preview && (
        <PreviewNote
          id={filter.preview}
          onRemove={() => url.set({ preview: undefined, after: undefined }, "push")}
        />
      )}
      <Card label="Instances" className="flex min-h-0 flex-1 flex-col overflow-clip">
        <FilterBar
          filter={filter}
          facets={currentQueryData(facets)}
          choices={facets.data}
          url={url}
          onClear={clear}
        />
        <QueryView
          query={query}
          what="instances"
          consequence="There may be instances."
          rows={14}
          className="flex-1"
        >
          {() =>
            rows.length > 0 ? (
              <HeldList hold={hold}>
                <InstanceTable
                  rows={rows}
                  columns={columns}
                  chosen={checked}
                  onToggle={(row) => choose((before) => toggleChosen(before, row))}
                />
              </HeldList>
            ) : cursor !== undefined ? (
              <EmptyState
                title="No more results."
                because="filtered"
                action={
                  <Button onClick={() => url.set({ after: undefined }, "push")}>
                    Back to the first page
                  </Button>
                }
              />
            ) : isNarrowed(filter) ? (
              <EmptyState
                title="No matching instances."
                because="filtered"
                action={
                  <span className="flex flex-wrap justify-center gap-2">
                    {filter.is === "failed" && (
                      <ButtonLink href={paths.failedSagas({ machine: filter.machine })}>
                        Open compensated sagas
                      </ButtonLink>
                    )}
                    <Button onClick={clear}>Clear filters</Button>
                  </span>
                }
              >
                Filters: {describeInstanceListFilter(filter)}.
                {filter.is === "failed" &&
                  " A saga that was undone after a step failed has the status Compensated."}
              </EmptyState>
            ) : (
              <EmptyState title="No instances yet." because="filtered">
                They appear with the first event that starts one.
              </EmptyState>
            )
          }
        </QueryView>
        <CompareBar chosen={checked} onClear={() => choose([])} />
        <Pager url={url} page={query.data} order={order} isFirst={cursor === undefined} />
      </Card>
    </>
  );
}
