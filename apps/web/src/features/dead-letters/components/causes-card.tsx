import { parseFold } from "@sagascope/core/internal/reasons";
import type { UseQueryResult } from "@tanstack/react-query";
import { formatKnownCount } from "@/lib/format-number.ts";
import { useHeldList } from "@/lib/use-held-list.ts";
import type { UrlParams } from "@/lib/use-url-params.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import type { RouterOutputs } from "@/trpc/react.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { HeldList } from "@/ui/held-list.tsx";
import type { LetterFilter } from "../letter-filter.ts";
import { CauseAssigneeAndNotes } from "./cause-assignee-and-notes.tsx";
import { CauseList } from "./cause-list.tsx";

type Causes = RouterOutputs["deadLetters"]["causes"];
type Facets = RouterOutputs["deadLetters"]["facets"];

/** Lists the causes of the filtered dead letters. Selecting a cause narrows the dead-letter list to it. */
export function CausesCard(props: {
  readonly query: UseQueryResult<Causes, unknown>;
  readonly filter: LetterFilter;
  readonly url: UrlParams;
  readonly facets: Facets | undefined;
}) {
  const { query, filter, url, facets } = props;
  const choose = (cause: string | undefined) => url.set({ cause, after: undefined }, "push");
  const { rows: causes, hold } = useHeldList(query, {
    rowsOf: (found) => found.causes,
    idOf: (cause) => cause.fingerprint,
    hasMore: (found) => found.more,
  });
  return (
    <Card label="Causes" className="flex min-h-0 flex-col overflow-hidden">
      <CardHeader title="Causes" sub="most recent first" />
      <QueryView
        query={query}
        what="causes"
        consequence="There may be dead letters."
        className="flex-1"
      >
        {({ more }) => (
          <>
            {causes.length === 0 ? (
              <p className="flex-1 p-3.5 text-12 text-ink-3">No causes.</p>
            ) : (
              <HeldList hold={hold}>
                <CauseList causes={causes} chosen={filter.cause} onChoose={choose} />
              </HeldList>
            )}
            {more && (
              <p className="border-t border-line px-3.5 py-2 text-12 text-ink-3">
                The first {causes.length}; there are more.
              </p>
            )}
          </>
        )}
      </QueryView>
      {filter.cause && !parseFold(filter.cause) && <CauseAssigneeAndNotes cause={filter.cause} />}
      {facets && filter.state === "open" && (
        <div className="flex flex-none items-center border-t border-line px-3.5 py-2 text-12 text-ink-3">
          {formatKnownCount(
            facets.resolvedInWeek,
            facets.resolvedInWeek >= facets.resolvedInWeekMax,
          )}{" "}
          resolved in the last 7 days
          <button
            type="button"
            className="link ml-auto"
            onClick={() => url.set({ state: "resolved", after: undefined }, "push")}
          >
            Show
          </button>
        </div>
      )}
    </Card>
  );
}
