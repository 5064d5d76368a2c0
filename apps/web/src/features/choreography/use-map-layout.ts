"use client";

import { useEffect, useMemo, useState } from "react";
import type { ChoreographyView } from "./choreography.ts";
import { layoutMap } from "./layout/layout-map.ts";
import type { MapLayout } from "./layout/map-layout.ts";

export type MapLayoutState =
  | { readonly kind: "working" }
  | { readonly kind: "ready"; readonly layouts: readonly [MapLayout, MapLayout] }
  | { readonly kind: "failed"; readonly reason: string };

/**
 * Recomputes the layout when the nodes, links or counts change. The previous layout stays visible meanwhile, so that
 * rising counts do not cause flicker.
 */
export function useMapLayout(view: ChoreographyView): MapLayoutState {
  const { nodes, links } = view;

  const [state, setState] = useState<MapLayoutState>({ kind: "working" });
  const key = useMemo(() => JSON.stringify([nodes, links]), [nodes, links]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `key` compares nodes and links by content, so equal data in new objects is not laid out again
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
