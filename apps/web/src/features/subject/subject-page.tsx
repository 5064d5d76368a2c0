"use client";

import type { ReactNode } from "react";
import { DiagnosisBanner } from "@/components/diagnosis-banner.tsx";
import { formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import { useDiagnosis } from "@/trpc/use-diagnosis.ts";
import { ButtonLink } from "@/ui/button.tsx";
import { StateChip } from "@/ui/chip.tsx";
import { Note } from "@/ui/note.tsx";
import { PageTitle } from "@/ui/page-title.tsx";
import { StatusBadge } from "@/ui/status-badge.tsx";
import { OpenLettersCard } from "./components/open-letters-card.tsx";
import { PositionsCard } from "./components/positions-card.tsx";
import { type RenderChart, SubjectChartCard } from "./components/subject-chart-card.tsx";
import { TimelineCard } from "./components/timeline-card.tsx";

interface SubjectPageProps {
  readonly subject: string;
  readonly renderChart: RenderChart;
  readonly renderChain: (correlationId: string) => ReactNode;
}

/**
 * One subject: its root cause, the relevant chart, the causation chain, its state in each machine, and a combined
 * timeline.
 */
export function SubjectPage({ subject, renderChart, renderChain }: SubjectPageProps) {
  const query = useDiagnosis(subject);
  const openLetters = query.data?.letters.length ?? 0;
  const correlationId = query.data?.instances[0]?.correlationId;
  return (
    <>
      <PageTitle
        title={subject}
        mono
        actions={
          correlationId !== undefined && (
            <ButtonLink href={paths.conversation(correlationId)} glyph="conversation">
              Conversation
            </ButtonLink>
          )
        }
      >
        {query.data?.displayStatus && <StatusBadge status={query.data.displayStatus} />}
        {openLetters > 0 && (
          <StateChip state="dead">{formatPlural(openLetters, "open dead letter")}</StateChip>
        )}
      </PageTitle>
      <QueryView
        query={query}
        what="the subject"
        consequence="Its instances keep running."
        rows={10}
      >
        {({ diagnosis, instances, letters }) => (
          <>
            {diagnosis ? (
              <DiagnosisBanner diagnosis={diagnosis} />
            ) : (
              <Note
                kind="info"
                title="This subject has no instance and no open dead letter."
                action={
                  <ButtonLink size="sm" href={paths.search(subject)}>
                    Search
                  </ButtonLink>
                }
              />
            )}
            <SubjectChartCard
              diagnosis={diagnosis}
              instances={instances}
              renderChart={renderChart}
            />
            {correlationId !== undefined && renderChain(correlationId)}
            <div className="grid grid-cols-1 items-start gap-3.5 drawer:grid-cols-[minmax(0,2fr)_minmax(0,3fr)]">
              <div className="grid grid-cols-1 gap-3.5 empty:hidden">
                {instances.length > 0 && <PositionsCard instances={instances} />}
                {letters.length > 0 && <OpenLettersCard letters={letters} />}
              </div>
              <TimelineCard subject={subject} />
            </div>
          </>
        )}
      </QueryView>
    </>
  );
}
