import type { UrlParams } from "@/lib/use-url-params.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";
import { PageButtons } from "@/ui/page-buttons.tsx";
import { type Order, writeCursor } from "../instance-filter.ts";

/** Uses cursor pagination, so that new instances do not push rows onto the next page. */
export function Pager(props: {
  readonly url: UrlParams;
  readonly page: RouterOutputs["instances"]["list"] | undefined;
  readonly order: Order;
  readonly isFirst: boolean;
}) {
  const { url, page, order, isFirst } = props;
  const next = page?.nextCursor;
  if (!page || (isFirst && !next && !page.more)) return null;
  return (
    <div className="flex flex-none items-center gap-2 border-t border-line px-3.5 py-2 text-12 text-ink-3">
      {page.more && <span>Only some of the instances that need attention are listed.</span>}
      <span className="ml-auto" />
      <PageButtons
        url={url}
        labels={order === "newest" ? ["Newest", "Older"] : ["Oldest", "Newer"]}
        isFirst={isFirst}
        next={next && writeCursor(next)}
      />
    </div>
  );
}
