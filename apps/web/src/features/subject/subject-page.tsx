"use client";

import { absenceText, shownCausesOf, unrecordedHint } from "@sagascope/core/internal/words";
import { type ReactNode, useState } from "react";
import { DiagnosisPanel } from "@/components/diagnosis/diagnosis-panel.tsx";
import { OverallStatus } from "@/components/overall-status.tsx";
import { StoryCutNote } from "@/components/story-cut-note.tsx";
import { SubjectTabs } from "@/components/subject-tabs.tsx";
import { paths } from "@/lib/paths.ts";
import { useUrlParams } from "@/lib/use-url-params.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import { subjectKeyOf } from "@/trpc/subject-key.ts";
import { useDiagnosis } from "@/trpc/use-diagnosis.ts";
import { ButtonLink } from "@/ui/button.tsx";
import { Chip } from "@/ui/chip.tsx";
import { Note } from "@/ui/note.tsx";
import { PageTitle } from "@/ui/page-title.tsx";
import { chartedInstance } from "./charted-instance.ts";
import { OpenLettersCard } from "./components/open-letters-card.tsx";
import { SubjectChoices } from "./components/subject-choices.tsx";
import { TimelineCard } from "./components/timeline-card.tsx";

const SECTIONS = ["timeline", "dead-letters"] as const;

interface SubjectPageProps {
  readonly subject: string;
  /** Renders a machine's tab, including the title. */
  readonly renderInstance: (machineId: string) => ReactNode;
}

/** One subject. It opens on the tab of the machine at the root cause, unless the URL names a machine or a section. */
export function SubjectPage({ subject, renderInstance }: SubjectPageProps) {
  const url = useUrlParams();
  const chosen = url.get("machine") || undefined;
  // Stay on the first choice when the root cause moves, because an operator may be acting on that instance.
  const [opened, setOpened] = useState<string>();
  const query = useDiagnosis({ subject, machineId: chosen });
  const { instances = [], diagnosis, overall, choices } = query.data ?? {};
  const key = subjectKeyOf({ subject, machineId: chosen ?? opened });
  const section = SECTIONS.find((one) => one === url.get("section"));
  if (choices && (opened === undefined || section !== undefined))
    return (
      <>
        <PageTitle title={subject} mono />
        <SubjectChoices choices={choices} section={section} />
      </>
    );
  const shown = chartedInstance(instances, shownCausesOf(diagnosis), chosen ?? opened);
  // A choice in the URL is not remembered, so that going back shows the choices again.
  if (opened === undefined && key.machineId === undefined && shown && query.isFetchedAfterMount)
    setOpened(shown.machineId);
  if (shown && section === undefined) return renderInstance(shown.machineId);
  return (
    <>
      <PageTitle title={subject} mono>
        {key.machineId && <Chip mono>{key.machineId}</Chip>}
        <OverallStatus overall={overall} instances={instances} />
      </PageTitle>
      <QueryView
        query={query}
        what="the subject"
        consequence="Its instances may still be running."
        rows={10}
      >
        {({ letters, story, unrecorded }) => (
          <>
            <SubjectTabs {...key} current={section ?? "timeline"} />
            {diagnosis === undefined ? (
              <Note
                kind="info"
                title={absenceText(unrecorded)}
                action={
                  <ButtonLink size="sm" href={paths.search(subject)}>
                    Search
                  </ButtonLink>
                }
              >
                {unrecordedHint(unrecorded)}
              </Note>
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
              <TimelineCard {...key} />
            )}
          </>
        )}
      </QueryView>
    </>
  );
}
