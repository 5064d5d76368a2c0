import { formatCount, formatPlural } from "@/lib/format-number.ts";
import type { UrlParams } from "@/lib/use-url-params.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";
import { PageButtons } from "@/ui/page-buttons.tsx";

/** Uses cursor pagination, so that new dead letters do not shift rows between pages. */
export function Pager(props: {
  readonly url: UrlParams;
  readonly page: RouterOutputs["deadLetters"]["list"] | undefined;
  /** The number of rows on screen. It can differ from `page` while the list's live updates are paused. */
  readonly shownCount: number;
  readonly isFirst: boolean;
}) {
  const { url, page, shownCount, isFirst } = props;
  if (!page) return null;
  const next = page.nextCursor;
  return (
    <span className="ml-auto flex flex-none items-center gap-2">
      <span title={page.lookedEnough ? SEARCH_LIMIT_HINT : undefined}>
        {page.lookedEnough
          ? `${formatPlural(page.rows.length, "match", "matches")} among the next 20,000 dead letters`
          : `${formatCount(shownCount)} shown`}
      </span>
      {(next || !isFirst) && (
        <PageButtons
          url={url}
          labels={[!isFirst && "Newest", page.lookedEnough ? "Search older" : "Older"]}
          next={next}
        />
      )}
    </span>
  );
}

const SEARCH_LIMIT_HINT =
  "A subject filter searches this many dead letters at a time, newest first. Replaying all matches includes the older ones too.";
