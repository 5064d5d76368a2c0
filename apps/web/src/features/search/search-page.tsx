"use client";

import { silentIntakesText } from "@sagascope/core/internal/words";
import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { messageOf, QueryView } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { Button } from "@/ui/button.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { EmptyState } from "@/ui/empty-state.tsx";
import { Glyph } from "@/ui/glyph.tsx";
import { leadingGroups } from "@/ui/leading-groups.ts";
import { Link } from "@/ui/link.tsx";
import { Note } from "@/ui/note.tsx";
import { PageTitle } from "@/ui/page-title.tsx";
import type { PaletteGroup, PaletteItem } from "@/ui/palette-types.ts";
import { TONE_TEXT } from "@/ui/state-table.ts";
import { Time } from "@/ui/time.tsx";
import { UnsearchedNote } from "./components/unsearched-note.tsx";
import { toGroups } from "./palette-groups.ts";
import { useMoreHits } from "./use-more-hits.ts";
import { useSiblingSearch } from "./use-sibling-search.ts";

/** Shows the palette's results and all further ones, on a page that can be linked to. */
export function SearchPage({ text }: { readonly text: string }) {
  const trpc = useTRPC();
  const query = useQuery(trpc.search.all.queryOptions({ text }));
  const more = useMoreHits(text, query.data);
  const siblings = useSiblingSearch(text);
  const isAlone = siblings.groups.length + siblings.notes.length === 0;
  const leading = query.data ? leadingGroups(toGroups(query.data), siblings.groups) : [];
  return (
    <>
      <PageTitle title="Search" sub={text === "" ? "No search term." : `for “${text}”`} />
      {siblings.notes
        .filter(({ isWarning }) => isWarning)
        .map((note) => (
          <Note key={note.text} kind="warn">
            {note.text}
          </Note>
        ))}
      {query.data?.indexing && (
        <Note kind="info" title={`Still indexing ${query.data.indexing.join(", ")}.`}>
          Older instances may be missing from the results.
        </Note>
      )}
      {query.data?.silentIntakes && (
        <Note kind="info">{silentIntakesText(query.data.silentIntakes)}</Note>
      )}
      {query.data?.unsearched && <UnsearchedNote unsearched={query.data.unsearched} />}
      {leading.map((group) => (
        <Hits key={group.title} group={group} />
      ))}
      <QueryView query={query} what="matches" consequence="There may be matches.">
        {(answer) => {
          const groups = toGroups(more.answer ?? answer);
          return (
            <>
              {groups.length === 0 && isAlone && <NothingFound text={text} />}
              {groups.length === 0 && !isAlone && (
                <Note kind="info">No results on this console.</Note>
              )}
              {groups.map((group) => (
                <Hits key={group.title} group={group}>
                  {group.hasMore && <ShowMore {...more} />}
                </Hits>
              ))}
            </>
          );
        }}
      </QueryView>
      {siblings.groups
        .filter((group) => !leading.includes(group))
        .map((group) => (
          <Hits key={group.title} group={group} />
        ))}
      {siblings.notes
        .filter(({ isWarning }) => !isWarning)
        .map((note) => (
          <Note key={note.text} kind="info">
            {note.text}
          </Note>
        ))}
    </>
  );
}

function NothingFound({ text }: { readonly text: string }) {
  return (
    <Card>
      <EmptyState
        title={
          text === ""
            ? "Use the search box at the top of the page, or press /."
            : `No results for “${text}”.`
        }
        because="filtered"
      >
        Search covers subjects, searchable fields, error texts, ids, event types and machines.
      </EmptyState>
    </Card>
  );
}

function ShowMore({ loadMore, isLoading, error }: ReturnType<typeof useMoreHits>) {
  return (
    <div className="flex flex-wrap items-center gap-x-3 border-t border-line px-3.5 py-2 text-12 text-ink-2">
      {loadMore ? (
        <Button size="sm" aria-busy={isLoading} onClick={isLoading ? undefined : loadMore}>
          {isLoading ? "Loading…" : "Show more"}
        </Button>
      ) : (
        "Further matches are not listed. Type more of the text, or filter the instances or dead letters."
      )}
      {Boolean(error) && (
        <p role="alert" className="text-red">
          More matches could not be loaded: {messageOf(error)}.
        </p>
      )}
    </div>
  );
}

function Hits({
  group,
  children,
}: {
  readonly group: PaletteGroup;
  readonly children?: ReactNode;
}) {
  return (
    <Card label={group.title}>
      <CardHeader title={group.title} sub={group.note} />
      <ul>
        {group.items.map((item) => (
          <li key={item.id} className="border-line not-last:border-b">
            <HitLink item={item} />
          </li>
        ))}
      </ul>
      {children}
    </Card>
  );
}

function HitLink({ item }: { readonly item: PaletteItem }) {
  return (
    <Link href={item.href} className="flex items-center gap-2.5 px-3.5 py-1.5 hover:bg-surface-2">
      <Glyph name={item.glyph} className={item.tone ? TONE_TEXT[item.tone] : "text-ink-2"} />
      <span className="min-w-0 flex-1">
        <b className="line-clamp-2 font-strong wrap-anywhere">{item.title}</b>
        <span className="line-clamp-3 text-12 wrap-anywhere text-ink-2">{item.subtitle}</span>
      </span>
      <span className="text-right text-11 text-ink-3 empty:hidden">
        {item.aside}
        {item.at && <Time at={item.at} className="block" />}
      </span>
    </Link>
  );
}
