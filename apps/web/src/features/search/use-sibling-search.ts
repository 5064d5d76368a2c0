import { useQueries, useQuery } from "@tanstack/react-query";
import { paths } from "@/lib/paths.ts";
import { messageOf } from "@/trpc/query-view.tsx";
import { type RouterOutputs, UNBATCHED, useTRPC } from "@/trpc/react.tsx";
import type { PaletteGroup, PaletteItem, PaletteSiblings } from "@/ui/palette-types.ts";
import { toGroups } from "./palette-groups.ts";
import { unsearchedTitle } from "./unsearched-words.ts";

const FRESH_MS = 2_000;
/**
 * Each sibling console gets its own unbatched request, so that a slow console delays neither the local results nor
 * another sibling's.
 */
const ALONE = { ...UNBATCHED, abortOnUnmount: true } as const;

/** Search every sibling console. Empty text sends no requests. */
export function useSiblingSearch(text: string): PaletteSiblings {
  const trpc = useTRPC();
  const listed = useQuery(trpc.search.siblings.queryOptions());
  const isAsked = text.trim() !== "";
  const names = isAsked ? (listed.data ?? []) : [];
  const queries = useQueries({
    queries: names.map((name) =>
      trpc.search.sibling.queryOptions(
        { name, text },
        { trpc: ALONE, staleTime: FRESH_MS, retry: false },
      ),
    ),
  });
  const groups: PaletteGroup[] = [];
  const notes: PaletteSiblings["notes"][number][] = [];
  const pending: string[] = [];
  const empty: string[] = [];
  const warn = (warning: string): void => void notes.push({ text: warning, isWarning: true });
  if (isAsked && listed.isError && listed.data === undefined)
    warn(`Sibling consoles, if any, were not searched: ${messageOf(listed.error)}.`);
  names.forEach((name, at) => {
    const { data, error } = queries[at] ?? {};
    const answer = error ? { failed: messageOf(error) } : data;
    if (answer === undefined) pending.push(name);
    else if ("failed" in answer)
      warn(`${name} was not searched: ${answer.failed}. There may be matches.`);
    else {
      if (answer.groups.length === 0) empty.push(name);
      else groups.push(...toSiblingGroups(name, text, answer));
      if (answer.unsearched)
        notes.push({ text: `${name}: ${unsearchedTitle(answer.unsearched)}.`, isWarning: false });
      if (answer.indexing) warn(`${name} is still indexing ${answer.indexing.join(", ")}.`);
    }
  });
  if (empty.length > 0)
    notes.push({ text: `No results on ${empty.join(", ")}.`, isWarning: false });
  if (pending.length > 0)
    notes.push({ text: `Searching ${pending.join(", ")}…`, isWarning: false });
  return { groups, notes, busy: pending.length > 0 || (isAsked && listed.isPending) };
}

/**
 * Converts a sibling console's results to groups. Item ids begin with `sibling`, so that an item is never previewed
 * or pinned as if it belonged to this console.
 */
function toSiblingGroups(
  name: string,
  text: string,
  answer: RouterOutputs["search"]["all"],
): PaletteGroup[] {
  return toGroups(answer).map((group) => ({
    ...group,
    title: `${group.title} on ${name}`,
    note: group.note === undefined ? "sibling console" : `sibling console, ${group.note}`,
    items: [...group.items, ...(group.hasMore ? [moreItem(group, text)] : [])].map((item) => ({
      ...item,
      id: `sibling ${name} ${item.id}`,
    })),
  }));
}

function moreItem({ title, items }: PaletteGroup, text: string): PaletteItem {
  const { href } = new URL(paths.search(text), items[0]?.href);
  return { id: `more ${title}`, title: "Show all matches", glyph: "search", href };
}
