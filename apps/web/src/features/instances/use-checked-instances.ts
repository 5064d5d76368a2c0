import { type Dispatch, type SetStateAction, useState } from "react";
import type { ChosenInstance } from "./compare-choice.ts";

type Ticks = readonly ChosenInstance[];

/**
 * The checked instances, cleared when `view` (the filter, order and page) changes. A single checked instance is kept,
 * so that it can be compared with one from another search.
 */
export function useCheckedInstances(
  view: string,
): readonly [Ticks, Dispatch<SetStateAction<Ticks>>] {
  const [ticks, setTicks] = useState<Ticks>([]);
  const [tickedIn, setTickedIn] = useState(view);
  if (tickedIn !== view) {
    setTickedIn(view);
    if (ticks.length > 1) setTicks([]);
  }
  return [ticks, setTicks];
}
