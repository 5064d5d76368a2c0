"use client";

import { type ReactNode, useMemo } from "react";
import { ChartView } from "@/components/chart-view.tsx";
import { QueryView } from "@/trpc/query-view.tsx";
import { type Steps, useSteps } from "@/trpc/story/use-steps.ts";
import { useCharts } from "@/trpc/use-charts.ts";
import { buildFacts } from "./build-facts.ts";
import { buildMoment } from "./build-moment.ts";
import { RestartNotice } from "./components/restart-notice.tsx";
import type { DrawnChart, Instance } from "./instance.ts";
import type { ChartSlot } from "./instance-page.tsx";
import { type InstanceKey, useInstance } from "./use-instance.ts";

/** The data that a chart needs to show an instance's current state. */
export type CurrentChartSlot = Pick<ChartSlot, "facts" | "attention" | "structureHash">;

type Render = (slot: CurrentChartSlot) => ReactNode;

const CONSEQUENCE = "The instance may still be running.";

/** Loads an instance with live updates, for other pages that draw its chart. */
export function CurrentChart({ render, ...key }: InstanceKey & { readonly render: Render }) {
  const { instance, history } = useInstance(key);
  const story = useSteps(key, history.data, undefined);
  const chartOf = useCharts([instance.data?.chartId]);
  return (
    <QueryView query={instance} what="the instance" consequence={CONSEQUENCE} rows={8}>
      {(found) => (
        <QueryView query={history} what="its steps" consequence={CONSEQUENCE} rows={8}>
          {() => (
            <ChartView query={chartOf(found.chartId)}>
              {(drawn) => <Current instance={found} drawn={drawn} story={story} render={render} />}
            </ChartView>
          )}
        </QueryView>
      )}
    </QueryView>
  );
}

function Current(props: {
  readonly instance: Instance;
  readonly drawn: DrawnChart;
  readonly story: Steps;
  readonly render: Render;
}) {
  const { instance, drawn, render } = props;
  const { steps, earlier } = props.story;
  const moment = useMemo(
    () => buildMoment(instance, drawn, { steps, earlier }, undefined),
    [instance, drawn, steps, earlier],
  );
  const facts = useMemo(() => buildFacts(moment, instance.readAt), [moment, instance.readAt]);
  return (
    <>
      <RestartNotice moment={moment} className="mx-3.5 mt-2.5" />
      {render({ facts, attention: instance.attention, structureHash: drawn.structureHash })}
    </>
  );
}
