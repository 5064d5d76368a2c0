"use client";

import { useEffect, useState } from "react";
import type { PaletteResults } from "../../../ui/palette-types.ts";
import { NO_RESULTS } from "./palette-results.ts";

/** The delay before searching: long enough to skip keystrokes within a word, and short enough not to be noticed. */
const DEBOUNCE_MS = 80;

/** Runs a search. `signal` is aborted when a newer query replaces this one. */
export type PaletteSearch = (query: string, signal: AbortSignal) => Promise<PaletteResults>;

/** The state of the palette's search. Previous results stay visible while a newer search is in flight. */
export interface PaletteSearchState {
  readonly results: PaletteResults;
  /** The query that produced `results` or `failed`. */
  readonly of: string;
  readonly busy: boolean;
  readonly failed?: string;
}

const INITIAL_STATE: PaletteSearchState = { results: NO_RESULTS, of: "", busy: false };

export function usePaletteSearch(query: string, search: PaletteSearch): PaletteSearchState {
  const [state, setState] = useState<PaletteSearchState>(INITIAL_STATE);
  useEffect(() => {
    if (query.trim() === "") {
      setState(INITIAL_STATE);
      return;
    }
    const abort = new AbortController();
    setState((old) => ({ ...old, busy: true }));
    const timer = setTimeout(() => {
      const of = query.trim();
      search(of, abort.signal).then(
        (results) => !abort.signal.aborted && setState({ results, of, busy: false }),
        (error: unknown) =>
          !abort.signal.aborted &&
          setState({ results: NO_RESULTS, of, busy: false, failed: messageOf(error) }),
      );
    }, DEBOUNCE_MS);
    return () => {
      clearTimeout(timer);
      abort.abort();
    };
  }, [query, search]);
  return state;
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
