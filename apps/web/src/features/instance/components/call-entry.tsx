import { useState } from "react";
import { cx } from "@/lib/cx.ts";
import { errorText } from "@/lib/error-text.ts";
import { formatDuration } from "@/lib/format-duration.ts";
import { KeyValues } from "@/ui/card.tsx";
import { Glyph } from "@/ui/glyph.tsx";
import { JsonInline } from "@/ui/json-view.tsx";
import { Countdown, Elapsed, Time } from "@/ui/time.tsx";
import type { TimelineEntry } from "../build-timeline.ts";
import { callNameOf, itemsText, waitsForLimit } from "../instance.ts";
import { RelatedLink } from "./related-link.tsx";

type CallOf = Extract<TimelineEntry, { kind: "call" }>;

const TONES = {
  running: "text-blue",
  waiting: "text-amber",
  accepted: "text-teal",
  done: "text-ink-2",
  failed: "text-red",
  cancelled: "text-ink-3",
  dead: "text-red",
} as const satisfies Record<CallOf["state"], string>;

/** One attempt of a service call. Expands to show its idempotency key, progress and result. */
export function CallEntry({ entry }: { readonly entry: CallOf }) {
  const { call, state, attempt, error } = entry;
  const [isOpen, setOpen] = useState(false);
  const isQueued = state === "waiting" && waitsForLimit(call, new Date());
  return (
    <div className="px-3.5 py-1">
      <button
        type="button"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
        className="flex w-full gap-3 text-left"
      >
        <Glyph name="call" className={cx("mt-0.5", TONES[state])} />
        <span className="flex min-w-0 flex-1 gap-2">
          <span
            className={cx("min-w-0 flex-1 text-ink-2", isOpen ? "wrap-anywhere" : "truncate")}
            title={error}
          >
            <span className="mono">{callNameOf(call)}</span>{" "}
            <CallStatusText entry={entry} isQueued={isQueued} />
          </span>
          <span className="flex-none text-12 text-ink-3">
            {(state === "running" || state === "accepted") && (
              <Elapsed since={call.startedAt ?? call.createdAt} />
            )}
            {isQueued && <Elapsed since={call.dueAt} />}
            {state === "waiting" && !isQueued && !call.awaitedService && (
              <Countdown dueAt={call.dueAt} />
            )}
            {state === "failed" && `attempt ${attempt}`}
            {entry.tookMs !== undefined && formatDuration(entry.tookMs)}
          </span>
        </span>
      </button>
      {!isOpen && call.progress && (state === "running" || state === "waiting") && (
        <p className="truncate pl-7 text-12 text-ink-3">
          progress <JsonInline value={call.progress.value} />
        </p>
      )}
      {call.child !== undefined && (
        <p className="pl-7 text-12">
          <RelatedLink label="Child saga" to={call.child} />
        </p>
      )}
      {isOpen && <CallDetail entry={entry} />}
    </div>
  );
}

function CallDetail({ entry: { call, at, attempt } }: { readonly entry: CallOf }) {
  const { late } = call;
  const causes = call.errors.find((error) => error.attempt === attempt)?.causes ?? [];
  const whole = (content: React.ReactNode) => <span className="whitespace-normal">{content}</span>;
  return (
    <KeyValues
      className="pt-1 pb-1.5 pl-7"
      entries={[
        ["at", <Time key="at" at={at} show="ms" />],
        ["started by", `revision ${call.revision}, as ${call.ref}`],
        ...(call.child === undefined ? [["attempts", call.attempts] as const] : []),
        ...(causes.length > 0
          ? [["caused by", whole(causes.map(errorText).join("; "))] as const]
          : []),
        [
          "idempotency key",
          <span key="key" className="mono wrap-anywhere whitespace-normal">
            {call.idempotencyKey}
          </span>,
        ],
        ...(call.pending
          ? [
              ["next lookup", <Time key="lookup" at={call.dueAt} show="clock" />] as const,
              ["deadline", <Time key="deadline" at={call.pending.until} show="clock" />] as const,
            ]
          : []),
        ...(call.found ? [["its lookup found", call.found] as const] : []),
        ...(call.progress
          ? [["last progress", whole(<JsonInline value={call.progress.value} />)] as const]
          : []),
        ...(call.output
          ? [["result", whole(<JsonInline value={call.output.value} />)] as const]
          : []),
        ...(late
          ? [
              [
                "late result",
                whole(
                  <>
                    {late.at && <Time at={late.at} show="ms" />}{" "}
                    {late.output ? <JsonInline value={late.output.value} /> : late.error}
                    {late.attempt !== undefined && ` of attempt ${late.attempt}`}
                    {call.found !== "applied" && <span className="text-ink-3"> was ignored</span>}
                  </>,
                ),
              ] as const,
            ]
          : []),
      ]}
    />
  );
}

function CallStatusText({
  entry,
  isQueued,
}: {
  readonly entry: CallOf;
  readonly isQueued: boolean;
}) {
  const { call, state, attempt, error } = entry;
  const late = call.late && call.found !== "applied" ? ", a late result was ignored" : "";
  if (error) return <span className={TONES[state]}>{error}</span>;
  if (call.items && state !== "cancelled") return <>{itemsText(call.items)}</>;
  if (state === "accepted") return <>pending at its provider</>;
  if (state === "running" && call.child !== undefined) return <>waiting for its child saga</>;
  if (state === "running") {
    return (
      <>
        attempt {attempt}, running
        {call.leasedBy && (
          <>
            {" "}
            on <span className="mono">{call.leasedBy}</span>
          </>
        )}
      </>
    );
  }
  if (call.awaitedService)
    return (
      <>
        attempt {attempt + 1} waits for {call.awaitedService}
      </>
    );
  if (state === "waiting") {
    return (
      <>
        {isQueued
          ? `attempt ${attempt + 1} waits for a limit`
          : `waiting for attempt ${attempt + 1}`}
        {late}
      </>
    );
  }
  if (state === "cancelled") return <>cancelled before it returned{late}</>;
  return (
    <>
      {call.found === "applied" ? "found by its lookup" : "succeeded"}
      {attempt > 1 && ` on attempt ${attempt}`}
      {late}
    </>
  );
}
