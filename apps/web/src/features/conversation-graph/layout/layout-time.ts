import { formatDuration } from "../../../lib/format-duration.ts";
import { groupBy } from "../../../lib/group-by.ts";
import type { DrawnActivity } from "./envelope-activity.ts";
import type { GraphItem } from "./fold-envelopes.ts";
import { formatTimeOffset } from "./format-time-offset.ts";
import type { Causation } from "./read-causation.ts";
import { timeTicks } from "./time-ticks.ts";

export const ROW_HEIGHT = 30;
/** The height that each further track of concurrent calls adds to a row. */
export const TRACK_HEIGHT = 22;

/** A time interval, as fractions of the conversation's span from 0 to 1. */
export interface Bar {
  readonly kind: "lead" | "taking" | "waiting" | "group" | "call" | "retry" | "timer";
  readonly from: number;
  readonly to: number;
  /** The bar's description, including its duration. */
  readonly words: string;
  readonly hasFailed: boolean;
  /** The called service's name. */
  readonly name?: string;
  /** For a call and its failed attempts, the track within the row. Different services never overlap on one track. */
  readonly track?: number;
}

/** An envelope, stack or gap, with bars for the work that it caused. */
export interface TimeRow {
  readonly item: GraphItem;
  readonly y: number;
  readonly height: number;
  /** The item's depth in the causation tree. */
  readonly depth: number;
  /** When the item was recorded, as a fraction of the span. Undefined for gaps and expected envelopes. */
  readonly at: number | undefined;
  readonly seconds: string;
  readonly bars: readonly Bar[];
  /** Whether the item's timestamp is earlier than its cause's, because of clock skew. */
  readonly isBeforeCause: boolean;
}

export interface TimeLayout {
  readonly height: number;
  readonly rows: readonly TimeRow[];
  readonly ticks: readonly { readonly at: number; readonly words: string }[];
  readonly spanMs: number;
}

/** The minimum length of the time axis, so that it is not zero when all timestamps are equal. */
const SPAN_MIN_MS = 1;

/**
 * Puts each box in a row below its cause, with a point at its recorded time. Bars show the wait until consumption,
 * service calls with their failed attempts, and running timers. Rows are ordered by causation; only the bars use
 * timestamps.
 */
export function layoutTime(
  items: readonly GraphItem[],
  causation: Pick<Causation, "firstAtMs" | "lastAtMs">,
  activity: ReadonlyMap<string, DrawnActivity>,
): TimeLayout {
  const tree = treeOf(items);
  if (tree.length === 0) return { height: 0, rows: [], ticks: [], spanMs: 0 };
  const own = (item: GraphItem) =>
    item.kind === "envelope" && item.first ? activity.get(item.first.seq) : undefined;
  const { firstAtMs } = causation;
  const lastMs = tree.reduce(
    (so, { item }) => Math.max(so, ...endsOf(own(item))),
    Math.max(causation.lastAtMs, firstAtMs + SPAN_MIN_MS),
  );
  const spanMs = lastMs - firstAtMs;
  const share = (ms: number) => Math.min(1, Math.max(0, (ms - firstAtMs) / spanMs));
  const byId = new Map(items.map((item) => [item.id, item]));
  let bottom = 0;
  const rows = tree.map(({ item, depth }): TimeRow => {
    const cause = byId.get(item.cause ?? "");
    const hasTime = item.kind === "envelope" || item.kind === "stack";
    const bars = hasTime ? barsOf(item, cause, own(item), { share, lastMs }) : [];
    const height = ROW_HEIGHT + TRACK_HEIGHT * Math.max(0, ...bars.map(({ track = 0 }) => track));
    bottom += height;
    return {
      item,
      depth,
      y: bottom - height,
      height,
      at: hasTime ? share(item.fromMs) : undefined,
      seconds: hasTime ? formatTimeOffset(item.fromMs - firstAtMs) : "",
      bars,
      isBeforeCause: cause !== undefined && cause.kind !== "gap" && item.toMs < cause.fromMs,
    };
  });
  return { spanMs, height: bottom, ticks: timeTicks(spanMs), rows };
}

/** Depth-first order of the causation tree, with siblings in causal order. */
function treeOf(
  items: readonly GraphItem[],
): readonly { readonly item: GraphItem; readonly depth: number }[] {
  const effects = groupBy(
    items.toSorted((a, b) => a.rank - b.rank),
    ({ cause }) => cause,
  );
  const rows: { readonly item: GraphItem; readonly depth: number }[] = [];
  const open = (effects.get(undefined) ?? []).toReversed().map((item) => ({ item, depth: 0 }));
  for (let row = open.pop(); row; row = open.pop()) {
    rows.push(row);
    const { depth } = row;
    for (const item of (effects.get(row.item.id) ?? []).toReversed()) {
      open.push({ item, depth: depth + 1 });
    }
  }
  return rows;
}

function endsOf(activity: DrawnActivity | undefined): readonly number[] {
  if (!activity) return [];
  return [
    ...activity.taken.map(({ atMs }) => atMs),
    ...activity.calls.flatMap(({ finishedAtMs, failedAtMs }) => [finishedAtMs ?? 0, ...failedAtMs]),
  ];
}

interface Scale {
  readonly share: (ms: number) => number;
  readonly lastMs: number;
}

function barsOf(
  item: GraphItem,
  cause: GraphItem | undefined,
  activity: DrawnActivity | undefined,
  { share, lastMs }: Scale,
): readonly Bar[] {
  const bar = (
    kind: Bar["kind"],
    fromMs: number,
    toMs: number,
    words: string,
    hasFailed = false,
  ) => ({
    kind,
    words,
    hasFailed,
    from: share(Math.min(fromMs, toMs)),
    to: share(Math.max(fromMs, toMs)),
  });
  const bars: Bar[] = [];
  if (cause && cause.kind !== "gap") {
    const why = describeTrigger(activity);
    bars.push(
      bar(
        "lead",
        cause.fromMs,
        item.fromMs,
        `${why}${formatElapsed(cause.fromMs, item.fromMs)} after its cause`,
      ),
    );
  }
  if (item.kind === "stack") {
    const words = `${item.count} envelopes within ${formatElapsed(item.fromMs, item.toMs)}`;
    return [...bars, bar("group", item.fromMs, item.toMs, words)];
  }
  for (const { machineId, atMs } of activity?.taken ?? []) {
    const words = `consumed by ${machineId} after ${formatElapsed(item.fromMs, atMs)}`;
    bars.push(bar("taking", item.fromMs, atMs, words));
  }
  if (item.status === "waiting") {
    bars.push(
      bar("waiting", item.fromMs, lastMs, `waits for ${item.first?.consumers?.join(", ")}`),
    );
  }
  const tracks: { readonly src: string; readonly endMs: number }[] = [];
  for (const call of activity?.calls ?? []) {
    // Calls of one service share a track and a name, because a `forEach` can make thousands at once.
    const shared = tracks.findIndex(
      ({ src, endMs }) => src === call.src && endMs > call.createdAtMs,
    );
    const free = tracks.findIndex(({ endMs }) => endMs <= call.createdAtMs);
    const track = [shared, free].find((at) => at >= 0) ?? tracks.length;
    const endMs = Math.max(
      tracks[track]?.endMs ?? 0,
      call.finishedAtMs ?? Number.POSITIVE_INFINITY,
    );
    tracks[track] = { src: call.src, endMs };
    for (const one of callBars(call, lastMs, bar))
      bars.push({ ...one, track, name: shared < 0 ? one.name : undefined });
  }
  for (const { label, eventLabel = label, scheduledAtMs, dueAtMs } of activity?.timers ?? []) {
    bars.push(bar("timer", scheduledAtMs, Math.min(dueAtMs, lastMs), `timer ${eventLabel} runs`));
  }
  return bars;
}

/** One bar for the whole call, and a marker at the time of each failed attempt. */
function callBars(
  call: DrawnActivity["calls"][number],
  lastMs: number,
  bar: (kind: Bar["kind"], fromMs: number, toMs: number, words: string, hasFailed?: boolean) => Bar,
): readonly Bar[] {
  const src = call.srcLabel ?? call.src;
  const { status, attempts, createdAtMs, startedAtMs, finishedAtMs, failedAtMs } = call;
  const start = startedAtMs ?? createdAtMs;
  const end = finishedAtMs ?? lastMs;
  const attemptsSuffix = attempts > 1 ? `, ${attempts} attempts` : "";
  const took =
    finishedAtMs === null
      ? `${status}, not finished`
      : `${status} after ${formatElapsed(createdAtMs, end)}`;
  const failed = status === "dead" || status === "failed";
  return [
    {
      ...bar("call", Math.min(createdAtMs, start), end, `${src} ${took}${attemptsSuffix}`, failed),
      name: `${src}${attemptsSuffix}`,
    },
    ...failedAtMs.map((atMs, at) =>
      bar(
        "retry",
        atMs,
        atMs,
        `${src}: attempt ${(call.earlierAttempts ?? 0) + at + 1} failed`,
        true,
      ),
    ),
  ];
}

function describeTrigger(activity: DrawnActivity | undefined): string {
  const by = activity?.publishedBy;
  if (!by) return "";
  const event = by.eventLabel ?? by.event;
  if (by.kind === "timer") return `after the timer ${event} fired, `;
  return by.kind === "effect" ? `once ${event}, ` : "";
}

function formatElapsed(fromMs: number, toMs: number): string {
  return formatDuration(Math.abs(toMs - fromMs));
}
