import { useState } from "react";

/** The selected dead letters of a list: some by id, or all that match its filter except some. */
export interface Chosen {
  readonly isEverything: boolean;
  /** The selected ids; with `isEverything`, the excluded ones. */
  readonly ids: ReadonlySet<string>;
  readonly has: (id: string) => boolean;
  readonly toggle: (id: string) => void;
  /** Select all of these, or deselect them if all are already selected. */
  readonly togglePage: (ids: readonly string[]) => void;
  readonly chooseEverything: () => void;
  readonly clear: () => void;
}

const NOTHING: Pick<Chosen, "isEverything" | "ids"> = { isEverything: false, ids: new Set() };

/** The selection is kept from page to page, and cleared when `scope`, the filter, changes. */
export function useChosen(scope: string): Chosen {
  const [state, setState] = useState({ scope, ...NOTHING });
  if (state.scope !== scope) setState({ scope, ...NOTHING });
  const { ids, isEverything } = state;
  const has = (id: string): boolean => ids.has(id) !== isEverything;
  const togglePage = (page: readonly string[]): void => {
    const select = !page.every(has);
    const next = new Set(ids);
    for (const id of page) {
      if (select === isEverything) next.delete(id);
      else next.add(id);
    }
    setState({ scope, isEverything, ids: next });
  };
  return {
    ids,
    isEverything,
    has,
    toggle: (id) => togglePage([id]),
    togglePage,
    chooseEverything: () => setState({ scope, ...NOTHING, isEverything: true }),
    clear: () => setState({ scope, ...NOTHING }),
  };
}
