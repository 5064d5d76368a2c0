"use client";

import { sagaModelOf } from "@sagascope/core/internal/sagas";
import { type ReactNode, useMemo, useState } from "react";
import { ChartView } from "@/components/chart-view.tsx";
import { NotFoundState } from "@/components/not-found-state.tsx";
import { type SagaViewName, ViewSwitch } from "@/components/saga/view-switch.tsx";
import { SubjectTabs } from "@/components/subject-tabs.tsx";
import { chartIdAt } from "@/lib/chart-id-at.ts";
import { useUrlParams } from "@/lib/use-url-params.ts";
import { isNotFound, QueryView } from "@/trpc/query-view.tsx";
import { type Steps, useSteps } from "@/trpc/story/use-steps.ts";
import { useCharts } from "@/trpc/use-charts.ts";
import { Card } from "@/ui/card.tsx";
import { Note } from "@/ui/note.tsx";
import { Answers } from "@/ui/page-title.tsx";
import type { ActionPreview } from "./action-preview.ts";
import { answersOf } from "./answers.tsx";
import { buildChildFacts } from "./build-child-facts.ts";
import { buildFacts, type ChartFacts } from "./build-facts.ts";
import { buildMoment } from "./build-moment.ts";
import { ChainCard } from "./components/chain-card.tsx";
import { ChildChoice, ChildContext } from "./components/child-choice.tsx";
import {
  type DiagnosisScope,
  type FoundDiagnosis,
  InstanceDiagnosis,
  useInstanceDiagnosis,
} from "./components/instance-diagnosis.tsx";
import { NotesCard } from "./components/instance-notes.tsx";
import { InstanceNotices } from "./components/instance-notices.tsx";
import { InstanceTabs } from "./components/instance-tabs.tsx";
import { InstanceTitle } from "./components/instance-title.tsx";
import { LettersCard } from "./components/letters-card.tsx";
import { Relatives } from "./components/relatives.tsx";
import { RestartNotice } from "./components/restart-notice.tsx";
import { StepSlider } from "./components/step-slider.tsx";
import { TimersCard } from "./components/timers-card.tsx";
import { UndoNotice } from "./components/undo-notice.tsx";
import type { DrawnChart, Instance } from "./instance.ts";
import { NewerVersionNote } from "./newer-version-note.tsx";
import { SagaView } from "./saga/saga-view.tsx";
import { type InstanceKey, useInstance } from "./use-instance.ts";
import { useStepKeys } from "./use-step-keys.ts";

/** The data and controls passed to the page's chart. */
export interface ChartSlot {
  readonly facts: ChartFacts;
  readonly attention: Instance["attention"];
  /** The drawn chart version: the one that the instance was on at the viewed step. */
  readonly version: string;
  readonly structureHash: string;
  /** The instance's current version, if a past step on a different version is drawn. */
  readonly presentVersion: string | undefined;
  readonly instance: Pick<Instance, "version" | "newerVersion" | "status" | "heldBecause">;
  /** The selected state's path, which is stored in the URL. */
  readonly selected: string | undefined;
  readonly onSelect: (path: string) => void;
  /** The file name for an exported chart: the instance and the step. */
  readonly name: string;
  /** The step slider, shown below the chart. */
  readonly slider: ReactNode;
}

interface ChartRenderers {
  readonly renderChart: (slot: ChartSlot) => ReactNode;
  /** Draws the chart preview of an action. */
  readonly renderPreview: (preview: ActionPreview) => ReactNode;
}

type InstancePageProps = DiagnosisScope & ChartRenderers;

/** A machine's tab of a subject: a saga's steps, or a summary, the chart with the active states marked, and the history. */
export function InstancePage({
  machineId,
  subject,
  diagnosesSubject,
  ...renderers
}: InstancePageProps) {
  const diagnosis = useInstanceDiagnosis({ machineId, subject, diagnosesSubject });
  const url = useUrlParams();
  const wanted = readRevision(url.get("rev"));
  const { instance, history } = useInstance({ machineId, subject });
  const story = useSteps({ machineId, subject }, history.data, wanted);
  const revision = useShownRevision(wanted, story);
  // Load all chart versions up front, so that stepping across a migration does not wait for a request.
  const chartOf = useCharts([instance.data?.chartId, ...story.steps.map(({ chartId }) => chartId)]);
  if (isNotFound(instance.error)) return <NoInstance machineId={machineId} subject={subject} />;
  return (
    <QueryView query={instance} what="the instance" consequence={CONSEQUENCE} rows={12}>
      {(found) => (
        <QueryView query={history} what="its history" consequence={CONSEQUENCE} rows={12}>
          {() => (
            <ChartView query={chartOf(chartIdAt(found, story.steps, revision))}>
              {(drawn) => (
                <ChartView query={chartOf(found.chartId)}>
                  {(present) => (
                    <InstanceDetails
                      instance={found}
                      diagnosis={diagnosis}
                      story={story}
                      wanted={wanted}
                      revision={revision}
                      drawn={drawn}
                      present={present}
                      {...renderers}
                    />
                  )}
                </ChartView>
              )}
            </ChartView>
          )}
        </QueryView>
      )}
    </QueryView>
  );
}

const CONSEQUENCE = "The instance may still be running.";

/** The requested revision or, while the page of steps that contains it is loading, the previously shown revision. */
function useShownRevision(wanted: number | undefined, story: Steps): number | undefined {
  const [shown, setShown] = useState(wanted);
  const isThere = wanted === undefined || story.steps.some(({ revision }) => revision === wanted);
  const next = isThere || !story.isReading ? wanted : shown;
  if (next !== shown) setShown(next);
  return next;
}

/** Parse the revision from a URL parameter; undefined unless it is a positive integer. */
function readRevision(text: string | undefined): number | undefined {
  const revision = Number(text);
  return Number.isInteger(revision) && revision > 0 ? revision : undefined;
}

interface InstanceDetailsProps extends ChartRenderers {
  readonly instance: Instance;
  readonly diagnosis: FoundDiagnosis;
  readonly story: Steps;
  /** The revision requested in the URL. */
  readonly wanted: number | undefined;
  /** The revision that is shown. */
  readonly revision: number | undefined;
  /** The chart version at the viewed step. */
  readonly drawn: DrawnChart;
  /** The instance's current chart version. */
  readonly present: DrawnChart;
}

/** The URL parameters of the statechart. Any of them opens it, so that a link to a state or a past step shows that. */
const STATECHART_PARAMS = ["view", "rev", "state", "tab"] as const;

function InstanceDetails(props: InstanceDetailsProps) {
  const { instance, story, wanted, revision, drawn, present, renderChart, renderPreview } = props;
  const url = useUrlParams();
  const { steps, earlier } = story;
  const moment = useMemo(
    () => buildMoment(instance, drawn, { steps, earlier }, revision),
    [instance, drawn, steps, earlier, revision],
  );
  const now = useMemo(
    () =>
      revision === undefined && drawn === present
        ? moment
        : buildMoment(instance, present, { steps, earlier }, undefined),
    [moment, revision, drawn, instance, present, steps, earlier],
  );
  const { noteIds } = props.diagnosis;
  const facts = useMemo(
    () => buildFacts(moment, instance.readAt, noteIds),
    [moment, instance.readAt, noteIds],
  );
  const isSaga = sagaModelOf(present.chart) !== undefined;
  const view: SagaViewName = isSaga && !STATECHART_PARAMS.some(url.get) ? "steps" : "statechart";
  const switchTo = (next: SagaViewName) =>
    url.set(
      next === "steps"
        ? Object.fromEntries(STATECHART_PARAMS.map((name) => [name, undefined]))
        : { view: next },
      "push",
    );
  // Keeps the statechart open when its last other parameter is removed.
  const kept = isSaga && view === "statechart" ? { view } : {};
  const select = (next: number | undefined) =>
    url.set({ ...kept, rev: next === steps.at(-1)?.revision ? undefined : next });
  useStepKeys(moment, story.more, select);
  const child = instance.children.rows.find(({ ref }) => ref === url.get("actor"));
  const childFacts = useMemo(() => child && buildChildFacts(now, child), [now, child]);
  const ofChild = child &&
    childFacts && {
      facts: childFacts,
      attention: undefined,
      structureHash: `${present.structureHash}/${child.name}`,
      presentVersion: undefined,
      name: `${instance.machineId} ${instance.subject} ${child.ref}`,
      slider: <ChildContext child={child} />,
    };
  const header = (
    <>
      <InstanceTitle
        moment={moment}
        now={now}
        linksToStep={view === "statechart"}
        renderPreview={renderPreview}
      />
      <SubjectTabs
        subject={instance.subject}
        machineId={instance.machineId}
        current={instance}
        correlationId={instance.correlationId}
      >
        {isSaga && <ViewSwitch value={view} onChange={switchTo} />}
      </SubjectTabs>
    </>
  );
  const notices = (
    <>
      <Relatives parent={instance.parent} calls={isSaga ? [] : instance.calls} />
      <RestartNotice moment={moment} />
      <UndoNotice moment={moment} />
      <InstanceNotices instance={instance} />
    </>
  );
  if (view === "steps")
    return (
      <>
        {header}
        <SagaView {...props.diagnosis}>
          {notices}
          {instance.newerVersion && (
            <NewerVersionNote instance={instance} newer={instance.newerVersion} />
          )}
        </SagaView>
        <NotesCard instance={instance} />
      </>
    );
  return (
    <>
      {header}
      {wanted !== undefined && <StepNotice revision={wanted} story={story} />}
      {moment.isLive && <InstanceDiagnosis {...props.diagnosis} isBrief={isSaga} />}
      {notices}
      <Answers label="Summary" answers={answersOf(moment, instance.readAt, noteIds)} />
      <ChildChoice
        instance={instance}
        chosen={child}
        onChoose={(actor) => url.set({ actor, state: undefined })}
      />
      {renderChart({
        facts,
        attention: moment.isLive ? instance.attention : undefined,
        version: drawn.version,
        structureHash: drawn.structureHash,
        presentVersion: drawn === present ? undefined : instance.version,
        instance,
        selected: url.get("state"),
        onSelect: (path) =>
          url.set({ ...kept, state: path === url.get("state") ? undefined : path }),
        name: `${instance.machineId} ${instance.subject} revision ${moment.step?.revision ?? 0}`,
        slider: <StepSlider moment={moment} moreSteps={story.more} onSelect={select} />,
        ...ofChild,
      })}
      <div className="grid grid-cols-1 gap-3.5 drawer:h-125 drawer:grid-cols-[minmax(0,1fr)_384px] drawer:grid-rows-1">
        <InstanceTabs moment={moment} keptParams={kept} story={story} onSelect={select} />
        <div className="grid min-h-0 grid-cols-1 gap-3.5 narrow:max-drawer:grid-cols-3 drawer:grid-rows-3">
          <TimersCard moment={moment} />
          <ChainCard moment={moment} />
          <LettersCard instance={instance} />
        </div>
      </div>
    </>
  );
}

/**
 * Tells the user that the step in the URL is still loading or is not recorded, instead of silently showing a different
 * step.
 */
function StepNotice({ revision, story }: { readonly revision: number; readonly story: Steps }) {
  if (story.steps.some((step) => step.revision === revision)) return null;
  if (story.isReading) return <Note kind="info" title={`Looking for revision ${revision}…`} />;
  return (
    <Note kind="warn" title={`Revision ${revision} is not recorded.`}>
      Showing the latest revision. That revision never existed or has expired.
    </Note>
  );
}

function NoInstance({ machineId, subject }: InstanceKey) {
  return (
    <Card>
      <NotFoundState title={`${machineId} has no instance for ${subject}.`} machineId={machineId}>
        It appears with the first event that starts one.
      </NotFoundState>
    </Card>
  );
}
