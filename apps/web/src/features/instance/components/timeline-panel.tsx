import { guardWords } from "@sagascope/core/internal/sagas";
import { NoteLine } from "@/components/operator-notes.tsx";
import { eventWords } from "@/lib/event-words.ts";
import type { Steps } from "@/trpc/story/use-steps.ts";
import { Button } from "@/ui/button.tsx";
import { Glyph } from "@/ui/glyph.tsx";
import { Countdown } from "@/ui/time.tsx";
import { buildNext, buildTimeline, type NextEntry, type TimelineEntry } from "../build-timeline.ts";
import type { Moment } from "../instance.ts";
import { useOlderCalls } from "../use-older-calls.ts";
import { CallEntry } from "./call-entry.tsx";
import { InstanceNoteForm } from "./instance-notes.tsx";
import { RisksList } from "./risks-list.tsx";
import { StepEntry } from "./step-entry.tsx";

/** Past steps, call attempts and notes, oldest first, followed by the possible next transitions. */
export function TimelinePanel(props: {
  readonly moment: Moment;
  readonly story: Steps;
  readonly onSelect: (revision: number | undefined) => void;
}) {
  const { moment, story, onSelect } = props;
  const { instance } = moment;
  const older = useOlderCalls(instance);
  const entries = buildTimeline(
    { ...moment, instance: { ...instance, calls: [...older.calls, ...instance.calls] } },
    instance.readAt,
    story.more,
  );
  const next = buildNext(moment);
  return (
    <div className="py-2">
      {(story.more || older.more) && (
        <div className="flex flex-wrap items-center gap-2 px-3.5 pb-2 text-12 text-ink-3">
          {story.more && (
            <Button size="sm" disabled={story.isReading} onClick={story.readOlder}>
              {story.isReading ? "Loading older revisions…" : "Load older revisions"}
            </Button>
          )}
          {older.more && (
            <Button size="sm" disabled={older.isReading} onClick={older.read}>
              Load older calls
            </Button>
          )}
          <span role="status">
            {story.error || older.error
              ? "Older ones could not be loaded."
              : "Older entries are available."}
          </span>
        </div>
      )}
      <ol>
        {entries.map((entry) => (
          <li key={keyOf(entry)}>
            {entry.kind === "step" ? (
              <StepEntry
                graph={moment.graph}
                entry={entry}
                correlationId={moment.instance.correlationId}
                isSelected={entry.step.revision === moment.step?.revision}
                onSelect={() => onSelect(entry.step.revision)}
              />
            ) : entry.kind === "call" ? (
              <CallEntry entry={entry} />
            ) : (
              <div className="px-3.5 py-0.5">
                <NoteLine note={entry.note} />
              </div>
            )}
          </li>
        ))}
      </ol>
      <div className="px-3.5 pb-1.5 empty:hidden">
        <InstanceNoteForm instance={instance} />
      </div>
      {next.length > 0 && <Next entries={next} />}
      <RisksList moment={moment} />
    </div>
  );
}

function Next({ entries }: { readonly entries: readonly NextEntry[] }) {
  return (
    <>
      <div className="flex items-center gap-2.5 px-3.5 py-1.5 text-12 font-strong">
        <span>now</span>
        <span className="h-px flex-1 bg-line" aria-hidden="true" />
      </div>
      <ol>
        {entries.map(({ id, event, to, guard, dueAt }) => (
          <li key={id} className="flex gap-3 px-3.5 py-1">
            <Glyph name="st-possible" className="mt-0.5 text-blue" label="Possible next" />
            <div className="min-w-0 flex-1">
              <div className="truncate">
                <b className="font-strong">{eventWords(event)}</b>{" "}
                <span className="text-ink-2">→ {to.join(" and ") || "stays"}</span>
              </div>
              {(guard || dueAt) && (
                <div className="truncate text-12 text-ink-3">
                  {guard && <>if {guardWords(guard)} </>}
                  {dueAt && (
                    <>
                      in <Countdown dueAt={dueAt} />
                    </>
                  )}
                </div>
              )}
            </div>
          </li>
        ))}
      </ol>
    </>
  );
}

function keyOf(entry: TimelineEntry): string {
  if (entry.kind === "note") return `note ${entry.note.id}`;
  return entry.kind === "step"
    ? `step ${entry.step.revision}`
    : `call ${entry.call.id} ${entry.attempt} ${entry.state}`;
}
