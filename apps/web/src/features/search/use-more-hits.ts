import { useQueries } from "@tanstack/react-query";
import { useState } from "react";
import { type RouterOutputs, useTRPC } from "@/trpc/react.tsx";

type Answer = RouterOutputs["search"]["all"];

/** How many pages are loaded without a click, if there are that many. */
const PAGES_AT_FIRST = 3;

interface MoreHits {
  /** The best matches, followed by the others of the pages that have been loaded. */
  readonly answer: Answer | undefined;
  readonly isLoading: boolean;
  readonly error: unknown;
  /** Loads the next page, or the one that failed. Undefined after the last that can be listed. */
  readonly loadMore: (() => void) | undefined;
}

/** Extends a search's best matches page by page. */
export function useMoreHits(text: string, best: Answer | undefined): MoreHits {
  const trpc = useTRPC();
  const [count, setCount] = useState(0);
  const pages = useQueries({
    queries: Array.from({ length: count }, (_, page) =>
      trpc.search.all.queryOptions({ text, page }, { refetchOnWindowFocus: false }),
    ),
  });
  const last = pages.at(-1);
  const latest = last ? last.data : best;
  if (count < PAGES_AT_FIRST && latest?.groups.some(({ more }) => more)) setCount(count + 1);
  const loadMore = (): void => (last?.isError ? void last.refetch() : setCount(count + 1));
  return {
    answer: best && pages.flatMap(({ data }) => data ?? []).reduce(merged, best),
    isLoading: last?.isFetching ?? false,
    error: last?.error,
    loadMore: last?.data?.isLastPage ? undefined : loadMore,
  };
}

function merged(answer: Answer, page: Answer): Answer {
  const kinds = new Set([...answer.groups, ...page.groups].map(({ kind }) => kind));
  const groups = [...kinds].map((kind) => {
    const [old, next] = [answer, page].map((one) =>
      one.groups.find((group) => group.kind === kind),
    );
    const hits = [...(old?.hits ?? []), ...(next?.hits ?? [])];
    const distinct = [...new Map(hits.map((hit) => [hit.id, hit])).values()];
    return { kind, hits: distinct, more: next?.more ?? false };
  });
  return { ...answer, groups };
}
