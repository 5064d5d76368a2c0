import { compensationStateLabel, roundStateLabel } from "@sagascope/core/internal/sagas";
import { cx } from "@/lib/cx.ts";
import { CANCEL_EVENT, eventWords, TERMINATE_EVENT, UNDO_EVENT } from "@/lib/event-words.ts";
import { formatDuration } from "@/lib/format-duration.ts";
import { formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { relativePath } from "@/lib/relative-path.ts";
import { sentence } from "@/lib/sentence.ts";
import { truncatedListText } from "@/lib/truncated-list-text.ts";
import { DiffView } from "@/ui/diff-view.tsx";
import { Glyph } from "@/ui/glyph.tsx";
import { Link } from "@/ui/link.tsx";
import { Time } from "@/ui/time.tsx";
import type { TimelineEntry } from "../build-timeline.ts";
import type { Moment, Step } from "../instance.ts";
import { nameOfState } from "../step-tone.ts";

type StepOf = Extract<TimelineEntry, { kind: "step" }>;

/** One step's event and transition. The selected step also shows its context changes and published envelopes. */
export function StepEntry(props: {
  readonly entry: StepOf;
  readonly graph: Moment["graph"];
  readonly correlationId: string;
  readonly isSelected: boolean;
  readonly onSelect: () => void;
}) {
  const { entry, correlationId, isSelected, onSelect } = props;
  const { step, failed, afterMs } = entry;
  return (
    <div
      className={cx(
        "border-l-2 py-1 pr-3.5 pl-3",
        isSelected ? "border-ink bg-surface-2" : "border-transparent",
      )}
    >
      <button
        type="button"
        onClick={onSelect}
        className="flex w-full gap-3 text-left"
        aria-expanded={isSelected}
      >
        <Glyph
          name={failed ? "st-failed" : "st-visited"}
          className={cx("mt-0.5", failed ? "text-red" : "text-ink-2")}
          label={failed ? "Failed" : "Visited"}
        />
        <span className="min-w-0 flex-1">
          <span className="flex gap-2">
            <span className="min-w-0 flex-1 truncate">
              <b className="font-strong">{eventWords(step.event)}</b>{" "}
              <span className="text-ink-2">{describeTransition(step, props.graph)}</span>
            </span>
            <Time at={step.at} show="ms" className="flex-none text-12 text-ink-2" />
          </span>
          <span className="block truncate text-12 text-ink-3">{summarizeStep(step, afterMs)}</span>
        </span>
      </button>
      {isSelected && <StepDetail step={step} correlationId={correlationId} />}
    </div>
  );
}

function StepDetail({
  step,
  correlationId,
}: {
  readonly step: Step;
  readonly correlationId: string;
}) {
  return (
    <div className="flex flex-col gap-2 pt-2 pb-1.5 pl-7">
      {step.changes.length > 0 && <DiffView changes={step.changes} unchanged={step.unchanged} />}
      {step.published.map(({ id, type }) => (
        <div key={id} className="truncate text-12">
          <Link
            href={paths.conversation(correlationId, { event: id })}
            className="mono underline decoration-line-control underline-offset-2 hover:decoration-ink"
          >
            {type}
          </Link>{" "}
          <span className="text-ink-3">published in the same commit</span>
        </div>
      ))}
      {step.morePublished > 0 && (
        <p className="text-12 text-ink-3">{`${sentence(describePublished(step))} published in the same commit.`}</p>
      )}
    </div>
  );
}

function describePublished({ published: { length }, morePublished }: Step): string {
  const count = length + morePublished;
  if (length === 0) return `${formatPlural(count, "envelope")}, not listed,`;
  return truncatedListText({ which: "newest", shown: length, of: count, what: "envelopes" });
}

/** Formats a step as `source → active states`, or notes that it took no transition. */
function describeTransition(step: Step, graph: Moment["graph"]): string {
  if (step.event === TERMINATE_EVENT)
    return `in ${step.states.join(" and ")}, without compensation`;
  // A saga handles cancellation at its root, whose path is empty, so skip that transition.
  const isRequest = step.event === CANCEL_EVENT || step.event === UNDO_EVENT;
  const first = step.transitions.find(({ from }) => from !== "" || !isRequest);
  // In this case only a child machine took a transition. The child's state paths are prefixed with its name and are not
  // among the instance's own states.
  if (step.entered.length === 0 && first?.to.length)
    return `${first.from} → ${first.to.join(" and ")}`;
  const from = first?.from ?? "";
  const to = step.states
    .map(
      (path) =>
        compensationStateLabel(path, graph) ??
        roundStateLabel(path, graph) ??
        relativePath(path, from),
    )
    .join(" and ");
  if (step.withoutEffect === "deferred") return `deferred in ${to}`;
  if (step.withoutEffect === "kept") return `came early, and was kept in ${to}`;
  if (step.withoutEffect === "expired") return `became a dead letter in ${to}`;
  if (step.withoutEffect === "ignored") return `had no effect in ${to}`;
  if (first === undefined && step.revision > 1) return `stays in ${to}`;
  return from ? `${nameOfState(from, graph)} → ${to}` : `→ ${to}`;
}

function summarizeStep(step: Step, afterMs: number | undefined): string {
  const changed = step.changes.length + step.moreChanges;
  const published = step.published.length + step.morePublished;
  return [
    `revision ${step.revision}${step.causeType ? `, from ${step.causeType}` : ""}`,
    step.actor && `by ${step.actor}`,
    step.phase === "cancelled" && step.event !== TERMINATE_EVENT && "ended as cancelled",
    afterMs !== undefined && `${formatDuration(afterMs)} later`,
    changed > 0 && `${formatPlural(changed, "field")} changed`,
    published > 0 && `${formatPlural(published, "envelope")} published`,
  ]
    .filter(Boolean)
    .join("; ");
}
