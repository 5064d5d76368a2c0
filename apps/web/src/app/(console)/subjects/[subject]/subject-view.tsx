"use client";

import { useEffect, useMemo } from "react";
import {
  ChartDrawing,
  marksOf,
  prepareLayouts,
  withAttention,
} from "@/features/chart-drawing/charts.ts";
import { CausationCard } from "@/features/conversation/conversation-page.tsx";
import { ConversationGraph } from "@/features/conversation-graph/graphs.ts";
import { CurrentChart, type CurrentChartSlot } from "@/features/instance/current-chart.tsx";
import { SubjectPage } from "@/features/subject/subject-page.tsx";

export function SubjectView({ subject }: { readonly subject: string }) {
  useEffect(prepareLayouts, []);
  return (
    <SubjectPage
      subject={subject}
      renderChart={(key) => (
        <CurrentChart key={key.machineId} {...key} render={(slot) => <Chart {...slot} />} />
      )}
      renderChain={(correlationId) => (
        <CausationCard
          key={correlationId}
          correlationId={correlationId}
          renderGraph={(slot) => <ConversationGraph {...slot} />}
        />
      )}
    />
  );
}

function Chart({ facts, attention, structureHash }: CurrentChartSlot) {
  const marks = useMemo(
    () => withAttention(facts.graph, marksOf(facts), attention?.kind),
    [facts, attention],
  );
  // Keyboard shortcuts are off for this chart, because on this page the zoom keys control the causation chain.
  return (
    <ChartDrawing
      graph={facts.graph}
      structureHash={structureHash}
      marks={marks}
      keys={false}
      ownHeight
    />
  );
}
