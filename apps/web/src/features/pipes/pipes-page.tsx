"use client";

import { useState } from "react";
import { ServicesCard } from "@/components/services/services-card.tsx";
import { chartRangeOf } from "@/lib/chart-range.ts";
import { useUrlParams } from "@/lib/use-url-params.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { useHasPermission } from "@/trpc/use-me.ts";
import { Note } from "@/ui/note.tsx";
import { PageTitle } from "@/ui/page-title.tsx";
import { RangeChoice } from "@/ui/range-choice.tsx";
import { DatabaseCard } from "./components/database-card.tsx";
import { DispatchersCard } from "./components/dispatchers-card.tsx";
import { FeedsCard } from "./components/feeds-card.tsx";
import { InputsCard } from "./components/inputs-card.tsx";
import { LimitsCard } from "./components/limits-card.tsx";
import { MoveFeedDialog } from "./components/move-feed-dialog.tsx";
import { OutboxCard } from "./components/outbox-card.tsx";
import { ReleaseLeasesDialog } from "./components/release-leases-dialog.tsx";
import { SchedulesCard } from "./components/schedules-card.tsx";
import { TimersCard } from "./components/timers-card.tsx";
import { TrendCards } from "./components/trend-cards.tsx";
import { WorkersCard } from "./components/workers-card.tsx";
import {
  describeBlockingTransaction,
  type Feed,
  longRunningBlockers,
  type Pipes,
  summarizePipes,
  type Worker,
} from "./pipes.ts";

const REFRESH_MS = 1_000; // limited, because the query counts whole tables

/** The "Queues and workers" page: workers, services, sources, schedules, limits, backlogs, feeds and timers. */
export function PipesPage() {
  const trpc = useTRPC();
  const url = useUrlParams();
  const range = chartRangeOf(url.get("range"), "1h");
  const mayOperate = useHasPermission("operate");
  const [feedToMove, setFeedToMove] = useState<Feed>();
  const [workerToRelease, setWorkerToRelease] = useState<Worker>();
  const query = useLiveQuery(
    trpc.pipes.get.queryOptions({ range }, { placeholderData: (old) => old }),
    { anyInstance: true, anyCorrelation: true, deadLetters: true, workers: true, audit: true },
    // Poll while there are sources, intakes, schedules or limits, because no notification is sent when a source's status
    // changes, a scheduled occurrence is skipped or a limit admits a call.
    {
      intervalMs: REFRESH_MS,
      pollWhile: ({ inputs, schedules, limits }) =>
        inputs.length + schedules.length + limits.length > 0,
    },
  );
  return (
    <>
      <PageTitle
        title="Queues and workers"
        actions={
          <RangeChoice
            value={range}
            onChange={(next) => url.set({ range: next === "1h" ? undefined : next })}
          />
        }
      >
        <span className="text-13 text-ink-2">{query.data && summarizePipes(query.data)}</span>
      </PageTitle>
      <QueryView
        query={query}
        what="queues and workers"
        consequence="Work may be stalled."
        rows={12}
      >
        {(pipes) => (
          <>
            <BlockageNotes pipes={pipes} />
            <div id="workers">
              <WorkersCard pipes={pipes} onRelease={mayOperate ? setWorkerToRelease : undefined} />
            </div>
            <div id="services" className="grid flex-none scroll-mt-24 empty:hidden">
              <ServicesCard />
            </div>
            {pipes.inputs.length > 0 && (
              <div id="sources" className="grid flex-none">
                <InputsCard inputs={pipes.inputs} />
              </div>
            )}
            {pipes.schedules.length > 0 && (
              <div id="schedules" className="grid flex-none">
                <SchedulesCard schedules={pipes.schedules} mayOperate={mayOperate === true} />
              </div>
            )}
            {pipes.limits.length > 0 && (
              <div id="limits" className="grid flex-none scroll-mt-24">
                <LimitsCard limits={pipes.limits} />
              </div>
            )}

            <div className="grid min-h-0 flex-none gap-3.5 drawer:grid-cols-[minmax(0,1fr)_446px]">
              <div id="dispatchers" className="grid">
                <DispatchersCard pipes={pipes} range={range} />
              </div>
              <div id="timers" className="grid">
                <TimersCard pipes={pipes} />
              </div>
            </div>

            <div id="outbox">
              <OutboxCard pipes={pipes} range={range} />
            </div>
            {pipes.feeds.length > 0 && (
              <div id="feeds" className="grid flex-none">
                <FeedsCard
                  pipes={pipes}
                  range={range}
                  onMove={mayOperate ? setFeedToMove : undefined}
                />
              </div>
            )}
            <TrendCards pipes={pipes} range={range} />
            <div id="database">
              <DatabaseCard size={pipes.database} />
            </div>
          </>
        )}
      </QueryView>
      {feedToMove && <MoveFeedDialog feed={feedToMove} onClose={() => setFeedToMove(undefined)} />}
      {workerToRelease && (
        <ReleaseLeasesDialog
          worker={workerToRelease}
          onClose={() => setWorkerToRelease(undefined)}
        />
      )}
    </>
  );
}

/** Warnings about blockages that no running worker can clear, and about outdated workers. */
function BlockageNotes({ pipes }: { readonly pipes: Pipes }) {
  return (
    <>
      {longRunningBlockers(pipes.holders).map((holder) => (
        <Note
          key={`${holder.topic} ${holder.pid}`}
          kind="bad"
          title={`Feeds of topic ${holder.topic} are blocked.`}
        >
          {describeBlockingTransaction(holder)}
        </Note>
      ))}
      {pipes.scheduled.due > 0 && pipes.workers.every(({ stoppedAt }) => stoppedAt !== null) && (
        <Note kind="bad" title="Scheduled events are due but are not being published.">
          No worker is running.
        </Note>
      )}
    </>
  );
}
