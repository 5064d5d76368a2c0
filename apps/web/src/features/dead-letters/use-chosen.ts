import { useState } from "react";

/** The selected dead letters of a list: some by id, or all that match its filter except some. */
export interface Chosen {
  readonly isEverything: boolean;
  /** The selected ids or, if `isEverything` is set, the excluded ids. */
  readonly ids: ReadonlySet<string>;
  readonly has: (id: string) => boolean;
  readonly toggle: (id: string) => void;
  /** Selects all of these ids, or deselects them if all are already selected. */
  readonly togglePage: (ids: readonly string[]) => void;
  readonly chooseEverything: () => void;
  readonly clear: () => void;
}

const NOTHING: Pick<Chosen, "isEverything" | "ids"> = { isEverything: false, ids: new Set() };

/**
 * Tracks which dead letters are selected. The selection is cleared when the filter (`scope`) changes. When the page
 * (`cursor`) changes, only an "all matching" selection and its exclusions are kept.
 */
export function useChosen(scope: string, cursor?: string): Chosen {
  const [state, setState] = useState({ scope, cursor, ...NOTHING });
  if (state.scope !== scope || (state.cursor !== cursor && !state.isEverything)) {
    setState({ scope, cursor, ...NOTHING });
  }
  const { ids, isEverything } = state;
  const has = (id: string): boolean => ids.has(id) !== isEverything;
  const togglePage = (page: readonly string[]): void => {
    const select = !page.every(has);
    const next = new Set(ids);
    for (const id of page) {
      if (select === isEverything) next.delete(id);
      else next.add(id);
    }
    setState({ scope, cursor, isEverything, ids: next });
  };
  return {
    ids,
    isEverything,
    has,
    toggle: (id) => togglePage([id]),
    togglePage,
    chooseEverything: () => setState({ scope, cursor, ...NOTHING, isEverything: true }),
    clear: () => setState({ scope, cursor, ...NOTHING }),
  };
}

/** Removes rows that are no longer shown from the selection. */
export function withinRows(chosen: Chosen, rows: readonly { readonly id: string }[]): Chosen {
  if (chosen.isEverything) return chosen;
  return { ...chosen, ids: new Set(rows.map(({ id }) => id).filter(chosen.has)) };
}
