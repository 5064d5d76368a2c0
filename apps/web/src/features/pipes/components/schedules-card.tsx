import { useState } from "react";
import { formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { Button } from "@/ui/button.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { StateChip } from "@/ui/chip.tsx";
import { Link } from "@/ui/link.tsx";
import { StatusBadge } from "@/ui/status-badge.tsx";
import { ScrollingTable, TableHead, Td, Th, Tr } from "@/ui/table.tsx";
import {
  describeScheduleTarget,
  describeSkippedRuns,
  formatScheduleLocalTime,
  nextRunOf,
  type Schedule,
} from "../schedules.ts";
import { type ScheduleChoice, ScheduleDialog } from "./schedule-dialog.tsx";

/** The next and last runs of each recurring schedule. */
export function SchedulesCard(props: {
  readonly schedules: readonly Schedule[];
  readonly mayOperate: boolean;
}) {
  const { schedules, mayOperate } = props;
  const [choice, setChoice] = useState<ScheduleChoice>();
  const hasProjects = new Set(schedules.map(({ project }) => project)).size > 1;
  return (
    <Card label="Schedules" className="flex flex-col overflow-hidden">
      <CardHeader title="Schedules" sub="times are in each schedule’s time zone" />
      <ScrollingTable caption="Schedules">
        <TableHead>
          <Th>Name</Th>
          <Th>Cron</Th>
          <Th>Next run</Th>
          <Th>Last runs</Th>
          {mayOperate && <Th end>Actions</Th>}
        </TableHead>
        <tbody>
          {schedules.map((schedule) => (
            <Tr key={`${schedule.project}/${schedule.name}`}>
              <Td className="max-w-56 py-1.5 align-top" title={schedule.name}>
                <div className="mono truncate font-strong">
                  {hasProjects && `${schedule.project}/`}
                  {schedule.name}
                </div>
                <div className="truncate text-ink-3">{describeScheduleTarget(schedule)}</div>
              </Td>
              <Td className="py-1.5 align-top">
                <div className="mono">{schedule.cron}</div>
                <div className="text-ink-3">{schedule.timeZone}</div>
              </Td>
              <NextRun schedule={schedule} />
              <Td className="w-full min-w-40 py-1.5 align-top">
                <LastRuns runs={schedule.runs} />
              </Td>
              {mayOperate && <Actions schedule={schedule} onChoose={setChoice} />}
            </Tr>
          ))}
        </tbody>
      </ScrollingTable>
      {choice && <ScheduleDialog {...choice} onClose={() => setChoice(undefined)} />}
    </Card>
  );
}

function NextRun({ schedule }: { readonly schedule: Schedule }) {
  const { text, detail, isWarning } = nextRunOf(schedule);
  return (
    <Td className="py-1.5 align-top">
      <div className={isWarning ? "text-amber" : undefined}>{text}</div>
      <div className="whitespace-normal text-ink-3">{detail}</div>
    </Td>
  );
}

function LastRuns({ runs }: Pick<Schedule, "runs">) {
  const [last, ...earlier] = runs;
  if (last === undefined) return <span className="text-ink-3">none</span>;
  return (
    <>
      <Run run={last} />
      {earlier.length > 0 && (
        <details>
          <summary className="cursor-pointer py-1 text-ink-3">{earlier.length} earlier</summary>
          {earlier.map((run) => (
            <Run key={`${run.kind} ${run.scheduledFor}`} run={run} />
          ))}
        </details>
      )}
    </>
  );
}

function Run({ run }: { readonly run: Schedule["runs"][number] }) {
  if (run.kind === "skipped")
    return <div className="whitespace-normal py-0.5 text-amber">{describeSkippedRuns(run)}</div>;
  const { kind, machine, subject, scheduledFor } = run;
  const href = machine === undefined ? paths.subject(subject) : paths.instance(machine, subject);
  return (
    <div className="flex flex-wrap items-center gap-x-2 py-0.5">
      <Link href={href} className="underline">
        {formatScheduleLocalTime(scheduledFor)}
      </Link>
      <RunStatus run={run} />
      {kind === "manual" && <span className="text-ink-3">manual</span>}
    </div>
  );
}

function RunStatus({
  run: { shownStatus, endedIn, openLetters },
}: {
  readonly run: Schedule["runs"][number];
}) {
  if (shownStatus === null && openLetters === 0)
    return <span className="text-ink-2">published</span>;
  return (
    <>
      {shownStatus && <StatusBadge of={{ shownStatus, endedIn }} />}
      {openLetters > 0 && (
        <StateChip state="dead">{formatPlural(openLetters, "dead letter")}</StateChip>
      )}
    </>
  );
}

function Actions(props: {
  readonly schedule: Schedule;
  readonly onChoose: (choice: ScheduleChoice) => void;
}) {
  const { schedule, onChoose } = props;
  const toggle = schedule.isPaused ? "Resume" : "Pause";
  return (
    <Td end className="py-1.5 align-top">
      <div className="flex justify-end gap-1.5 max-drawer:flex-col">
        <Button
          size="sm"
          aria-label={`${toggle} ${schedule.name}`}
          onClick={() => onChoose({ schedule, action: schedule.isPaused ? "resume" : "pause" })}
        >
          {toggle}…
        </Button>
        <Button
          size="sm"
          aria-label={`Run now: ${schedule.name}`}
          onClick={() => onChoose({ schedule, action: "run" })}
        >
          Run now…
        </Button>
      </div>
    </Td>
  );
}
