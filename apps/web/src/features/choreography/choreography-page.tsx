"use client";

import { EXPIRED_STORY_TEXT, shownCausesOf, unrecordedHint } from "@sagascope/core/internal/words";
import { skipToken } from "@tanstack/react-query";
import { useEffect, useMemo } from "react";
import { DiagnosisPanel } from "@/components/diagnosis/diagnosis-panel.tsx";
import { prepareElk } from "@/lib/elk/elk-engine.ts";
import { formatCount } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { SUBJECT_CHANGES, SUBJECT_PACE } from "@/trpc/use-diagnosis.ts";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { Button, ButtonLink } from "@/ui/button.tsx";
import { Card } from "@/ui/card.tsx";
import { Chip } from "@/ui/chip.tsx";
import { EmptyState } from "@/ui/empty-state.tsx";
import { Note } from "@/ui/note.tsx";
import type { ChoreographyView, SubjectPath } from "./choreography.ts";
import { MapContent } from "./components/map-content.tsx";
import { MapTitle } from "./components/map-title.tsx";
import { MeantSubjects } from "./components/meant-subjects.tsx";
import { OrdersInProgress } from "./components/orders-in-progress.tsx";
import { PathChoices } from "./components/path-choices.tsx";
import { ProcessContent } from "./components/process-content.tsx";
import { countQuiet, QuietCard } from "./components/quiet-card.tsx";
import { StuckReceivers } from "./components/stuck-receivers.tsx";
import { isOverdue } from "./path/path-marks.ts";
import { chooseDrawing } from "./process/choose-drawing.ts";
import { eventsOf, processGraphOf } from "./process/process-graph.ts";
import { useMapUrl } from "./use-map-url.ts";

const REFRESH_MS = 2_000; // counts over a day do not need faster updates

/** The map of machines and named services, or the process of observed orders, and one subject's path on it. */
export function ChoreographyPage() {
  const trpc = useTRPC();
  const { subject, machineId, drawing, focus, showsQuiet, stallKey, setShowsQuiet } = useMapUrl();
  useEffect(prepareElk, []);
  const map = useLiveQuery(
    trpc.choreography.get.queryOptions(undefined, { placeholderData: (old) => old }),
    { anyInstance: true, deadLetters: true, workers: true },
    {
      intervalMs: REFRESH_MS,
      pollWhile: ({ nodes }) => nodes.every(({ kind }) => kind !== "machine"),
    },
  );
  const path = useLiveQuery(
    trpc.choreography.path.queryOptions(subject === undefined ? skipToken : { subject, machineId }),
    SUBJECT_CHANGES,
    { ...SUBJECT_PACE, pollWhile: isInFlight },
  );
  const quiet = useLiveQuery(
    trpc.choreography.quiet.queryOptions(map.data ? undefined : skipToken),
    { workers: true },
    { intervalMs: REFRESH_MS, pollWhile: () => true },
  );
  const shownPath = path.data && !isEmpty(path.data) && !path.data.choices ? path.data : undefined;
  const drawings = map.data && chooseDrawing(map.data, shownPath, drawing, focus);
  const isProcess = drawings?.shown === "process";
  const process = useLiveQuery(
    trpc.choreography.process.queryOptions(isProcess ? undefined : skipToken),
    { workers: true, deadLetters: true },
    { intervalMs: REFRESH_MS, pollWhile: () => true },
  );
  const topics = map.data?.process.topics;
  const graph = useMemo(
    () =>
      process.data && processGraphOf(process.data, quiet.data, eventsOf(shownPath, topics ?? [])),
    [process.data, quiet.data, shownPath, topics],
  );
  const quietCount = quiet.data ? countQuiet(quiet.data) : 0;
  const isQuietOpen = showsQuiet ?? (quietCount > 0 && subject === undefined);
  const hasOrders =
    quiet.isError || quiet.data?.hasOrders || quiet.data?.intakeBehind || quiet.data?.isIndexing;
  const panel = isQuietOpen && (
    <QueryView
      query={quiet}
      what="the quiet orders"
      consequence="Orders may still have stalled."
      rows={3}
    >
      {(found) => (
        <QuietCard quiet={found} stallKey={stallKey} onClose={() => setShowsQuiet(false)} />
      )}
    </QueryView>
  );
  return (
    // As high as the window, so that a path's steps and their lines are in sight together.
    <div className="flex flex-col gap-3.5 drawer:h-[calc(100dvh-84px)] drawer:min-h-140">
      <MapTitle data={map.data} drawings={drawings} process={graph}>
        {Boolean(hasOrders) && (
          <Button aria-expanded={isQuietOpen} onClick={() => setShowsQuiet(!isQuietOpen)}>
            Quiet orders {quietCount > 0 && <Chip tone="amber">{formatCount(quietCount)}</Chip>}
          </Button>
        )}
      </MapTitle>
      <QueryView
        query={map}
        what="the choreography"
        consequence="Machines may still be exchanging events."
        rows={10}
      >
        {(data) =>
          data.nodes.length === 0 && !isProcess ? (
            <Card label="Map" className="flex flex-1 flex-col">
              <EmptyState title="No machine is registered." because="filtered">
                They appear when a worker starts with a project.
              </EmptyState>
            </Card>
          ) : (
            <>
              {subject === undefined && <OrdersInProgress />}
              <SharedTopicNote data={data} />
              {isProcess && graph && <StuckReceivers graph={graph} />}
              {subject !== undefined && (
                <QueryView
                  query={path}
                  what="the subject's path"
                  consequence="Its instances may still be running."
                  rows={1}
                >
                  {(found) => <PathSummary path={found} machineId={machineId} />}
                </QueryView>
              )}
              {isProcess ? (
                <QueryView
                  query={process}
                  what="the process"
                  consequence="Orders may still be advancing."
                  rows={10}
                >
                  {() => graph && <ProcessContent graph={graph} path={shownPath} panel={panel} />}
                </QueryView>
              ) : (
                <MapContent data={data} path={shownPath} panel={panel} />
              )}
            </>
          )
        }
      </QueryView>
    </div>
  );
}

function isEmpty({ envelopes, diagnosis }: SubjectPath): boolean {
  return envelopes.length === 0 && diagnosis === undefined;
}

/** A relay's delivery and an observed event change no instance, so no notification reports them. */
function isInFlight({ envelopes, instances }: SubjectPath): boolean {
  return (
    instances.length === 0 ||
    envelopes.some(({ consumers }) => consumers.some(({ outcome }) => outcome === "pending"))
  );
}

function PathSummary(props: {
  readonly path: SubjectPath;
  readonly machineId: string | undefined;
}) {
  const { path, machineId } = props;
  if (path.choices) return <PathChoices choices={path.choices} />;
  if (!isEmpty(path)) {
    return (
      <>
        {path.diagnosis && (
          <DiagnosisPanel
            diagnosis={path.diagnosis}
            isOverdue={shownCausesOf(path.diagnosis).every((one) => isOverdue(path.instances, one))}
            isBrief
          />
        )}
        {path.hasExpired && <Note kind="info">{EXPIRED_STORY_TEXT}</Note>}
      </>
    );
  }
  if (machineId !== undefined) {
    return (
      <Note
        kind="info"
        title={`Nothing is recorded for this subject in the machine ${machineId}.`}
        action={
          <ButtonLink size="sm" href={paths.choreography({ subject: path.subject })}>
            Show all machines
          </ButtonLink>
        }
      >
        Another machine may have an instance with this subject.
      </Note>
    );
  }
  return <MeantSubjects text={path.subject} hint={unrecordedHint(path.unrecorded)} />;
}

/** This finding dead-letters healthy traffic, so it does not wait for the user to open the findings. */
function SharedTopicNote({ data }: { readonly data: ChoreographyView }) {
  const { showsFindings, toggleFindings } = useMapUrl();
  if (data.sharedTopics.length === 0 || showsFindings) return null;
  return (
    <Note
      kind="warn"
      title="A shared topic causes dead letters."
      action={
        <Button size="sm" onClick={toggleFindings}>
          Show the fix
        </Button>
      }
    >
      Events that are meant for other consumers become dead letters in{" "}
      {data.sharedTopics.map(({ project }) => project).join(", ")}.
    </Note>
  );
}
