import type { ReactNode } from "react";
import { formatDuration } from "@/lib/format-duration.ts";
import { formatCount, formatPlural } from "@/lib/format-number.ts";
import { countInputs, isUnread } from "@/lib/input-words.ts";
import { paths } from "@/lib/paths.ts";
import { ButtonLink } from "@/ui/button.tsx";
import { Card, CardHeader, Label } from "@/ui/card.tsx";
import { StateGlyph } from "@/ui/chip.tsx";
import { Link } from "@/ui/link.tsx";
import type { Overview } from "../overview.ts";

/** The current backlog, live workers, due timers and in-flight calls. */
export function PipesCard(props: {
  readonly overview: Overview;
  /** Whether to omit timers and service calls, which only machines have. */
  readonly hasOnlySources?: boolean;
}) {
  const { overview, hasOnlySources } = props;
  const { queue, workersAlive } = overview;
  return (
    <Card label="Queues and workers" className="flex flex-col">
      <CardHeader title="Queues and workers" sub="now">
        <ButtonLink href={paths.pipes()} kind="ghost" size="sm" after="arrow">
          Open
        </ButtonLink>
      </CardHeader>
      <div className="grid flex-none grid-cols-2">
        <Fact
          href={`${paths.pipes()}#outbox`}
          label="Oldest pending envelope"
          value={queue.oldestMs === null ? "none" : formatDuration(queue.oldestMs)}
          detail={describeBacklog(overview)}
        />
        <Fact
          href={`${paths.pipes()}#workers`}
          label="Workers"
          value={
            <>
              {formatCount(workersAlive)} alive{" "}
              <StateGlyph state={workersAlive > 0 ? "done" : "failed"} size="md" />
            </>
          }
          tone={workersAlive === 0 ? "text-red" : undefined}
          detail={workersAlive === 0 ? "events and commands wait" : "last heartbeat within 15 s"}
        />
        {!hasOnlySources && (
          <>
            <Fact
              href={`${paths.pipes()}#timers`}
              label="Timers due in 5 min"
              value={formatCount(queue.timersDueSoon)}
              detail="by the database's clock"
            />
            <Fact
              href={`${paths.pipes()}#${queue.callsAwaitingLimit > 0 ? "limits" : "dispatchers"}`}
              label="Service calls in flight"
              value={formatCount(queue.callsInFlight)}
              detail={describeWaiting(queue)}
            />
          </>
        )}
      </div>
    </Card>
  );
}

/**
 * Describes the backlog. Reports "no backlog" only if every source and intake is also known to have no unread messages
 * at its broker.
 */
function describeBacklog({ queue, inputs }: Overview): string {
  if (queue.waiting > 0) return `${formatPlural(queue.waiting, "delivery", "deliveries")} pending`;
  const unread = inputs.filter(isUnread);
  if (unread.length > 0) return `${countInputs(unread)} not being read`;
  const waiting = inputs.reduce((sum, { backlog }) => sum + (backlog ?? 0), 0);
  if (waiting > 0) return `${formatPlural(waiting, "message")} to import`;
  return inputs.every(({ backlog }) => backlog === 0) ? "no backlog" : "no pending deliveries";
}

function describeWaiting({ callsAwaitingLimit, retrying }: Overview["queue"]): string {
  const parts = [
    callsAwaitingLimit > 0 && `${formatCount(callsAwaitingLimit)} waiting for a limit`,
    retrying > 0 && `${formatPlural(retrying, "delivery", "deliveries")} awaiting retry`,
  ];
  return parts.filter(Boolean).join(", ") || "no deliveries awaiting retry";
}

function Fact(props: {
  readonly href: string;
  readonly label: string;
  readonly value: ReactNode;
  readonly detail: string;
  readonly tone?: string;
}) {
  return (
    <Link
      href={props.href}
      className="block min-w-0 border-line px-3.5 py-3 odd:border-r nth-[n+3]:border-t hover:bg-surface-2"
    >
      <Label>{props.label}</Label>
      <div className={`flex items-center gap-1.5 text-16 font-semibold ${props.tone ?? ""}`}>
        {props.value}
      </div>
      <div className="text-12 text-ink-3">{props.detail}</div>
    </Link>
  );
}
