"use client";

import { mostUrgentRemains, mostUrgentShownAs } from "@sagascope/core/internal/status";
import { type ReactNode, useState } from "react";
import { DiagnosisPanel } from "@/components/diagnosis/diagnosis-panel.tsx";
import { StatusCaveat } from "@/components/saga/status-caveat.tsx";
import { StoryCutNote } from "@/components/story-cut-note.tsx";
import { SubjectTabs } from "@/components/subject-tabs.tsx";
import { paths } from "@/lib/paths.ts";
import { useUrlParams } from "@/lib/use-url-params.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import { useDiagnosis } from "@/trpc/use-diagnosis.ts";
import { ButtonLink } from "@/ui/button.tsx";
import { Note } from "@/ui/note.tsx";
import { PageTitle } from "@/ui/page-title.tsx";
import { StatusBadge } from "@/ui/status-badge.tsx";
import { chartedInstance } from "./charted-instance.ts";
import { OpenLettersCard } from "./components/open-letters-card.tsx";
import { TimelineCard } from "./components/timeline-card.tsx";

const SECTIONS = ["timeline", "dead-letters"] as const;

interface SubjectPageProps {
  readonly subject: string;
  /** Renders a machine's tab, including the title. */
  readonly renderInstance: (machineId: string) => ReactNode;
}

/** One subject. It opens on the tab of the machine at the root cause, unless the URL names a machine or a section. */
export function SubjectPage({ subject, renderInstance }: SubjectPageProps) {
  const query = useDiagnosis(subject);
  const url = useUrlParams();
  const { instances = [], diagnosis, displayStatus } = query.data ?? {};
  // Stay on the first choice when the root cause moves, because an operator may be acting on that instance.
  const [opened, setOpened] = useState<string>();
  const shown = chartedInstance(instances, diagnosis?.causes ?? [], url.get("machine") ?? opened);
  if (opened === undefined && shown && query.isFetchedAfterMount) setOpened(shown.machineId);
  const section = SECTIONS.find((one) => one === url.get("section"));
  if (shown && section === undefined) return renderInstance(shown.machineId);
  return (
    <>
      <PageTitle title={subject} mono>
        {displayStatus && (
          <StatusBadge
            status={displayStatus}
            retries={instances.flatMap(({ retries = [] }) => retries)}
            remains={mostUrgentRemains(instances)}
            shownAs={mostUrgentShownAs(instances)}
          />
        )}
        <StatusCaveat instance={instances.find((one) => one.displayStatus === displayStatus)} />
      </PageTitle>
      <QueryView
        query={query}
        what="the subject"
        consequence="Its instances may still be running."
        rows={10}
      >
        {({ letters, story }) => (
          <>
            <SubjectTabs subject={subject} current={section ?? "timeline"} />
            {diagnosis === undefined ? (
              <Note
                kind="info"
                title="This subject has no instance and no open dead letter."
                action={
                  <ButtonLink size="sm" href={paths.search(subject)}>
                    Search
                  </ButtonLink>
                }
              />
            ) : (
              !shown && <DiagnosisPanel diagnosis={diagnosis} />
            )}
            {story?.isCut && <StoryCutNote subject={story.subject} />}
            {section === "dead-letters" ? (
              <OpenLettersCard
                subject={subject}
                letters={story?.letters ?? letters}
                diagnosis={diagnosis}
              />
            ) : (
              <TimelineCard subject={subject} />
            )}
          </>
        )}
      </QueryView>
    </>
  );
}
