import { useEffect, useRef, useState } from "react";
import { permissionsOf } from "@/components/jobs/job-form.tsx";
import type { Job } from "@/components/jobs/job-format.ts";
import { placeText } from "@/components/jobs/job-words.ts";
import { SharedTopicAdvice } from "@/components/shared-topic-advice.tsx";
import { cx } from "@/lib/cx.ts";
import { formatPlural } from "@/lib/format-number.ts";
import { useMe } from "@/trpc/use-me.ts";
import { Button } from "@/ui/button.tsx";
import { StateGlyph } from "@/ui/chip.tsx";
import { Link } from "@/ui/link.tsx";
import { Time } from "@/ui/time.tsx";
import { jobsOf } from "../list-rows.ts";
import type { Incident, Part } from "../overview.ts";
import { JobLine } from "./job-line.tsx";
import { buttonText, choicesOf, describePart } from "./part-choices.ts";
import { PartCauses, PartMembers, PartOrders } from "./part-members.tsx";
import { PartRepair } from "./part-repair.tsx";

/** An incident about at most this many orders names them. */
const NAMED_MAX = 3;

interface IncidentRowProps {
  readonly incident: Incident;
  /** All unfinished jobs. */
  readonly jobs: readonly Job[];
  /** Whether the incident has ended, and is only shown so that the list stays still. */
  readonly isOver: boolean;
  readonly isOpen: boolean;
  /** Whether a notification's link leads to it. It then takes the focus, which scrolls it into view. */
  readonly isLinked?: boolean;
  readonly onToggle: (isOpen: boolean) => void;
}

/** One cause: what it has stopped, since when, its jobs, and its best action. */
export function IncidentRow({
  incident,
  jobs,
  isOver,
  isOpen,
  isLinked,
  onToggle,
}: IncidentRowProps) {
  const { id, error, firstAt, isUrgent, parents = [] } = incident;
  // A dead letter stays open while its call is retried, so the calls of a running replay would be counted twice.
  const isReplaying = incident.parts.some(
    (part) => part.kind === "letters" && jobsOf(part, jobs).some(({ open }) => open > 0),
  );
  const parts = incident.parts.filter(({ kind }) => !isReplaying || kind !== "retrying");
  const permissions = useMe().data?.permissions ?? [];
  // The part whose repair is shown. It is never replaced by another, because the form may be about to be confirmed.
  const [partId, setPartId] = useState<string>();
  const unfinished = [...new Set(parts.flatMap((part) => jobsOf(part, jobs)))];
  // A job that the row has shown stays after it ends, with its result.
  const [followed, setFollowed] = useState<Job>();
  if (followed === undefined && unfinished[0]) setFollowed(unfinished[0]);
  const shownJobs =
    followed && !unfinished.some((job) => job.id === followed.id)
      ? [followed, ...unfinished]
      : unfinished;
  const isFree = (part: Part): boolean => !isOver && jobsOf(part, jobs).length === 0;
  const mayRepair = (part: Part): boolean =>
    isFree(part) && choicesOf(part).some((one) => permissions.includes(permissionsOf(one)[0]));
  // A button that opens, closes or confirms a form disappears, so the focus moves to what stays.
  const title = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (isLinked) title.current?.focus();
  }, [isLinked]);
  const show = (part: Part | undefined): void => {
    title.current?.focus({ preventScroll: true });
    setPartId(part?.id);
    setFollowed(undefined);
    onToggle(part !== undefined);
  };
  const [first] = parts;
  const path =
    parents.map((above) => [...above, incident.consumer].join(" › ")).join(" or ") ||
    incident.consumer;
  const isOfChildren = parents.flat().length > 0;
  const isSmall = parts.reduce((sum, { count }) => sum + count, 0) <= NAMED_MAX;
  const best = parts.find(mayRepair);
  const [schedule] = parts.flatMap((part) => (part.kind !== "letters" && part.schedule) || []);
  return (
    <li className={cx("border-line not-last:border-b", isOpen && "bg-surface-2/50")}>
      <div className="flex flex-wrap items-center gap-x-4 gap-y-2 px-3.5 py-2.5">
        <div className="flex min-w-0 flex-[1_1_20rem] gap-3">
          {first && (
            <StateGlyph
              state={isOver ? "done" : describePart(first).state}
              size="md"
              decorative
              className="mt-1 flex-none"
            />
          )}
          <div data-row={id} className="min-w-0 flex-1 wrap-anywhere">
            <button
              type="button"
              ref={title}
              aria-expanded={isOpen}
              onClick={() => show(isOpen ? undefined : (best ?? first))}
              className={cx(
                "w-full text-left leading-6 hover:underline",
                isUrgent && "text-14",
                !isOpen && "line-clamp-3",
              )}
            >
              <b className={isUrgent ? "font-strong" : "font-medium"}>{error}</b>{" "}
              <span className="text-ink-2">at {placeText({ ...incident, consumer: path })}</span>
            </button>
            <p
              hidden={isOver}
              className="text-12 leading-6 text-ink-2 *:not-first:before:px-1.5 *:not-first:before:content-['·']"
            >
              {parts.map((part) => (
                <span key={part.id}>
                  <Link href={describePart(part).href} className="link">
                    {describePart(part).text}
                  </Link>
                  {part.fold && ` (${formatPlural(part.fold.causeCount, "cause")})`}
                  {isSmall && !isOpen && !isOver && (
                    // The key reads the orders again as soon as they change.
                    <PartOrders
                      key={`${part.count} ${incident.lastAt?.getTime()}`}
                      part={part}
                      isOfChildren={isOfChildren}
                    />
                  )}
                </span>
              ))}
              {parts.some((part) => part.kind === "letters" && part.sharedTopic) && (
                <span>topic shared with another project</span>
              )}
              {schedule ? (
                <span>schedule {schedule} is failing</span>
              ) : (
                parts.some((part) => part.kind !== "letters" && part.isOutage) && (
                  <span>the step fails for nearly every saga</span>
                )
              )}
              {parts.some(isPausedInDoubt) && <span>may have taken effect</span>}
              {isUrgent && firstAt && (
                <span>
                  since <Time at={firstAt} />
                  {incident.isGrowing && ", still growing"}
                </span>
              )}
              {incident.hasRisen && !isUrgent && <span>more than usual</span>}
            </p>
          </div>
        </div>
        {best && !isOpen && (
          <Button
            wraps
            kind={isUrgent ? "plain" : "ghost"}
            className="max-narrow:ml-7"
            onClick={() => show(best)}
          >
            {buttonText(best)}
          </Button>
        )}
      </div>
      {shownJobs.map((job) => (
        <div key={job.id} className="px-3.5 pb-3 narrow:pl-10.5">
          <JobLine job={job} />
        </div>
      ))}
      {isOpen &&
        !isOver &&
        parts.map((part) => (
          <section
            key={part.id}
            aria-label={describePart(part).text}
            className="border-t border-line bg-surface"
          >
            <div className="flex flex-wrap items-center gap-x-3 gap-y-1 px-5 py-2.5">
              {parts.length > 1 && (
                <h3 className="text-12 font-strong">{describePart(part).text}</h3>
              )}
              <div className="min-w-0 flex-[1_1_16rem]">
                <PartMembers part={part} isOfChildren={isOfChildren} />
              </div>
              {part.id !== partId && mayRepair(part) && (
                <Button wraps onClick={() => show(part)}>
                  {buttonText(part)}
                </Button>
              )}
            </div>
            {part.kind === "letters" && part.sharedTopic && (
              <div className="px-5 pb-3">
                <SharedTopicAdvice finding={part.sharedTopic} />
              </div>
            )}
            <PartCauses part={part} />
            {part.id === partId && isFree(part) && (
              <PartRepair
                part={part}
                onClose={() => show(undefined)}
                onStarted={(job) => {
                  title.current?.focus();
                  setPartId(undefined);
                  setFollowed(job);
                }}
              />
            )}
          </section>
        ))}
    </li>
  );
}

function isPausedInDoubt(part: Part): boolean {
  return part.kind === "letters" && part.isInDoubt && part.work.reason === "paused";
}
