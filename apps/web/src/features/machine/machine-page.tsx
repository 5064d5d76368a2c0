"use client";

import { findStep, sagaModelOf } from "@sagascope/core/internal/sagas";
import { useRouter } from "next/navigation";
import { type ReactNode, useMemo, useRef } from "react";
import { ChartView } from "@/components/chart-view.tsx";
import { NotFoundState } from "@/components/not-found-state.tsx";
import { SagaDiagram } from "@/components/saga/saga-diagram.tsx";
import { ViewSwitch } from "@/components/saga/view-switch.tsx";
import { HeldServicesNote } from "@/components/services/held-services-note.tsx";
import { ServicesCard } from "@/components/services/services-card.tsx";
import { formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { useUrlParams } from "@/lib/use-url-params.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { type DrawnChart, useCharts } from "@/trpc/use-charts.ts";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { useHasPermission } from "@/trpc/use-me.ts";
import { Button, ButtonLink } from "@/ui/button.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { Select } from "@/ui/field.tsx";
import { Note } from "@/ui/note.tsx";
import { PageTitle } from "@/ui/page-title.tsx";
import { Segmented } from "@/ui/segmented.tsx";
import { FindingsCard } from "./components/findings-card.tsx";
import { FunnelCard } from "./components/funnel-card.tsx";
import { OutcomesCard } from "./components/outcomes-card.tsx";
import { RangeFilter, rangeOf } from "./components/range-filter.tsx";
import { VersionsCard } from "./components/versions-card.tsx";
import { stateFunnelOf, stepFunnelOf } from "./funnel-marks.ts";
import { findingKey, pathMarksOf } from "./path-marks.ts";
import { hrefOfCount } from "./report.ts";
import { heatMarksOf, type Machine, stateRowsOf } from "./state-rows.ts";
import { fullestState, type RowFilter, stepHeatOf, stepRowsOf, withStops } from "./step-rows.ts";
import { useVerification } from "./use-verification.ts";

const COUNTS_MS = 2_000;
const REPORT_MS = 10_000;

const FIGURES = [
  { value: "funnel", label: "Funnel" },
  { value: "now", label: "Now" },
] as const;

const HEAT_LEGEND =
  "Blue: instances in flight; the stronger the tint, the more. Red: open dead letters. An occupied state shows the longest wait since an instance's last transition.";
const STEPS_LEGEND =
  "Blue: sagas at the step or undoing it. Red: failed compensations and open dead letters. A return arrow marks a step with a compensation.";
const FUNNEL_LEGEND =
  "How many of the period's instances got this far, and how many failed, were cancelled or wait for a person here.";
const STEP_FUNNEL_LEGEND = `${FUNNEL_LEGEND} If a compensation failed, the saga counts as stopped at the step that was not undone.`;
const PATH_LEGEND =
  "A possible path, not a recorded instance. Red: a failed call, and the state in which the path ends.";

/** The data passed to `renderChart`, which is a prop so that this feature does not import the chart-drawing feature. */
export interface HeatMap extends Pick<DrawnChart, "graph" | "structureHash"> {
  readonly marks: ReturnType<typeof heatMarksOf | typeof stateFunnelOf | typeof pathMarksOf>;
  readonly onSelect: (path: string) => void;
}

interface MachinePageProps {
  readonly machineId: string;
  readonly renderChart: (map: HeatMap) => ReactNode;
}

/** One machine: its report for a period, and where its instances are now. */
export function MachinePage({ machineId, renderChart }: MachinePageProps) {
  const trpc = useTRPC();
  const url = useUrlParams();
  const version = url.get("version");
  const query = useLiveQuery(
    trpc.machines.get.queryOptions({ machineId, version }),
    { anyInstance: true, deadLetters: true },
    { intervalMs: COUNTS_MS },
  );
  const chartOf = useCharts([query.data?.chartId]);
  const versions = new Set([
    ...(query.data?.versions ?? []).map((one) => one.version),
    ...(version ? [version] : []),
  ]);
  return (
    <>
      <PageTitle
        title={machineId}
        mono
        actions={
          <>
            <RangeFilter />
            <Select
              label="Version"
              value={version ?? ""}
              onChange={(event) => url.set({ version: event.target.value || undefined }, "push")}
            >
              <option value="">All versions</option>
              {[...versions].map((name) => (
                <option key={name} value={name}>
                  Version {name}
                </option>
              ))}
            </Select>
            <StartLink machineId={machineId} />
            <ButtonLink glyph="instances" href={paths.instances({ machine: machineId, version })}>
              Instances
            </ButtonLink>
            <ButtonLink glyph="st-dead" href={paths.deadLetters({ machine: machineId })}>
              Dead letters
            </ButtonLink>
          </>
        }
      />
      <QueryView
        query={query}
        what="the machine"
        consequence="Its instances keep running."
        rows={12}
      >
        {(machine) =>
          machine?.chartId === undefined ? (
            <Card>
              <NotFoundState
                title={
                  machine
                    ? `${machineId} has no version ${version}.`
                    : `No machine is named ${machineId}.`
                }
                machineId={machineId}
              />
            </Card>
          ) : (
            <ChartView query={chartOf(machine.chartId)}>
              {(chart) => (
                <Figures
                  machine={machine}
                  chart={chart}
                  version={version}
                  renderChart={renderChart}
                />
              )}
            </ChartView>
          )
        }
      </QueryView>
    </>
  );
}

function Figures(props: {
  readonly machine: Machine;
  readonly chart: DrawnChart;
  readonly version: string | undefined;
  readonly renderChart: MachinePageProps["renderChart"];
}) {
  const { machine, chart, version, renderChart } = props;
  const { machineId, isLowerBound, lettersWithoutInstance } = machine;
  const trpc = useTRPC();
  const router = useRouter();
  const url = useUrlParams();
  const reportQuery = useLiveQuery(
    trpc.machines.report.queryOptions({ machineId, version, ...rangeOf(url) }),
    { anyInstance: true },
    { intervalMs: REPORT_MS },
  );
  const report = reportQuery.isPlaceholderData ? undefined : reportQuery.data;
  const scope = report && { report, machine: machineId, version };
  const isFunnel = url.get("figures") !== "now";
  const funnel = isFunnel ? report : undefined;
  const rows = useMemo(
    () => stateRowsOf(chart.graph, machine.states),
    [chart.graph, machine.states],
  );
  const verification = useVerification(machineId);
  const { data: answer } = verification.query;
  const drawn =
    answer?.status === "done" && answer.result.structureHash === chart.structureHash
      ? answer.result.findings.find((finding) => findingKey(finding) === url.get("finding"))
      : undefined;
  const saga = sagaModelOf(chart.chart);
  // A failure path is a path through the statechart.
  const showsSteps = saga !== undefined && !drawn && url.get("view") !== "statechart";
  // A saga's report is by step, so its statechart always shows the present.
  const hasFunnel = showsSteps || saga === undefined;
  const stateFunnel = saga ? undefined : funnel;
  const showsFunnel = hasFunnel && funnel !== undefined;
  const marks = useMemo(() => {
    if (drawn) return pathMarksOf(chart.graph, drawn);
    return stateFunnel ? stateFunnelOf(chart.graph, stateFunnel) : heatMarksOf(rows, isLowerBound);
  }, [drawn, stateFunnel, chart.graph, rows, isLowerBound]);
  const caption = useRef<HTMLParagraphElement>(null);
  const select = (finding: string | undefined) => {
    url.set({ finding });
    if (finding !== undefined) caption.current?.parentElement?.scrollIntoView({ block: "nearest" });
  };
  const openNow = (filter: RowFilter) => {
    const isFinal = chart.graph.states.some(
      ({ path, kind }) => path === filter.state && kind === "final",
    );
    const status = isFinal ? undefined : "active";
    router.push(paths.instances({ machine: machineId, version, status, ...filter }));
  };
  const openState = (state: string) =>
    scope && stateFunnel
      ? router.push(hrefOfCount(scope, "current", { reached: state }))
      : openNow({ state });
  const sagaRows = withStops(rows, machine.stops);
  const openStep = (name: string) => {
    const step = saga && findStep(saga, name);
    if (scope && funnel) router.push(hrefOfCount(scope, "current", { reached: name }));
    else if (step) openNow(fullestState(step, sagaRows));
  };
  const hidden = rows.filter(({ isDrawn, active }) => !isDrawn && active > 0);
  const counted =
    version === undefined && machine.versions.length > 1 ? ", with instances of all versions" : "";
  return (
    <>
      <HeldServicesNote machineId={machineId} />
      {hidden.length > 0 && (
        <Note kind="info" title="Some instances are in states that this chart does not have.">
          The table lists them: {hidden.map(({ path }) => path).join(", ")}.
        </Note>
      )}
      {lettersWithoutInstance > 0 && (
        <Note
          kind="info"
          title={`${formatPlural(lettersWithoutInstance, "open dead letter")} without an instance.`}
        >
          These are not counted in any state or version.
        </Note>
      )}
      <QueryView
        query={reportQuery}
        what="the report"
        consequence="Its instances keep running."
        rows={6}
      >
        {(loaded) => (
          <OutcomesCard
            scope={{ report: loaded, machine: machineId, version }}
            isSaga={saga !== undefined}
          />
        )}
      </QueryView>
      <Card label={drawn ? "Failure path" : "Diagram"} className="flex flex-col overflow-hidden">
        {drawn ? (
          <CardHeader title="Failure path" sub={drawn.message}>
            <Button size="sm" onClick={() => select(undefined)}>
              Show figures
            </Button>
          </CardHeader>
        ) : (
          <CardHeader title="Diagram" sub={`version ${chart.version}${counted}`}>
            {hasFunnel && (
              <Segmented
                label="Figures"
                options={FIGURES}
                value={isFunnel ? "funnel" : "now"}
                onChange={(figures) =>
                  url.set({ figures: figures === "now" ? figures : undefined }, "push")
                }
              />
            )}
            {saga && (
              <ViewSwitch
                value={showsSteps ? "steps" : "statechart"}
                onChange={(view) => url.set({ view: view === "steps" ? undefined : view }, "push")}
              />
            )}
          </CardHeader>
        )}
        {showsSteps ? (
          <SagaDiagram
            steps={saga.steps}
            marks={funnel ? stepFunnelOf(saga, funnel) : stepHeatOf(saga, sagaRows, isLowerBound)}
            onSelect={openStep}
            className="py-3"
          />
        ) : (
          renderChart({
            graph: chart.graph,
            structureHash: chart.structureHash,
            marks,
            onSelect: openState,
          })
        )}
        <p
          ref={caption}
          className="flex-none border-t border-line px-3.5 py-1.5 text-11 text-ink-2"
        >
          {drawn
            ? PATH_LEGEND
            : showsFunnel
              ? showsSteps
                ? STEP_FUNNEL_LEGEND
                : FUNNEL_LEGEND
              : showsSteps
                ? STEPS_LEGEND
                : HEAT_LEGEND}{" "}
          Select a {showsSteps ? "step" : "state"} to list its instances.
        </p>
      </Card>
      <FunnelCard
        machine={machine}
        version={version}
        scope={scope}
        noun={saga ? "Step" : "State"}
        rows={saga ? stepRowsOf(saga, sagaRows) : rows}
      />
      <FindingsCard
        verification={verification}
        structureHash={chart.structureHash}
        selected={url.get("finding")}
        onSelect={select}
      />
      <VersionsCard machine={machine} />
      <div id="services" className="grid flex-none scroll-mt-24 empty:hidden">
        <ServicesCard machineId={machineId} />
      </div>
    </>
  );
}

function StartLink({ machineId }: { readonly machineId: string }) {
  if (!useHasPermission("operate")) return null;
  return (
    <ButtonLink glyph="plus" href={paths.machines({ start: machineId })}>
      Start an instance
    </ButtonLink>
  );
}
