import { Fragment, useEffect, useRef } from "react";
import { cx } from "@/lib/cx.ts";
import { formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { Card } from "@/ui/card.tsx";
import { Glyph } from "@/ui/glyph.tsx";
import { Link } from "@/ui/link.tsx";
import { Time } from "@/ui/time.tsx";
import { mapNodeName, type SubjectPath } from "../choreography.ts";
import type { PathStep, Receiver, TracedPath } from "../path/trace-path.ts";
import { StepNumber } from "./step-number.tsx";

interface PathCardProps {
  readonly path: SubjectPath;
  readonly traced: TracedPath;
  /** One row below the map, instead of a list that fills the page. */
  readonly isStrip: boolean;
  readonly onPoint: (step: number | undefined) => void;
}

const ITEM = "flex flex-none items-start gap-2 rounded-2 px-2 py-1 text-12 leading-5 wrap-anywhere";

/** A subject's path as text: its steps in order, and then the events that it expects. */
export function PathCard(props: PathCardProps) {
  const { path, traced, isStrip, onPoint } = props;
  const { steps, expected } = traced;
  const list = useRef<HTMLOListElement>(null);
  const length = steps.length + expected.length;
  // Follow the first failure, or else the newest step, unless the user is reading the list.
  useEffect(() => {
    const element = list.current;
    if (!element || !isStrip || length === 0 || element.matches(":hover, :focus-within")) return;
    const failed = element.querySelector<HTMLElement>("[data-failed=true]");
    element.scrollLeft = failed ? failed.offsetLeft - element.clientWidth / 2 : element.scrollWidth;
  }, [length, isStrip]);
  useEffect(() => () => onPoint(undefined), [onPoint]);
  return (
    <Card
      label={`Path of ${path.subject}`}
      className={cx("flex flex-col", isStrip ? "flex-none narrow:flex-row" : "min-h-0 flex-1")}
    >
      <header
        className={cx(
          "flex flex-none flex-col justify-center border-line px-3.5 py-2",
          isStrip ? "narrow:max-w-64 narrow:border-r" : "border-b",
        )}
      >
        <h2 className="truncate font-semibold">
          Path of{" "}
          <Link href={paths.subject(path.subject)} className="link mono">
            {path.subject}
          </Link>
        </h2>
        <span className="text-12 text-ink-3">
          {formatPlural(steps.length, "step")}
          {path.isCut && <span className="text-amber">; too long to show completely</span>}
        </span>
      </header>
      <ol
        ref={list}
        className={cx(
          "flex overflow-auto p-1.5",
          isStrip
            ? "min-w-0 gap-2 mask-l-from-[calc(100%-24px)] pl-4 [scrollbar-width:thin]"
            : "flex-col",
        )}
      >
        {steps.map((step) => (
          <Step key={step.envelope.seq} {...props} step={step} />
        ))}
        {expected.map(({ type, from, to, isNext }) => (
          <li
            key={`${from} ${to} ${type} ${isNext}`}
            className={cx(ITEM, isNext && "bg-teal-tint")}
          >
            <Glyph name="st-possible" className="m-0.5 text-teal" />
            <div>
              <span className="font-strong text-teal">{isNext ? "Next:" : "Later:"}</span>{" "}
              <span className="mono font-strong">{type}</span>{" "}
              <div className="text-ink-2">
                {from === undefined ? "an unknown producer" : mapNodeName(from)} to{" "}
                {mapNodeName(to)}
              </div>
            </div>
          </li>
        ))}
      </ol>
    </Card>
  );
}

function Step({ path, step, isStrip, onPoint }: PathCardProps & { readonly step: PathStep }) {
  const { number, envelope, count, from, receivers } = step;
  const hasFailed = receivers.some(({ outcome }) => outcome === "failed");
  const href = paths.conversation(path.correlationId ?? envelope.correlationId, {
    subject: path.subject,
    event: envelope.id,
  });
  return (
    <li
      data-failed={hasFailed}
      onPointerEnter={() => onPoint(number)}
      onPointerLeave={() => onPoint(undefined)}
      onFocus={() => onPoint(number)}
      onBlur={() => onPoint(undefined)}
      className={cx(ITEM, hasFailed ? "bg-red-tint" : "hover:bg-surface-2")}
    >
      <StepNumber number={number} hasFailed={hasFailed} />{" "}
      <div className="flex-1">
        <Link href={href} className="mono font-strong hover:underline">
          {envelope.type}
        </Link>
        {count > 1 && ` × ${count}`}{" "}
        <div className="text-ink-2">
          {receivers.length === 0 ? `from ${mapNodeName(from)}` : `${mapNodeName(from)} to `}
          {receivers.map((receiver, at) => (
            <Fragment key={receiver.to}>
              {at > 0 && ", "}
              <ReceiverName {...receiver} />
            </Fragment>
          ))}
        </div>
      </div>
      {!isStrip && <Time at={new Date(envelope.atMs)} show="ms" className="flex-none text-ink-2" />}
    </li>
  );
}

function ReceiverName({ to, outcome, letterId }: Receiver) {
  const name = mapNodeName(to);
  if (letterId === null) return outcome === "pending" ? `${name} (pending)` : name;
  return (
    <Link href={paths.deadLetter(letterId)} className="text-red underline">
      {name} (dead letter)
    </Link>
  );
}
