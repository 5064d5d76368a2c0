"use client";

import { useRouter } from "next/navigation";
import { type ComponentType, type KeyboardEvent, useEffect, useId, useState } from "react";
import { formatCount } from "../../../lib/format-number.ts";
import { Modal } from "../../../ui/dialog.tsx";
import { Glyph } from "../../../ui/glyph.tsx";
import { Kbd } from "../../../ui/kbd.tsx";
import { leadingGroups } from "../../../ui/leading-groups.ts";
import type {
  PaletteItem,
  PalettePins,
  PaletteResults,
  PaletteSiblings,
} from "../../../ui/palette-types.ts";
import type { NavEntry } from "../nav-entry.ts";
import { PaletteFoot } from "./palette-foot.tsx";
import { PaletteList } from "./palette-list.tsx";
import { movedItem, nextGroup, visibleGroups } from "./palette-results.ts";
import {
  type PaletteSearch,
  type PaletteSearchState,
  usePaletteSearch,
} from "./use-palette-search.ts";

export interface PaletteProps {
  readonly open: boolean;
  readonly onClose: () => void;
  /** Called whenever the query changes. Must have a stable identity. */
  readonly search: PaletteSearch;
  /** The console's pages, listed before anything is typed. */
  readonly places: readonly NavEntry[];
  /** Renders the current item's preview to the right of the list. */
  readonly Preview?: ComponentType<{ readonly item: PaletteItem }>;
  /** A hook that returns the user's pinned and recent items. Called only while the palette is open. */
  readonly usePins?: () => PalettePins;
  /** A hook that returns sibling consoles' results for a query, and none for an empty query. */
  readonly useSiblings?: (query: string) => PaletteSiblings;
}

/** The item that the user has moved to. */
interface Choice {
  readonly id: string;
  /** The titles of the sibling groups that were listed first. Groups that arrive later go below, so no row moves. */
  readonly leading: readonly string[];
}

const NO_PINS: PalettePins = { groups: [], isPinned: () => undefined, toggle: () => {} };
const useNoPins = () => NO_PINS;
const useNoSiblings = (): PaletteSiblings => ({ groups: [], notes: [], busy: false });

/** Global search for subjects, envelopes, conversations, dead letters and machines. Opens with ⌘K or `/`. */
export function Palette(props: PaletteProps) {
  return (
    <Modal
      discardsText
      open={props.open}
      onClose={props.onClose}
      label="Search"
      className="mx-auto mt-4 w-[860px] narrow:mt-[92px]"
    >
      <PaletteBody {...props} />
    </Modal>
  );
}

function PaletteBody(props: PaletteProps) {
  const {
    onClose,
    search,
    places,
    Preview,
    usePins = useNoPins,
    useSiblings = useNoSiblings,
  } = props;
  const pins = usePins();
  const id = useId();
  const router = useRouter();
  const [query, setQuery] = useState("");
  const [only, setOnly] = useState<string>();
  const [chosen, setChosen] = useState<Choice>();
  const state = usePaletteSearch(query, search);
  const isSearching = query.trim() !== "" && (state.busy || state.of !== query.trim());
  const siblings = useSiblings(isSearching ? "" : query.trim());
  const leading =
    chosen?.leading ??
    leadingGroups(state.results.groups, siblings.groups).map(({ title }) => title);
  const shown =
    query.trim() === ""
      ? homeResults(pins, places)
      : withSiblings(state.results, siblings, leading);
  const groups = visibleGroups(shown, only);
  const items = groups.flatMap((group) => group.items);
  const current = items.find((item) => item.id === chosen?.id) ?? items[0];

  const hasExact = groups.some((group) => group.hasExact);
  const areResultsPending = isSearching || (siblings.busy && !hasExact);
  const hasWarning = state.failed !== undefined || siblings.notes.some((note) => note.isWarning);
  const [pendingOpen, setPendingOpen] = useState<{ readonly inNewTab: boolean }>();

  const open = (item: PaletteItem, inNewTab: boolean) => {
    onClose();
    if (inNewTab) window.open(item.href, "_blank", "noopener");
    else router.push(item.href);
  };
  const choose = (item: PaletteItem | undefined) => {
    setChosen(item && { id: item.id, leading });
    if (item) {
      document.getElementById(`${id}-${item.id}`)?.scrollIntoView({ block: "nearest" });
    }
  };
  // If Enter was pressed before the current query's results arrived, wait for those results and open the first, instead
  // of opening a stale result. If an incomplete search found no exact match, stay open so that the user sees the warning.
  useEffect(() => {
    if (pendingOpen === undefined || areResultsPending) return;
    setPendingOpen(undefined);
    if (current && (hasExact || !hasWarning)) open(current, pendingOpen.inNewTab);
  });
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.nativeEvent.isComposing) return; // during IME composition, Enter confirms the composed text
    // Match the physical key, because Alt often changes the character that a letter key produces.
    const run = keyAction(event.altKey && event.code === "KeyP" ? "Alt+p" : event.key);
    if (!run) return;
    event.preventDefault();
    run(event);
  };
  const keyAction = (key: string): ((event: KeyboardEvent) => void) | undefined => {
    if (key === "ArrowDown") return () => choose(movedItem(groups, current?.id, 1));
    if (key === "ArrowUp") return () => choose(movedItem(groups, current?.id, -1));
    if (key === "Alt+p" && current && pins.isPinned(current) !== undefined) {
      return () => pins.toggle(current);
    }
    if (key === "Tab" && query !== "") return () => setOnly(nextGroup(shown, only));
    if (key === "Enter" && areResultsPending && chosen === undefined) {
      return (event) => setPendingOpen({ inNewTab: event.metaKey || event.ctrlKey });
    }
    if (key === "Enter" && current) {
      return (event) => open(current, event.metaKey || event.ctrlKey);
    }
    return undefined;
  };

  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: handles key events that bubble up from the input
    <div onKeyDown={onKeyDown} className="flex min-h-0 flex-col">
      <div className="flex h-13.5 flex-none items-center gap-3 border-b border-line pr-4 pl-4.5">
        <Glyph name="search" className="text-ink-2" />
        <input
          // biome-ignore lint/a11y/noAutofocus: the user opened the palette in order to type
          autoFocus
          role="combobox"
          aria-label="Search"
          aria-expanded={items.length > 0}
          aria-controls={`${id}-list`}
          aria-activedescendant={current ? `${id}-${current.id}` : undefined}
          autoComplete="off"
          spellCheck={false}
          placeholder="Subject, customer, error text, id"
          value={query}
          onChange={(event) => {
            setQuery(event.target.value);
            setPendingOpen(undefined);
            setChosen(undefined);
            setOnly(undefined);
          }}
          className="min-w-0 flex-1 bg-transparent text-[17px] font-book tracking-[-.01em] outline-none"
        />
        <SearchNote
          query={query}
          state={{ ...state, results: shown, busy: state.busy || areResultsPending }}
        />
        <span className="max-narrow:hidden">
          <Kbd keys="Escape" />
        </span>
      </div>
      <div
        className={
          Preview && current && query !== ""
            ? "grid min-h-0 grid-cols-1 narrow:grid-cols-[minmax(0,1fr)_332px]"
            : "grid min-h-0 grid-cols-1"
        }
      >
        <PaletteList
          id={id}
          groups={groups}
          query={query}
          current={current?.id}
          onHover={(item) => item.id !== chosen?.id && setChosen({ id: item.id, leading })}
          onOpen={open}
          empty={emptyMessage(query, state, siblings)}
          isPinned={pins.isPinned}
        />
        {Preview && current && query !== "" && (
          <div className="hidden flex-col overflow-y-auto border-l border-line bg-surface-2 px-4 pt-4 pb-2.5 narrow:flex">
            <Preview item={current} />
          </div>
        )}
      </div>
      <SiblingNotes siblings={siblings} failed={items.length > 0 ? state.failed : undefined} />
      {pins.failed && (
        <p role="alert" className="flex-none border-t border-line px-4.5 py-2 text-12 text-red">
          Pinned and recent items could not be loaded: {pins.failed}.
        </p>
      )}
      <PaletteFoot only={only} pinned={current && pins.isPinned(current)} />
    </div>
  );
}

function homeResults(pins: PalettePins, places: readonly NavEntry[]): PaletteResults {
  const items = places.map(({ href, label, glyph, key }) => ({
    id: href,
    title: label,
    glyph,
    href,
    keys: key ? `g ${key}` : undefined,
  }));
  return { groups: [...pins.groups, { title: "Go to", items }], found: items.length };
}

function withSiblings(
  results: PaletteResults,
  { groups }: PaletteSiblings,
  leading: readonly string[],
): PaletteResults {
  const found = groups.reduce((sum, { items }) => sum + items.length, results.found);
  const above = groups.filter(({ title }) => leading.includes(title));
  const below = groups.filter((group) => !above.includes(group));
  return { ...results, groups: [...above, ...results.groups, ...below], found };
}

/** @param props.failed - why this console's own search failed, when the list shows only siblings' results */
function SiblingNotes(props: { readonly siblings: PaletteSiblings; readonly failed?: string }) {
  const own = `This console was not searched: ${props.failed}. There may be matches.`;
  const notes = [
    ...(props.failed ? [{ text: own, isWarning: true }] : []),
    ...props.siblings.notes,
  ];
  return (
    <div
      aria-live="polite"
      className="flex-none text-12 not-empty:border-t not-empty:border-line not-empty:px-4.5 not-empty:py-2"
    >
      {notes.map(({ text, isWarning }) => (
        <p key={text} className={isWarning ? "text-amber" : "text-ink-2"}>
          {text}
        </p>
      ))}
    </div>
  );
}

function emptyMessage(
  query: string,
  state: PaletteSearchState,
  siblings: PaletteSiblings,
): string | undefined {
  if (state.failed) return `The search failed: ${state.failed}. There may be matches.`;
  if (query.trim() === "" || state.busy) return undefined;
  const where = siblings.notes.length > 0 ? " on this console" : "";
  return `No results for “${query.trim()}”${where}. ${state.results.emptyHint ?? ""}`.trimEnd();
}

function SearchNote(props: { readonly query: string; readonly state: PaletteSearchState }) {
  const { results, busy, failed } = props.state;
  if (props.query.trim() === "") return null;
  const took = results.tookMs === undefined ? "" : `, ${Math.round(results.tookMs)} ms`;
  const more = results.groups.some(({ hasMore }) => hasMore) ? "+" : "";
  return (
    <span role="status" className="whitespace-nowrap text-ink-3">
      {busy
        ? "searching"
        : failed
          ? "not known"
          : `${formatCount(results.found)}${more} found${took}`}
    </span>
  );
}
