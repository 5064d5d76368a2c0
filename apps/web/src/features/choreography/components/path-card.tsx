import { groupBy } from "@sagascope/core/internal/group-by";
import { Fragment, type ReactNode, useEffect, useRef } from "react";
import { cx } from "@/lib/cx.ts";
import { elideMiddle } from "@/lib/elide-middle.ts";
import { formatDuration } from "@/lib/format-duration.ts";
import { formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { machineParamOf, type SubjectKey } from "@/trpc/subject-key.ts";
import { Card } from "@/ui/card.tsx";
import { Link } from "@/ui/link.tsx";
import { Time } from "@/ui/time.tsx";
import { mapNodeName, type SubjectPath } from "../choreography.ts";
import type { Pointed } from "../path/path-marks.ts";
import type { PathStep, Receiver, TracedPath } from "../path/trace-path.ts";
import { arrowId } from "../scene/map-lines.ts";

interface PathCardProps {
  /** The subject that the user chose. Another may have begun its story. */
  readonly chosen: SubjectKey;
  readonly path: SubjectPath;
  readonly traced: TracedPath;
  /** One row below the map, instead of a list that fills the page. */
  readonly isStrip: boolean;
  /**
   * Set beside the process, where no sender is named: the line that leads to each step, and then to each expected event.
   */
  readonly lineIds?: readonly (readonly string[])[];
  readonly pointed: Pointed | undefined;
  readonly onPoint: (pointed: Pointed | undefined) => void;
  readonly onSelect: (nodeId: string | undefined) => void;
}

/** A subject's path as text: its steps in order, and then the events that it expects. */
export function PathCard(props: PathCardProps) {
  const { chosen, path, traced, isStrip, lineIds, pointed, onSelect } = props;
  const { steps, expected } = traced;
  const list = useRef<HTMLOListElement>(null);
  const length = steps.length + expected.length;
  // Follow the first failure, or else the newest step, unless the user is reading the list.
  useEffect(() => {
    const element = list.current;
    if (!element || !isStrip || length === 0 || element.matches(":hover, :focus-within")) return;
    const failed = element.querySelector<HTMLElement>("[data-failed=true]");
    if (failed) centre(element, failed);
    else element.scrollLeft = element.scrollWidth;
  }, [length, isStrip]);
  useEffect(() => {
    if (pointed?.from !== "map") return;
    const element = list.current;
    const first = element?.querySelector<HTMLElement>("[data-pointed=true]");
    if (element && first) centre(element, first);
  }, [pointed]);
  return (
    <Card
      label={`Path of ${chosen.subject}`}
      className={cx(
        "flex flex-col",
        isStrip ? "flex-none narrow:flex-row" : lineIds ? "flex-none" : "min-h-0 flex-1",
      )}
    >
      <header
        className={cx(
          "flex flex-none flex-col justify-center border-line px-3.5 py-2",
          isStrip ? "narrow:max-w-64 narrow:border-r" : "border-b",
        )}
      >
        <h2 className="truncate font-semibold">
          Path of{" "}
          <Link href={paths.subject(chosen.subject, machineParamOf(chosen))} className="link mono">
            {chosen.subject}
          </Link>
        </h2>
        <span className="text-12 text-ink-3">
          {formatPlural(steps.length, lineIds ? "event" : "step")}
          {path.subject !== chosen.subject && `, started by ${elideMiddle(path.subject)}`}
          {path.isCut && <span className="text-amber">; too long to show completely</span>}
        </span>
      </header>
      <ol
        ref={list}
        className={cx(
          "relative flex overflow-auto p-1.5",
          isStrip
            ? "min-w-0 gap-1 mask-l-from-[calc(100%-24px)] pl-4 [scrollbar-width:thin]"
            : "flex-col",
        )}
      >
        {steps.map((step, at) => (
          <Step key={step.envelope.seq} {...props} step={step} at={at} />
        ))}
        {withReceivers(expected).map(({ type, from, receivers, isNext, isUsual }, at) => (
          <Item
            key={`${from} ${type} ${isNext}`}
            {...props}
            arrowIds={
              lineIds?.[steps.length + at] ??
              (from === undefined ? [] : receivers.map((to) => arrowId({ from, to })))
            }
            mark={isNext ? "next" : "later"}
            when={
              <span className="font-strong text-teal">
                {isUsual ? "Usually next:" : isNext ? "Next:" : "Later:"}
              </span>
            }
          >
            <button
              type="button"
              className="mono text-left font-strong hover:underline"
              onClick={() => onSelect(receivers[0] ?? from)}
            >
              {type}
            </button>{" "}
            {!lineIds && (
              <div className="text-ink-2">
                {from === undefined ? "an unknown producer" : mapNodeName(from)}
                {receivers.length > 0 && ` to ${receivers.map(mapNodeName).join(", ")}`}
              </div>
            )}
          </Item>
        ))}
      </ol>
    </Card>
  );
}

/** Each expected event once, with all its receivers. */
function withReceivers(expected: TracedPath["expected"]) {
  const same = groupBy(expected, ({ type, from, isNext }) => `${from} ${type} ${isNext}`);
  return [...same.values()].flatMap((all) =>
    all[0] ? { ...all[0], receivers: all.flatMap(({ to }) => to ?? []) } : [],
  );
}

function centre(list: HTMLElement, item: HTMLElement): void {
  list.scrollLeft = item.offsetLeft + (item.offsetWidth - list.clientWidth) / 2;
}

const MARKS = {
  taken: { dot: "border-blue bg-blue", box: "hover:bg-surface-2" },
  failed: { dot: "border-red bg-red", box: "bg-red-tint" },
  next: { dot: "border-teal", box: "bg-teal-tint" },
  later: { dot: "border-teal", box: "hover:bg-surface-2" },
} as const;

/** An entry of the timeline. Pointing at it highlights its arrows on the map, and pointing at one of those highlights it. */
function Item(
  props: PathCardProps & {
    readonly arrowIds: readonly string[];
    readonly mark: keyof typeof MARKS;
    readonly when: ReactNode;
    readonly children: ReactNode;
  },
) {
  const { arrowIds, mark, isStrip, pointed, onPoint } = props;
  const isWide = !isStrip && !props.lineIds;
  const isPointing = useRef(false);
  const point = (isOn: boolean) => (): void => {
    isPointing.current = isOn;
    onPoint(isOn && arrowIds.length > 0 ? { arrowIds, from: "list" } : undefined);
  };
  // An expected event that arrives removes its entry, which then fires no blur or leave event.
  useEffect(() => () => void (isPointing.current && onPoint(undefined)), [onPoint]);
  const isPointed = pointed?.from === "map" && arrowIds.some((id) => pointed.arrowIds.includes(id));
  return (
    <li
      data-failed={mark === "failed"}
      data-pointed={isPointed}
      onPointerEnter={point(true)}
      onPointerLeave={point(false)}
      onFocus={point(true)}
      onBlur={point(false)}
      className={cx(
        "flex-none rounded-2 px-2 py-1 text-12 leading-4.5 wrap-anywhere",
        isWide && "flex items-start gap-3",
        MARKS[mark].box,
        isPointed && "inset-ring-2 inset-ring-blue",
      )}
    >
      <div
        className={cx(
          "flex items-center gap-1.5 text-ink-2",
          isWide && "w-2/5 max-w-64 flex-none flex-wrap",
        )}
      >
        <span className={cx("size-2 flex-none rounded-full border-[1.5px]", MARKS[mark].dot)} />
        {props.when}
        {isStrip && (
          <span className="-mr-4 h-px min-w-3 flex-1 bg-line-strong in-[li:last-child]:hidden" />
        )}
      </div>{" "}
      <div>{props.children}</div>
    </li>
  );
}

function Step(props: PathCardProps & { readonly step: PathStep; readonly at: number }) {
  const { chosen, path, step, at, isStrip, lineIds } = props;
  const before = props.traced.steps[at - 1];
  const { envelope, count, from, receivers } = step;
  const href = paths.conversation(path.correlationId ?? envelope.correlationId, {
    subject: chosen.subject,
    ...machineParamOf(chosen),
    event: envelope.id,
  });
  return (
    <Item
      {...props}
      arrowIds={lineIds?.[at] ?? receivers.map(({ to }) => arrowId({ from, to }))}
      mark={receivers.some(({ outcome }) => outcome === "failed") ? "failed" : "taken"}
      when={
        <>
          {lineIds && <span className="font-strong text-ink">{at + 1}. </span>}
          <Time at={new Date(envelope.atMs)} show={isStrip || lineIds ? "clock" : "ms"} />{" "}
          {before && (
            <span title="Since the previous step">
              +{formatDuration(envelope.atMs - before.envelope.atMs)}
            </span>
          )}
        </>
      }
    >
      <Link href={href} className="mono font-strong hover:underline">
        {envelope.type}
      </Link>
      {count > 1 && ` × ${count}`}{" "}
      <div className="text-ink-2">
        {!lineIds && `${receivers.length === 0 ? "from " : ""}${mapNodeName(from)}`}
        {receivers.length > 0 && " to "}
        {receivers.map((receiver, at) => (
          <Fragment key={receiver.to}>
            {at > 0 && ", "}
            <ReceiverName {...receiver} />
          </Fragment>
        ))}
      </div>
    </Item>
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
