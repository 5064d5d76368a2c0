"use client";
import { ReactFlowProvider } from "@xyflow/react";
import { ErrorState } from "@/ui/error-state.tsx";
import { LoadingState } from "@/ui/loading-state.tsx";
import { useMapLayout } from "../use-map-layout.ts";
import type { MapProps } from "./flow-elements.ts";
import { MapCanvas } from "./map-canvas.tsx";

export function MapDrawing(props: MapProps) {
  const state = useMapLayout(props.scene);
  if (state.kind === "working") return <LoadingState label="Drawing the map" rows={10} />;
  if (state.kind === "failed") {
    return (
      <ErrorState
        title="The map could not be drawn"
        consequence={`${state.reason}. The table shows the same data.`}
      />
    );
  }
  return (
    <ReactFlowProvider>
      <MapCanvas {...props} scene={state.scene} layouts={state.layouts} />
    </ReactFlowProvider>
  );
}
