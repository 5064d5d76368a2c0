"use client";

import { useEffect } from "react";
import { ChartDrawing, prepareLayouts } from "@/features/chart-drawing/charts.ts";
import { MachinePage } from "@/features/machine/machine-page.tsx";

export function MachineView({ machineId }: { readonly machineId: string }) {
  useEffect(prepareLayouts, []);
  return (
    <MachinePage
      machineId={machineId}
      renderChart={(map) => <ChartDrawing {...map} legend={false} ownHeight />}
    />
  );
}
