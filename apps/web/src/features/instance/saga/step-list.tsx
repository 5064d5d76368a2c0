import {
  hasUsedRounds,
  type ModelStep,
  nextRoundText,
  roundEndText,
  roundText,
  timerStartsRound,
} from "@sagascope/core/internal/sagas";
import { useState } from "react";
import { PendingTimes } from "@/components/saga/pending-times.tsx";
import { isProminent } from "@/components/saga/step-marks.ts";
import { kindStyle, statusStyle } from "@/components/saga/step-styles.ts";
import { useSagaRun } from "@/components/saga/use-saga-run.ts";
import { cx } from "@/lib/cx.ts";
import { formatDuration } from "@/lib/format-duration.ts";
import { formatCount, formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { sentence } from "@/lib/sentence.ts";
import { PIVOT_LABEL } from "@/lib/step-options.ts";
import type { Activity, ChildRun, SagaRun, StepRun } from "@/server/reads/sagas/saga-run.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import { Glyph } from "@/ui/glyph.tsx";
import { Link } from "@/ui/link.tsx";
import { TONE_TEXT, type Tone } from "@/ui/state-table.ts";
import { StatusBadge } from "@/ui/status-badge.tsx";
import { Countdown, Time } from "@/ui/time.tsx";
import { RelatedLink } from "../components/related-link.tsx";
import type { InstanceKey } from "../use-instance.ts";
import { EffectChip } from "./effect-chip.tsx";
import { StepDetails } from "./step-details.tsx";
import { type TimeAxis, TimeBar, TimeLegend } from "./time-bar.tsx";

const COLUMNS =
  "grid grid-cols-2 items-center gap-x-3 px-3.5 max-narrow:px-2.5 drawer:grid-cols-[minmax(0,10fr)_160px_minmax(0,4fr)_minmax(0,10fr)]";

/** `--indent` shifts a child's names and notes, while its other columns stay under the parent's. */
const NOTE =
  "-mt-0.5 flex flex-wrap gap-x-3 pr-3.5 pb-1.5 pl-[calc(var(--indent)+32px)] text-12 max-narrow:pl-[calc(var(--indent)+28px)]";

const INDENT_PX = 18;
/** How many children of a `forEach` are listed at first. */
const CHILDREN_SHOWN = 3;

const TINTS: Partial<Record<Tone, string>> = {
  red: "bg-red-tint/50",
  amber: "bg-amber-tint/50",
  blue: "bg-blue-tint/50",
  teal: "bg-teal-tint/50",
  violet: "bg-violet-tint/50",
};

interface StepListProps {
  readonly instance: InstanceKey;
  readonly run: SagaRun;
  readonly open: string | undefined;
  readonly onToggle: (step: string) => void;
  /** The paused steps whose refusal the diagnosis shows, in place of their errors. */
  readonly refusedSteps: readonly (string | undefined)[];
  /** The errors that the diagnosis shows, which no row repeats. */
  readonly statedErrors: readonly string[];
}

interface RowsProps extends StepListProps {
  readonly axis: TimeAxis;
  /** 0 for the page's own saga. */
  readonly depth: number;
}

/** The steps with their statuses and effects, and a waterfall of their times. */
export function StepList(props: StepListProps) {
  const { steps, durationMs } = props.run;
  return (
    <>
      <div className={cx(COLUMNS, "bg-surface-2 py-1.5 text-11 font-strong text-ink-3")}>
        <span className="pl-4.5 max-drawer:hidden">Step</span>
        <span className="max-drawer:hidden">Status</span>
        <span className="max-drawer:hidden">Effect</span>
        <span className="flex flex-wrap gap-x-2.5 max-drawer:col-span-2">
          <TimeLegend steps={steps} />
          <span className="ml-auto text-ink-2">Total {formatDuration(durationMs)}</span>
        </span>
      </div>
      <StepRows {...props} axis={{ offsetMs: 0, lengthMs: durationMs }} depth={0} />
    </>
  );
}

function StepRows(props: RowsProps) {
  const { run, instance, depth } = props;
  return (
    <ol
      aria-label={depth === 0 ? "Step list" : `Steps of ${instance.machineId}`}
      style={{ "--indent": `${depth * INDENT_PX}px` } as React.CSSProperties}
    >
      {run.steps.map((step) => (
        <StepRow key={step.name} {...props} step={step} />
      ))}
    </ol>
  );
}

function StepRow(props: RowsProps & { readonly step: StepRun }) {
  const { instance, run, step, open, onToggle, axis } = props;
  const { name, effects, durationMs, compensation } = step;
  const declared = run.declared.find((one) => one.name === name);
  const { label, tone, glyph } = statusStyle(step);
  const { attempts } = compensation ?? step;
  const isOpen = open === name;
  // A child's rows show its errors, which the parent only quotes.
  const isQuoting = step.children?.some((child) => child.instance && child.hasProblem);
  const isStated = (error: string): boolean =>
    isQuoting === true ||
    props.refusedSteps.includes(name) ||
    props.statedErrors.some((one) => error.startsWith(one));
  const isBare = effects.length === 0 && step.spans.length === 0;
  return (
    <li className="border-t border-line">
      <div className={cx(isProminent(step) && TINTS[tone])}>
        <button
          type="button"
          data-row={name}
          aria-expanded={isOpen}
          onClick={() => onToggle(name)}
          className={cx(
            COLUMNS,
            "w-full scroll-my-40 py-1.5 text-left -outline-offset-2 hover:bg-surface-3/40",
          )}
        >
          <span className="flex min-w-0 items-center gap-1.5 pl-(--indent) max-narrow:col-span-2">
            <Glyph name={isOpen ? "down" : "right"} size="xs" className="text-ink-3" />
            <span className="flex min-w-0 flex-wrap items-baseline gap-x-1.5">
              <span className={cx("font-strong wrap-anywhere", tone === "faint" && "text-ink-3")}>
                {name}
              </span>{" "}
              <span className="text-11 text-ink-3">{hintOf(declared, step)}</span>
            </span>
          </span>
          <span className="flex flex-wrap items-center gap-x-1.5 text-12 max-narrow:pl-[calc(var(--indent)+18px)]">
            <Glyph name={glyph} size="sm" className={TONE_TEXT[tone]} />
            <span className={cx("font-medium", TONE_TEXT[tone])}>{label}</span>{" "}
            {attempts > 1 && (
              <span className="text-11 text-ink-3">{formatPlural(attempts, "attempt")}</span>
            )}
          </span>
          <span
            className={cx(
              "flex flex-wrap gap-1 narrow:max-drawer:pl-[calc(var(--indent)+18px)]",
              isBare && "max-drawer:hidden",
            )}
          >
            {effects.map(({ effect, count }) => (
              <EffectChip
                key={effect}
                effect={effect}
                isAbandoned={run.isAbandoned}
                count={declared?.kind === "forEach" || count > 1 ? count : undefined}
              />
            ))}
          </span>
          <span
            className={cx(
              "flex items-center gap-2 max-narrow:col-span-2 max-narrow:pl-4.5",
              isBare && "max-drawer:hidden",
            )}
          >
            <TimeBar step={step} axis={axis} />
            <span className="w-16 flex-none text-right text-12 whitespace-nowrap text-ink-2">
              {durationMs !== undefined && formatDuration(durationMs)}
            </span>
          </span>
        </button>
        <RoundNote step={step} />
        {step.notification && (
          <ActivityNote
            activity={step.notification}
            isStated={() => false}
            lead="Its notification failed: "
          />
        )}
        <ActivityNote
          activity={step}
          lead={
            step.tolerated
              ? `Tolerated errors in ${formatPlural(step.tolerated, "item")}${step.tolerated > 1 ? ", such as" : ""}: `
              : step.status === "continued"
                ? "The saga continued without it: "
                : compensation && "The step failed: "
          }
          isStated={isStated}
          timerText={timerTextOf(declared, step)}
        />
        {step.endedBy && <p className={cx(NOTE, "text-ink-2")}>Received {step.endedBy}</p>}
        {step.hasTimedOut && (
          <p className={cx(NOTE, "text-ink-2")}>No event arrived in time, so the saga continued</p>
        )}
        {compensation && (
          <ActivityNote activity={compensation} isStated={isStated} lead="Undoing it failed: " />
        )}
      </div>
      {isOpen && <StepDetails {...instance} run={run} step={step} declared={declared} />}
      {step.children && <Children {...props} />}
    </li>
  );
}

function Children({ step, ...parent }: RowsProps & { readonly step: StepRun }) {
  const { children = [], childCount = 0 } = step;
  const [showsAll, setShowsAll] = useState(false);
  const problems = children.filter(({ hasProblem }) => hasProblem).length;
  const shown = showsAll ? children : children.slice(0, Math.max(CHILDREN_SHOWN, problems));
  return (
    <>
      {shown.map((child, at) => (
        <Child key={child.key} child={child} parent={parent} opens={at === 0 && child.hasProblem} />
      ))}
      {shown.length < childCount && (
        <p className={cx(NOTE, "pt-1.5 text-ink-2")}>
          {shown.length < children.length ? (
            <button type="button" className="link" onClick={() => setShowsAll(true)}>
              Show {formatCount(children.length - shown.length)} more
            </button>
          ) : (
            `The step’s details list all ${formatCount(childCount)} child sagas.`
          )}
        </p>
      )}
    </>
  );
}

function Child(props: {
  readonly child: ChildRun;
  readonly parent: RowsProps;
  /** Whether its steps are shown until the user decides. */
  readonly opens: boolean;
}) {
  const { item, instance } = props.child;
  const [chosen, setChosen] = useState<boolean>();
  const isOpen = chosen ?? props.opens;
  const line = cx(NOTE, "mt-0! items-center border-t border-line bg-surface-2 pt-1.5");
  if (instance === null)
    return (
      <p className={line}>
        <RelatedLink label="Child saga" to={null} />
      </p>
    );
  const { machineId, subject } = instance;
  const name = item === undefined ? machineId : `${machineId}, item ${item}`;
  return (
    <>
      <p className={line}>
        <button
          type="button"
          aria-expanded={isOpen}
          onClick={() => setChosen(!isOpen)}
          className="flex min-h-6 min-w-0 items-center gap-1.5 text-left font-strong wrap-anywhere"
        >
          <Glyph name={isOpen ? "down" : "right"} size="xs" className="text-ink-3" />
          <span className="sr-only">Steps of</span> {name}
        </button>
        <StatusBadge of={instance} />
        <Link
          href={paths.instance(machineId, subject)}
          className="link"
          aria-label={`Open ${name}`}
        >
          Open
        </Link>
      </p>
      {isOpen && <ChildSteps instance={{ machineId, subject }} parent={props.parent} />}
    </>
  );
}

function ChildSteps({
  instance,
  parent,
}: {
  readonly instance: InstanceKey;
  readonly parent: RowsProps;
}) {
  const query = useSagaRun(instance.machineId, instance.subject);
  const [open, setOpen] = useState<string>();
  const { axis, depth, statedErrors } = parent;
  const axisStartMs = parent.run.startedAt.getTime() - axis.offsetMs;
  return (
    <QueryView query={query} what="its steps" consequence="The saga is unaffected." rows={2}>
      {(run) =>
        run && (
          <StepRows
            instance={instance}
            run={run}
            open={open}
            onToggle={(step) => setOpen(step === open ? undefined : step)}
            refusedSteps={parent.refusedSteps}
            statedErrors={statedErrors}
            axis={{ ...axis, offsetMs: run.startedAt.getTime() - axisStartMs }}
            depth={depth + 1}
          />
        )
      }
    </QueryView>
  );
}

function hintOf(declared: ModelStep | undefined, { items }: StepRun): string {
  if (declared === undefined) return "removed by a migration";
  if (declared.isPivot) return PIVOT_LABEL;
  if (items) return `${formatCount(items.succeeded)} of ${formatPlural(items.total, "item")}`;
  if (declared.group !== undefined) return "parallel";
  return declared.kind === "call" && !declared.child ? "" : kindStyle(declared).label.toLowerCase();
}

/** What happens when a step's timer fires, unless the step simply times out. */
function timerTextOf(step: ModelStep | undefined, { round }: StepRun): string | undefined {
  if (round && timerStartsRound(round)) return `${sentence(nextRoundText(round))} is due`;
  if (step?.kind === "sleep") return "Wakes";
  if (step?.kind === "wait" && step.continuesOnTimeout) return "Continues without an event";
  return step?.kind === "request" && step.isRetried ? "This attempt ends" : undefined;
}

/** A step's round and why the one before it ended or, between two rounds, what the step is waiting for. */
function RoundNote({ step }: { readonly step: StepRun }) {
  const { round, status, awaitedEvent, dueAt } = step;
  if (!hasUsedRounds(round)) return null;
  const { number, endsOn, isBetween, refusal } = round;
  const earlier = number > 2 ? "The earlier rounds" : "The first round";
  const ending = endsOn === "timeout" ? "timed out" : `${number > 2 ? "were" : "was"} refused`;
  const awaited = awaitedEvent ?? (dueAt && "the next round");
  const next = awaited ? `Waiting for ${awaited}` : "Sending its notification";
  return (
    <p className={cx(NOTE, "text-ink-2")}>
      <span className="line-clamp-2 wrap-anywhere">
        {isBetween
          ? `${sentence(roundEndText(round))}${refusal ? `: ${refusal}` : ""}`
          : `${sentence(roundText(round))}. ${earlier} ${ending}`}
      </span>{" "}
      {isBetween && status === "waiting" && <b className="font-strong text-ink">{next}</b>}
    </p>
  );
}

/** The error of a step or compensation, and when it moves on. */
function ActivityNote(props: {
  readonly activity: Activity;
  readonly isStated: (error: string) => boolean;
  readonly lead?: string | undefined;
  readonly timerText?: string | undefined;
}) {
  const { status, attempts, error, dueAt, pending, awaitedService } = props.activity;
  if (pending)
    return (
      <p className={cx(NOTE, "text-ink-2")}>
        <PendingTimes {...pending} />
      </p>
    );
  const isNew = error !== undefined && !props.isStated(error);
  if (!isNew && dueAt === undefined && awaitedService === undefined) return null;
  const next = { retrying: `Attempt ${attempts + 1} is due`, failed: "No attempts left; moves on" }[
    status as string
  ];
  return (
    <p className={NOTE}>
      {isNew && (
        <span
          className={cx(
            "line-clamp-2 wrap-anywhere",
            status === "continued" ? "text-ink-2" : "text-red",
          )}
        >
          {props.lead}
          {error}
        </span>
      )}
      {awaitedService && <span className="text-ink-2">Waiting for {awaitedService}</span>}
      {dueAt && (
        <span className="text-ink-2">
          {next ?? props.timerText ?? "Times out"} at <Time at={dueAt} show="clock" /> (
          <Countdown dueAt={dueAt} />)
        </span>
      )}
    </p>
  );
}
