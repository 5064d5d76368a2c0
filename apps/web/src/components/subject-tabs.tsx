import { SHOWN_STATUS_TEXTS, shownStatusOf } from "@sagascope/core/internal/status";
import type { ReactNode } from "react";
import { cx } from "@/lib/cx.ts";
import { paths } from "@/lib/paths.ts";
import { useDiagnosis } from "@/trpc/use-diagnosis.ts";
import { useMe } from "@/trpc/use-me.ts";
import { Chip } from "@/ui/chip.tsx";
import { Glyph } from "@/ui/glyph.tsx";
import { Link } from "@/ui/link.tsx";
import { TONE_TEXT } from "@/ui/state-table.ts";
import { STATUS_STYLES } from "@/ui/status-badge.tsx";
import { causesInChildren } from "./diagnosis/child-letters.ts";

interface SubjectTabsProps {
  readonly subject: string;
  readonly current: { readonly machineId: string } | "conversation" | "timeline" | "dead-letters";
  /** Defaults to the conversation of the subject's first instance. */
  readonly correlationId?: string;
  /** Controls at the end of the row. */
  readonly children?: ReactNode;
}

/** The tabs under a subject's title: each of its machines, its conversation, timeline and dead letters. */
export function SubjectTabs({ subject, current, children, ...props }: SubjectTabsProps) {
  const { instances = [], letters = [], diagnosis } = useDiagnosis(subject).data ?? {};
  const letterCount = letters.length + causesInChildren({ diagnosis, letters }).length;
  const correlationId = props.correlationId ?? instances[0]?.correlationId;
  const isLimited = useMe().data?.machines !== undefined; // such a role cannot read the map
  return (
    <div className="-mt-2 flex flex-none flex-wrap items-center justify-between gap-x-3 gap-y-2 border-line narrow:border-b">
      <nav
        aria-label="Subject"
        className="-mb-px flex min-w-0 flex-wrap border-line max-narrow:w-full max-narrow:border-b"
      >
        {instances.map(({ machineId, ...instance }) => {
          const status = shownStatusOf(instance);
          const { glyph, tone } = STATUS_STYLES[status];
          const { label } = SHOWN_STATUS_TEXTS[status];
          return (
            <Tab
              key={machineId}
              href={paths.instance(machineId, subject)}
              title={label}
              isCurrent={typeof current === "object" && current.machineId === machineId}
            >
              <span className="truncate">{machineId}</span>{" "}
              <Glyph
                name={glyph}
                label={label}
                size="sm"
                className={cx("order-first", TONE_TEXT[tone])}
              />
            </Tab>
          );
        })}
        {correlationId !== undefined && (
          <Tab href={paths.conversation(correlationId)} isCurrent={current === "conversation"}>
            Conversation
          </Tab>
        )}
        {!isLimited && (
          <Tab href={paths.choreography({ subject })} isCurrent={false}>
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

function Tab({
  isCurrent,
  ...link
}: {
  readonly href: string;
  readonly title?: string;
  readonly isCurrent: boolean;
  readonly children: ReactNode;
}) {
  return (
    <Link
      {...link}
      aria-current={isCurrent ? "page" : undefined}
      className={cx(
        "flex h-9 min-w-0 items-center gap-1.5 border-b-2 px-2.5 font-medium -outline-offset-2 max-narrow:px-1.5 max-narrow:text-12",
        isCurrent ? "border-ink text-ink" : "border-transparent text-ink-2 hover:text-ink",
      )}
    />
  );
}
