import type { ReactNode } from "react";
import { cx } from "@/lib/cx.ts";
import { eventWords, UNDO_EVENT } from "@/lib/event-words.ts";
import { paths } from "@/lib/paths.ts";
import { KeyValues } from "@/ui/card.tsx";
import { CheckItem } from "@/ui/check-item.tsx";
import { DiffView } from "@/ui/diff-view.tsx";
import { Glyph } from "@/ui/glyph.tsx";
import type { GlyphName } from "@/ui/glyph-shapes.tsx";
import { JsonInline } from "@/ui/json-view.tsx";
import { Link } from "@/ui/link.tsx";
import { DeliveryView } from "./delivery-view.tsx";
import { factLines } from "./report-facts.ts";
import {
  branchLines,
  checksOf,
  describeContextChanges,
  type Report,
  stateChangeOf,
} from "./report-format.ts";

/** The details of a report: state changes, service calls, published events and checks. */
export function ReportView(props: {
  readonly report: Report;
  /** The number of later envelopes that wait behind the dead letter. */
  readonly waiting?: number;
  /** A drawing that replaces the plain figure of the state change. */
  readonly preview?: ReactNode;
}) {
  const { report, waiting = 0, preview } = props;
  const branches = branchLines(report);
  const facts = factsOf(report);
  const change = report.kind === "cancel" ? undefined : stateChangeOf(report);
  // A skip is recorded as the success of its call, which did not happen.
  const taken = report.kind === "skip" ? "skip" : report.transitions[0]?.event;
  // An undo takes the chart's transition for a cancellation.
  const event = report.kind === "undo" ? UNDO_EVENT : taken;
  // For these actions the checks list what is and is not compensated, which must be visible without scrolling.
  const isChecksFirst = ["compensate", "undo", "restart", "skip", "record", "migrate"].includes(
    report.kind ?? "",
  );
  const checks = <Checks report={report} waiting={waiting} />;
  return (
    <>
      {report.cause && (
        <div className="border-b border-line px-3.5 py-2 text-12 wrap-anywhere">
          Acts on the child saga{" "}
          <Link
            href={paths.instance(report.cause.machineId, report.cause.subject)}
            className="link"
            title={report.cause.subject}
          >
            {report.cause.machineId}
          </Link>
          , where the cause is.
        </div>
      )}
      {isChecksFirst && checks}
      {preview ??
        (change && (
          <StateChange {...change} event={event && eventWords(event)} dryRun={report.dryRun} />
        ))}
      {facts.length > 0 && (
        <div className="border-line px-3.5 py-2.5 not-last:border-b">
          <KeyValues entries={facts} />
          {report.contextChanges.length > 0 && (
            <DiffView changes={report.contextChanges} className="mt-1.5" />
          )}
        </div>
      )}
      {branches.length > 0 && (
        <Section title="Next steps">
          <ul className="text-12">
            {branches.map(({ when, states, steps }) => (
              <li key={`${when} ${states}`} className="flex gap-2 py-0.5">
                <Glyph name="arrow" size="sm" className="mt-0.5 text-ink-2" />
                <span className="min-w-0">
                  {when}{" "}
                  {states.length > 0 && (
                    <>
                      <span className="text-ink-3">→</span>{" "}
                      <b className="mono font-strong">{states.join(", ")}</b>
                    </>
                  )}
                  {steps.length > 0 && (
                    <span className="text-ink-2">
                      {states.length > 0 && ", "}
                      {steps.join(", ")}
                    </span>
                  )}
                </span>
              </li>
            ))}
          </ul>
        </Section>
      )}
      {!isChecksFirst && checks}
      {report.delivery && <DeliveryView delivery={report.delivery} />}
    </>
  );
}

function factsOf(report: Report): (readonly [string, ReactNode])[] {
  const { publications, contextChanges, dryRun, after } = report;
  const facts = factLines(report).map(
    ({ name, value, mono, note }): readonly [string, ReactNode] => [
      name,
      <span key={name} className="whitespace-normal wrap-anywhere">
        {mono ? <Mono>{value}</Mono> : value} {note && <span className="text-ink-3">{note}</span>}
      </span>,
    ],
  );
  if (publications.length > 0)
    facts.push([
      dryRun ? "Would publish" : "Published",
      <Publications key="p" publications={publications} />,
    ]);
  if (after || contextChanges.length > 0)
    facts.push(["Context", describeContextChanges(contextChanges)]);
  return facts;
}

/** Draws the current state, the transition and the resulting state in the chart's style. */
function StateChange(
  props: NonNullable<ReturnType<typeof stateChangeOf>> & {
    readonly event: string | undefined;
    readonly dryRun: boolean;
  },
) {
  const { from, to, isDone, event, dryRun } = props;
  const start = from.length > 0 ? from.join(", ") : "not started";
  return (
    <figure
      aria-label={`${start} to ${to.join(", ")}${isDone ? ", and is done" : ""}`}
      className="flex items-center border-b border-line px-3.5 py-3"
    >
      <StateBox className="border-2 border-blue bg-blue-tint" glyph="st-active" hue="text-blue">
        {start}
      </StateBox>
      <span className="flex min-w-14 flex-1 flex-col items-center px-1 text-[10.5px] text-blue">
        <span className="mono text-center wrap-anywhere">{event}</span>
        <span className="flex w-full items-center">
          <span
            className={cx("h-0 flex-1 border-t-[1.5px] border-blue", dryRun && "border-dotted")}
          />
          <Glyph name="right" size="xs" className="-ml-1.5" />
        </span>
      </span>
      <StateBox
        className={cx(
          "border-blue",
          dryRun ? "border-[1.5px] border-dotted" : "border-2",
          isDone && "outline outline-offset-2 outline-line-control",
        )}
        glyph={isDone ? "st-done" : "st-possible"}
        hue={isDone ? "text-ink-2" : "text-blue"}
      >
        {to.join(", ")}
      </StateBox>
    </figure>
  );
}

function StateBox(props: {
  readonly className: string;
  readonly glyph: GlyphName;
  readonly hue: string;
  readonly children: ReactNode;
}) {
  return (
    <span
      className={cx(
        "flex min-h-9 max-w-[40%] min-w-0 items-center gap-1.5 rounded-2 px-2.5 py-1",
        props.className,
      )}
    >
      <Glyph name={props.glyph} size="sm" className={props.hue} />
      <span className="min-w-0 text-12 font-semibold wrap-anywhere">{props.children}</span>
    </span>
  );
}

function Publications({ publications }: Pick<Report, "publications">) {
  return publications.map(({ type, data }, at) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: two publications may be identical
    <span key={at} className="block">
      <span className="line-clamp-3 wrap-anywhere">
        <Mono>{type}</Mono> {data !== undefined && <JsonInline value={data} />}
      </span>
      {listsCompensated(data) && (
        <span className="block whitespace-normal text-ink-3">
          <Mono>compensated</Mono> also lists a step whose compensation was skipped, even if the
          step is still in effect.
        </span>
      )}
    </span>
  ));
}

/** Whether the data is a saga's context with a list of the compensations that it has passed. */
function listsCompensated(data: unknown): boolean {
  const { compensated, results } = (data ?? {}) as Readonly<Record<string, unknown>>;
  return results !== undefined && Array.isArray(compensated) && compensated.length > 0;
}

function Mono({ children }: { readonly children: ReactNode }) {
  return <span className="mono">{children}</span>;
}

function Section(props: { readonly title: string; readonly children: ReactNode }) {
  return (
    <div className="border-line px-3.5 py-2 not-last:border-b">
      <h3 className="mb-0.5 text-12 font-strong text-ink-2">{props.title}</h3>
      {props.children}
    </div>
  );
}

function Checks(props: { readonly report: Report; readonly waiting: number }) {
  const { report, waiting } = props;
  // Under a failure, passed checks would read as a success.
  const hasFailed = report.outcome === "dead_lettered" || report.outcome === "failed";
  const lines = checksOf(report).filter(({ kind }) => !hasFailed || kind !== "fine");
  if (lines.length === 0 && waiting === 0) return null;
  return (
    <ul
      aria-label="Checks"
      className="grid grid-cols-2 wrap-anywhere gap-x-3.5 gap-y-0.5 border-line px-3.5 py-2 text-12 not-last:border-b"
    >
      {!report.dryRun && (
        <li className="col-span-2 font-strong text-ink-2">Checks before the command ran</li>
      )}
      {lines.map((line) => (
        <CheckItem
          key={line.text}
          line={line}
          className={line.kind === "fine" && report.kind === undefined ? undefined : "col-span-2"}
        />
      ))}
      {waiting > 0 && (
        <li className="col-span-2 flex items-center gap-[7px]">
          <Glyph name="st-waiting" size="sm" className="text-teal" />
          <span>
            <b className="font-strong">
              {waiting} later {waiting === 1 ? "envelope" : "envelopes"} of this subject{" "}
              {waiting === 1 ? "waits" : "wait"}.
            </b>
          </span>
        </li>
      )}
    </ul>
  );
}
