"use client";

import { useEffect, useMemo, useState } from "react";
import type { ChoreographyView } from "./choreography.ts";
import { layoutMap } from "./layout/layout-map.ts";
import type { MapLayout } from "./layout/map-layout.ts";

/** Where the layout of the map stands. */
export type MapLayoutState =
  | { readonly kind: "working" }
  | { readonly kind: "ready"; readonly layouts: readonly [MapLayout, MapLayout] }
  | { readonly kind: "failed"; readonly reason: string };

/**
 * Lays the map out anew when its places, arrows or what is written beside them change; while it does, the map stands as it was, so
 * that counts that go up do not make it flicker.
 */
export function useMapLayout(view: ChoreographyView): MapLayoutState {
  const { nodes, links } = view;

  const [state, setState] = useState<MapLayoutState>({ kind: "working" });
  const key = useMemo(() => JSON.stringify([nodes, links]), [nodes, links]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a map that says the same is not laid out again, even as another object
  useEffect(() => {
    let isCurrent = true;
    Promise.all([layoutMap(nodes, links, "RIGHT"), layoutMap(nodes, links, "DOWN")]).then(
      (layouts) => isCurrent && setState({ kind: "ready", layouts }),
      (error: unknown) =>
        isCurrent &&
        setState({
          kind: "failed",
          reason: error instanceof Error ? error.message : String(error),
        }),
    );
    return () => {
      isCurrent = false;
    };
  }, [key]);
  return state;
}
