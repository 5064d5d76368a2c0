"use client";

import type { ChartGraph } from "@sagascope/core/internal/charts";
import { useEffect, useMemo, useState } from "react";
import type { ChartLayout } from "../layout/chart-layout.ts";
import { layoutChart } from "../layout/layout-chart.ts";
import { layoutKey } from "../layout/layout-key.ts";

/** A layout depends only on the chart's structure, so it is cached per structure until the page reloads. */
const layouts = new Map<string, Promise<ChartLayout>>();

function layoutFor(graph: ChartGraph, structureHash?: string): Promise<ChartLayout> {
  const key = layoutKey(graph, structureHash);
  const known = layouts.get(key);
  if (known) return known;
  const made = layoutChart(graph);
  layouts.set(key, made);
  made.catch(() => layouts.delete(key));
  return made;
}

export type LayoutState =
  | { readonly kind: "working" }
  | { readonly kind: "ready"; readonly layout: ChartLayout }
  | { readonly kind: "failed"; readonly reason: string; readonly retry: () => void };

const WORKING = { kind: "working" } as const;

/** Layouts are cached by content, so an equal graph in a new object is not laid out again. */
export function useChartLayout(graph: ChartGraph, structureHash?: string): LayoutState {
  const [state, setState] = useState<LayoutState>(WORKING);
  const [attempt, setAttempt] = useState(1);
  // Start the layout during render, so that the web worker does not wait for the page to be painted. The effect below
  // receives the result.
  useMemo(() => {
    if (typeof window !== "undefined") void layoutFor(graph, structureHash);
  }, [graph, structureHash]);
  useEffect(() => {
    let current = true;
    layoutFor(graph, structureHash).then(
      (layout) => current && setState({ kind: "ready", layout }),
      (error: unknown) =>
        current &&
        setState({
          kind: "failed",
          reason: error instanceof Error ? error.message : String(error),
          retry: () => {
            setState(WORKING);
            setAttempt(attempt + 1);
          },
        }),
    );
    return () => {
      current = false;
    };
  }, [graph, structureHash, attempt]);
  return state;
}
