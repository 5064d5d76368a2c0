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

/** The subject's page with its chart and its causation chain drawn. */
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
  // The causation chain has the zoom keys.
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
