"use client";

import { useEffect, useMemo, useState } from "react";
import { type RunElk, runElk } from "@/lib/elk/elk-engine.ts";
import { layoutInput, layoutMap } from "./layout/layout-map.ts";
import type { MapLayout } from "./layout/map-layout.ts";
import type { MapScene } from "./scene/map-scene.ts";

type MapLayoutState =
  | { readonly kind: "working" }
  | {
      readonly kind: "ready";
      readonly scene: MapScene;
      readonly layouts: readonly [MapLayout, MapLayout];
    }
  | { readonly kind: "failed"; readonly reason: string };

/**
 * Lays a scene out again only when its shape changes, and returns the previous scene meanwhile. One layout runs at a
 * time and none is discarded, so the map appears however often the scene changes.
 */
export function useMapLayout(scene: MapScene, run: RunElk = runElk): MapLayoutState {
  const shape = useMemo(() => JSON.stringify(layoutInput(scene, "RIGHT")), [scene]);
  const [started, setStarted] = useState({ shape, scene });
  const [done, setDone] = useState<{ readonly shape?: string; readonly state: MapLayoutState }>({
    state: { kind: "working" },
  });
  if (done.shape === started.shape && started.shape !== shape) setStarted({ shape, scene });
  useEffect(() => {
    void layOut(started.scene, run).then((state) => setDone({ shape: started.shape, state }));
  }, [started, run]);
  return done.state.kind === "ready" && done.shape === shape
    ? { ...done.state, scene }
    : done.state;
}

async function layOut(scene: MapScene, run: RunElk): Promise<MapLayoutState> {
  try {
    const right = scene.isProcess ? undefined : layoutMap(layoutInput(scene, "RIGHT"), run);
    const down = layoutMap(layoutInput(scene, "DOWN"), run);
    const layouts = await Promise.all([right ?? down, down]);
    return { kind: "ready", scene, layouts };
  } catch (error) {
    return { kind: "failed", reason: error instanceof Error ? error.message : String(error) };
  }
}
