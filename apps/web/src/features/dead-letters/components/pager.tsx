import { formatCount, formatPlural } from "@/lib/format-number.ts";
import type { UrlParams } from "@/lib/use-url-params.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";
import { PageButtons } from "@/ui/page-buttons.tsx";

/** From page to page. Pages begin after a letter, so that new ones do not push rows from one page to the next. */
export function Pager(props: {
  readonly url: UrlParams;
  readonly page: RouterOutputs["deadLetters"]["list"] | undefined;
  /** A held list may show other rows than its latest page has. */
  readonly shownCount: number;
  readonly isFirst: boolean;
}) {
  const { url, page, shownCount, isFirst } = props;
  if (!page) return null;
  const next = page.nextCursor;
  return (
    <span className="ml-auto flex flex-none items-center gap-2">
      <span title={page.lookedEnough ? LOOKED_ENOUGH : undefined}>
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

const LOOKED_ENOUGH =
  "A subject filter searches this many dead letters at a time, newest first. Replaying all matches includes the older ones too.";
