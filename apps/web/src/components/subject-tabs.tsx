import {
  SHOWN_STATUS_TEXTS,
  type StatusFacts,
  shownStatusOf,
} from "@sagascope/core/internal/status";
import type { ReactNode } from "react";
import { cx } from "@/lib/cx.ts";
import { formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { useDiagnosis } from "@/trpc/use-diagnosis.ts";
import { useMe } from "@/trpc/use-me.ts";
import { Chip } from "@/ui/chip.tsx";
import { Glyph } from "@/ui/glyph.tsx";
import { Link } from "@/ui/link.tsx";
import { Menu, MenuItem } from "@/ui/menu.tsx";
import { TONE_TEXT } from "@/ui/state-table.ts";
import { STATUS_STYLES } from "@/ui/status-badge.tsx";
import { startedSubjectsOf } from "./story-subjects.ts";

const SUBJECT_TABS_MAX = 3;

interface SubjectTabsProps {
  readonly subject: string;
  readonly current: { readonly machineId: string } | "conversation" | "timeline" | "dead-letters";
  /** The conversation to link to until the story is loaded. */
  readonly correlationId?: string;
  /** Controls at the end of the row. */
  readonly children?: ReactNode;
}

/** The tabs under a subject's title: its machines, the other subjects of its story, and the story's conversation, timeline and dead letters. */
export function SubjectTabs({ subject, current, children, ...props }: SubjectTabsProps) {
  const isLimited = useMe().data?.machines !== undefined; // such a role cannot read the map
  const { instances = [], story } = useDiagnosis(subject).data ?? {};
  const letterCount = story?.letters.length ?? 0;
  const correlationId = story?.correlationId ?? props.correlationId;
  const started = story ? startedSubjectsOf(story, subject) : [];
  const folded = started.slice(SUBJECT_TABS_MAX);
  // The page of a child saga has a link to its parent already.
  const origin = story?.subject === subject ? !story.isChild && story.startedBy : story?.subject;
  return (
    <div className="-mt-2 flex flex-none flex-wrap items-center justify-between gap-x-3 gap-y-2 border-line narrow:border-b">
      <nav
        aria-label="Subject"
        className="-mb-px flex min-w-0 flex-wrap border-line max-narrow:w-full max-narrow:border-b"
      >
        {origin && (
          <Tab href={paths.subject(origin)} isCurrent={false}>
            <span className="flex-none font-normal">Started by</span>{" "}
            <span className="mono max-w-48 truncate">{origin}</span>
          </Tab>
        )}
        {instances.map(({ machineId, ...instance }) => (
          <StatusTab
            key={machineId}
            href={paths.instance(machineId, subject)}
            status={instance}
            isCurrent={typeof current === "object" && current.machineId === machineId}
          >
            <span className="truncate">{machineId}</span>
          </StatusTab>
        ))}
        {started.slice(0, SUBJECT_TABS_MAX).map((one) => (
          <StatusTab
            key={one.subject}
            href={paths.subject(one.subject)}
            status={one.status}
            isCurrent={false}
          >
            <span className="mono max-w-48 truncate">{one.subject}</span>
          </StatusTab>
        ))}
        {folded.length > 0 && (
          <Menu
            button={`${story?.isCut ? "At least " : ""}${formatPlural(folded.length, "more subject")}`}
            buttonClassName={tabClass(false)}
            isList
          >
            {folded.map((one) => (
              <MenuItem key={one.subject} href={paths.subject(one.subject)}>
                <span className="mono">{one.subject}</span>{" "}
                <span className="text-ink-2">
                  {SHOWN_STATUS_TEXTS[shownStatusOf(one.status)].label}
                </span>
              </MenuItem>
            ))}
          </Menu>
        )}
        {correlationId !== undefined && (
          <Tab
            href={paths.conversation(correlationId, { subject })}
            isCurrent={current === "conversation"}
          >
            Conversation
          </Tab>
        )}
        {!isLimited && (
          <Tab
            href={paths.choreography({
              subject,
              machine: typeof current === "object" ? current.machineId : undefined,
            })}
            isCurrent={false}
          >
            Map
          </Tab>
        )}
        <Tab
          href={paths.subject(subject, { section: "timeline" })}
          isCurrent={current === "timeline"}
        >
          Timeline
        </Tab>
        <Tab
          href={paths.subject(subject, { section: "dead-letters" })}
          isCurrent={current === "dead-letters"}
        >
          Dead letters {letterCount > 0 && <Chip tone="red">{letterCount}</Chip>}
        </Tab>
      </nav>
      {children}
    </div>
  );
}

interface TabProps {
  readonly href: string;
  readonly title?: string;
  readonly isCurrent: boolean;
  readonly children: ReactNode;
}

function StatusTab({ status, children, ...tab }: TabProps & { readonly status: StatusFacts }) {
  const shown = shownStatusOf(status);
  const { glyph, tone } = STATUS_STYLES[shown];
  const { label } = SHOWN_STATUS_TEXTS[shown];
  return (
    <Tab {...tab} title={label}>
      {children}{" "}
      <Glyph name={glyph} label={label} size="sm" className={cx("order-first", TONE_TEXT[tone])} />
    </Tab>
  );
}

function Tab({ isCurrent, ...link }: TabProps) {
  return (
    <Link {...link} aria-current={isCurrent ? "page" : undefined} className={tabClass(isCurrent)} />
  );
}

function tabClass(isCurrent: boolean): string {
  return cx(
    "flex h-9 min-w-0 items-center gap-1.5 border-b-2 px-2.5 font-medium -outline-offset-2 max-narrow:px-1.5 max-narrow:text-12",
    isCurrent ? "border-ink text-ink" : "border-transparent text-ink-2 hover:text-ink",
  );
}
