"use client";

import { parseFold } from "@sagascope/core/internal/reasons";
import type { UseQueryResult } from "@tanstack/react-query";
import { causeFilterText } from "@/components/jobs/job-words.ts";
import { cx } from "@/lib/cx.ts";
import { formatCount, formatKnownCount, formatPlural } from "@/lib/format-number.ts";
import { useKeys } from "@/lib/keys/use-keys.ts";
import { useRowKeys } from "@/lib/keys/use-row-keys.ts";
import { paths } from "@/lib/paths.ts";
import { isWatched } from "@/lib/send-status-styles.ts";
import { useHeldList } from "@/lib/use-held-list.ts";
import { type UrlParams, useUrlParams } from "@/lib/use-url-params.ts";
import { currentQueryData, QueryView } from "@/trpc/query-view.tsx";
import { type RouterOutputs, useTRPC } from "@/trpc/react.tsx";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { useIsLimitedRole, useMe } from "@/trpc/use-me.ts";
import { Button } from "@/ui/button.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { EmptyState } from "@/ui/empty-state.tsx";
import { ExportMenu } from "@/ui/export-menu.tsx";
import { HeldList } from "@/ui/held-list.tsx";
import { PageTitle } from "@/ui/page-title.tsx";
import { purposesFor } from "./bulk-purposes.ts";
import { BulkDialog } from "./components/bulk/bulk-dialog.tsx";
import { BulkActionBar } from "./components/bulk-action-bar.tsx";
import { CausesCard } from "./components/causes-card.tsx";
import { FilterBar } from "./components/filter-bar.tsx";
import { LetterPreview } from "./components/letter-preview.tsx";
import { LetterTable } from "./components/letter-table.tsx";
import { Pager } from "./components/pager.tsx";
import {
  describeLetterFilter,
  isNarrowed,
  type LetterFilter,
  NO_FILTER,
  parseLetterFilter,
} from "./letter-filter.ts";
import { splitTitle } from "./letter-format.ts";
import { type Chosen, useChosen, withinRows } from "./use-chosen.ts";

type Page = RouterOutputs["deadLetters"]["list"];
type Causes = RouterOutputs["deadLetters"]["causes"];
type Facets = RouterOutputs["deadLetters"]["facets"];

const PAGE_ROWS = 50;
const REFRESH_MS = 500; // faster updates would be unreadable
const LIVE = { deadLetters: true } as const;

/** Dead letters grouped by cause. The filter and any frozen selection are stored in the URL. */
export function LettersPage() {
  const trpc = useTRPC();
  const url = useUrlParams();
  const filter = parseLetterFilter(url);
  const cursor = url.get("after");
  const live = { intervalMs: REFRESH_MS };
  const letters = useLiveQuery(
    trpc.deadLetters.list.queryOptions(
      { filter, cursor, limit: PAGE_ROWS },
      { placeholderData: (old) => old },
    ),
    LIVE,
    { ...live, pollWhile: ({ rows }) => rows.some(isWatched) },
  );
  const causes = useLiveQuery(
    trpc.deadLetters.causes.queryOptions(
      { filter: { ...filter, cause: parseFold(filter.cause) && filter.cause } },
      { placeholderData: (old) => old },
    ),
    LIVE,
    live,
  );
  const facets = useLiveQuery(
    trpc.deadLetters.facets.queryOptions({ filter }, { placeholderData: (old) => old }),
    LIVE,
    live,
  );
  const ticks = useChosen(JSON.stringify(filter), cursor);
  const selectionId = url.get("selection");
  return (
    <>
      <PageTitle title="Dead letters">
        <span className="mr-2 text-ink-2">
          {countWords(filter, currentQueryData(facets), currentQueryData(causes))}
        </span>
        <FilterBar filter={filter} url={url} facets={facets.data} />
      </PageTitle>
      <div className="grid min-h-0 flex-1 grid-cols-1 gap-3.5 drawer:grid-cols-[300px_minmax(0,1fr)] huge:grid-cols-[340px_minmax(0,1fr)]">
        <CausesCard query={causes} filter={filter} url={url} facets={currentQueryData(facets)} />
        <LettersPane
          query={letters}
          count={currentQueryData(facets)?.letters}
          cause={causes.data?.causes.find(({ fingerprint }) => fingerprint === filter.cause)}
          filter={filter}
          url={url}
          isFirst={cursor === undefined}
          ticks={ticks}
        />
      </div>
      {selectionId && (
        <BulkDialog
          id={selectionId}
          onDone={ticks.clear}
          onClose={() => url.set({ selection: undefined })}
        />
      )}
    </>
  );
}

function countWords(
  filter: LetterFilter,
  facets: Facets | undefined,
  causes: Causes | undefined,
): string {
  if (!facets || !causes) return "…";
  const count = formatCount(facets.letters);
  const which = filter.state === "all" ? "dead letters" : filter.state;
  const among = facets.lookedThrough
    ? ` among the newest ${formatCount(facets.lookedThrough)} dead letters`
    : "";
  if (filter.cause) return `${count} ${which} of ${causeFilterText(filter.cause)}${among}`;
  const groups = formatKnownCount(causes.causes.length, causes.more);
  return `${count} ${which} in ${groups} ${causes.causes.length === 1 ? "cause" : "causes"}${among}`;
}

function LettersPane(props: {
  readonly query: UseQueryResult<Page, unknown>;
  readonly count: number | undefined;
  readonly cause: Causes["causes"][number] | undefined;
  readonly filter: LetterFilter;
  readonly url: UrlParams;
  readonly isFirst: boolean;
  readonly ticks: Chosen;
}) {
  const { query, count, cause, filter, url, isFirst, ticks } = props;
  const me = useMe();
  const permissions = me.data?.permissions ?? [];
  const isLimited = useIsLimitedRole();
  const mayAct = purposesFor(filter.state, permissions, isLimited).length > 0;
  const { rows, hold } = useHeldList(query, {
    rowsOf: (page) => page.rows,
    idOf: (row) => row.id,
    hasMore: (page) => page.nextCursor !== undefined,
    isSelected: ticks.has,
  });
  const chosen = withinRows(ticks, rows);
  const keys = useRowKeys(rows.map(({ id }) => ({ id, href: paths.deadLetter(id) })));
  const current = rows.find(({ id }) => id === keys.current) ?? rows[0];
  const rowProps = (id: string) => ({ "data-row": id, selected: id === current?.id });
  useKeys(
    mayAct && current
      ? [
          {
            keys: "x",
            label: "select the row",
            group: "Lists",
            run: () => chosen.toggle(current.id),
          },
        ]
      : [],
  );
  return (
    <div
      className={cx(
        "grid min-h-0 min-w-0 gap-3.5",
        current && "wide:grid-cols-[minmax(0,1fr)_320px] huge:grid-cols-[minmax(0,1fr)_380px]",
      )}
    >
      <Card label="Dead letters" className="flex min-h-0 flex-col overflow-clip">
        <CardHeader
          // A cause's title shrinks, so that its count and the export button stay whole.
          className={cause && "[&>h2]:min-w-0 [&>h2]:shrink [&>span]:shrink-0"}
          title={
            <span className="block max-w-[min(52ch,100%)] truncate drawer:max-w-[min(52ch,26vw)]">
              {cause ? splitTitle(cause.title).text : "Dead letters"}
            </span>
          }
          sub={
            cause
              ? formatPlural(cause.letters, "dead letter")
              : filter.cause
                ? causeFilterText(filter.cause)
                : "all causes"
          }
        >
          <ExportMenu
            size="sm"
            hrefOf={(format) => paths.exportDeadLetters({ format, ...filter })}
          />
        </CardHeader>
        <QueryView
          query={query}
          what="dead letters"
          consequence="There may be dead letters."
          rows={12}
          className="flex-1"
        >
          {(page) =>
            rows.length > 0 ? (
              <HeldList hold={hold}>
                <LetterTable
                  rows={rows}
                  rowProps={rowProps}
                  onSelect={keys.select}
                  chosen={mayAct ? chosen : undefined}
                />
              </HeldList>
            ) : (
              <NoLetters
                filter={filter}
                url={url}
                checkedAt={new Date(query.dataUpdatedAt)}
                isFirst={isFirst}
                hasMore={page.nextCursor !== undefined}
              />
            )
          }
        </QueryView>
        {(rows.length > 0 || !isFirst || query.data?.nextCursor) && (
          <BulkActionBar
            chosen={mayAct ? chosen : undefined}
            permissions={permissions}
            isLimited={isLimited}
            filter={filter}
            count={count}
            onFrozen={(id) => url.set({ selection: id }, "push")}
          >
            <Pager url={url} page={query.data} shownCount={rows.length} isFirst={isFirst} />
          </BulkActionBar>
        )}
      </Card>
      {current && (
        <div className="hidden min-h-0 wide:grid">
          <LetterPreview row={current} />
        </div>
      )}
    </div>
  );
}

function NoLetters(props: {
  readonly filter: LetterFilter;
  readonly url: UrlParams;
  readonly checkedAt: Date;
  readonly isFirst: boolean;
  readonly hasMore: boolean;
}) {
  const { filter, url, checkedAt, isFirst, hasMore } = props;
  if (hasMore) {
    return (
      <EmptyState title="No matches in the dead letters searched so far." because="filtered">
        Continue to search older dead letters.
      </EmptyState>
    );
  }
  if (!isFirst) {
    return (
      <EmptyState
        title="No more results."
        because="filtered"
        action={
          <Button onClick={() => url.set({ after: undefined }, "push")}>Back to the newest</Button>
        }
      >
        The dead letters on this page may have been resolved.
      </EmptyState>
    );
  }
  if (!isNarrowed(filter)) {
    return (
      <EmptyState title="No dead letters." checkedAt={checkedAt}>
        No action needed.
      </EmptyState>
    );
  }
  return (
    <EmptyState
      title="No matching dead letters."
      because="filtered"
      action={<Button onClick={() => url.set(NO_FILTER, "push")}>Clear filters</Button>}
    >
      Filters: {describeLetterFilter(filter)}.
    </EmptyState>
  );
}
