import { formatDuration } from "@/lib/format-duration.ts";
import { formatCount, formatPlural } from "@/lib/format-number.ts";
import { countInputs, isUnread } from "@/lib/input-words.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";
import type { StateName } from "@/ui/state-table.ts";
import type { TrendValue } from "@/ui/trend-runs.ts";

export type Pipes = RouterOutputs["pipes"]["get"];
export type OutboxLine = Pipes["outbox"][number];
export type Feed = Pipes["feeds"][number];
export type Worker = Pipes["workers"][number];
export type Holder = Pipes["holders"][number];
export type Lease = Pipes["leases"][number];
type TrendLine = Pipes["trend"]["lines"][number];

/** A row's status icon and text. */
export interface PipeStatus {
  readonly state: StateName;
  readonly text: string;
}

/** A worker without a heartbeat for this long is considered dead. Heartbeats are sent every few seconds. */
const HEARTBEAT_TIMEOUT_MS = 15_000;
/**
 * A feed counts as stalled, rather than working through a burst, once both its oldest pending event and its last
 * progress are this old.
 */
const FEED_STALLED_MS = 60_000;

/**
 * The kind of consumer that an outbox row shows. A row named after the project is `unrouted`: it holds events that
 * match no route and will become dead letters.
 */
export function consumerKindLabel({
  kind,
  project,
  name,
}: OutboxLine): "relay" | "machine" | "unrouted" {
  if (kind === "relay") return "relay";
  return name === project ? "unrouted" : "machine";
}

export function outboxPipeStatus(line: OutboxLine): PipeStatus {
  if (line.waiting === 0) {
    return line.dead === 0
      ? { state: "done", text: "all delivered" }
      : { state: "dead", text: formatPlural(line.dead, "dead letter") };
  }
  if (line.retrying > 0) {
    return { state: "overdue", text: `${formatCount(line.retrying)} awaiting retry` };
  }
  return { state: "waiting", text: "running" };
}

export function feedPipeStatus(feed: Feed): PipeStatus {
  if (!feed.declared) return { state: "unreachable", text: "no longer declared" };
  if (feed.lastError) return { state: "failed", text: feed.lastError.message };
  if (feed.streamState !== "open")
    return { state: "waiting", text: "its topic is being sequenced" };
  if (feed.leader === null) return { state: "stuck", text: "no leader" };
  if (feed.oldestAt === null) return { state: "done", text: "all delivered" };
  const ageMs = feed.now.getTime() - feed.oldestAt.getTime();
  const advancedMs = feed.now.getTime() - (feed.advancedAt ?? feed.registeredAt).getTime();
  return ageMs > FEED_STALLED_MS && advancedMs > FEED_STALLED_MS
    ? { state: "stuck", text: "stalled" }
    : { state: "waiting", text: "moving" };
}

export function workerPipeStatus(worker: Worker): PipeStatus {
  const silentMs = worker.now.getTime() - worker.heartbeatAt.getTime();
  if (worker.stalledOn) return { state: "stuck", text: `stalled, waiting for ${worker.stalledOn}` };
  if (worker.stoppedAt !== null) return { state: "unreachable", text: "stopped" };
  return silentMs > HEARTBEAT_TIMEOUT_MS
    ? { state: "failed", text: `no heartbeat for ${formatDuration(silentMs)}` }
    : { state: "done", text: "alive" };
}

/**
 * Whether a worker that is no longer alive may still hold leases that an operator can release. A worker that stopped,
 * or was marked as gone, holds none once its leases have expired.
 */
export function mayHoldLeases(worker: Worker): boolean {
  if (workerPipeStatus(worker).state === "done") return false;
  const silentMs = worker.now.getTime() - worker.heartbeatAt.getTime();
  return worker.stoppedAt === null || worker.shards > 0 || silentMs < LEASES_EXPIRED_MS;
}

/**
 * This long after a worker's last heartbeat, all of its leases have expired. Service call leases last longest: 15 s by
 * default, unless renewed.
 */
const LEASES_EXPIRED_MS = 60_000;

/**
 * An upper bound on the number of a partition's undelivered events. The count includes interleaved events of other
 * partitions.
 */
export function feedPartitionLag(feed: Pick<Feed, "behind" | "notNumbered" | "oldestAt">): number {
  return feed.oldestAt === null ? 0 : Number(feed.behind) + Number(feed.notNumbered);
}

/**
 * A transaction that blocks a topic's feeds is reported only once it has been open this long, because every publishing
 * transaction blocks its topic briefly.
 */
const LONG_TRANSACTION_MS = 5_000;

/** The transactions that have blocked feeds long enough to report, or whose age is unknown. */
export function longRunningBlockers(holders: readonly Holder[]): readonly Holder[] {
  return holders.filter(
    ({ openSince, now }) =>
      openSince === null || now.getTime() - openSince.getTime() >= LONG_TRANSACTION_MS,
  );
}

/** A short display name for a worker id of the form `host:pid:…`. */
export function workerName(id: string): string {
  const [host = id, pid] = id.split(":");
  return pid === undefined ? host : `${host} ${pid}`;
}

/** A consumer's backlog per time bucket; undefined if the consumer had no backlog. */
export function trendOf(
  { trend }: Pick<Pipes, "trend">,
  of: Pick<TrendLine, "kind" | "project" | "name">,
): readonly TrendValue[] | undefined {
  return trend.lines.find(
    ({ kind, project, name }) => kind === of.kind && project === of.project && name === of.name,
  )?.waiting;
}

/**
 * Describes how many of the chart's buckets have no sample; undefined if all have one. The current bucket always has a
 * sample.
 */
export function describeMissingSamples({
  bucketMs,
  all,
  missing,
}: Pipes["trend"]): string | undefined {
  if (missing === 0) return undefined;
  const of = all.waiting.length - 1;
  const unit =
    bucketMs === MINUTE_MS
      ? "minutes"
      : bucketMs === HOUR_MS
        ? "hours"
        : `spans of ${formatDuration(bucketMs)}`;
  return `No sample was recorded in ${missing} of the ${of} ${unit} before this one.`;
}

const MINUTE_MS = 60_000;
const HOUR_MS = 3_600_000;

/** The leases' fencing tokens: `#812`, or the range from lowest to highest. */
export function formatFencingTokens({ lowestToken, highestToken }: Lease): string {
  return lowestToken === highestToken ? `#${lowestToken}` : `#${lowestToken}–${highestToken}`;
}

/** The page's one-line summary. */
export function summarizePipes(pipes: Pipes): string {
  const waiting = pipes.outbox.reduce((sum, line) => sum + line.waiting, 0);
  const feeds = new Set(pipes.feeds.map(({ project, name }) => `${project}/${name}`)).size;
  const alive = pipes.workers.filter((worker) => workerPipeStatus(worker).state === "done").length;
  const unread = pipes.inputs.filter(isUnread);
  return [
    ...(unread.length === 0 ? [] : [`${countInputs(unread)} not being read`]),
    `${pipes.isCut ? "≥ " : ""}${formatPlural(waiting, "delivery", "deliveries")} pending`,
    formatPlural(pipes.outbox.filter(({ kind }) => kind === "relay").length, "relay"),
    formatPlural(feeds, "feed"),
    `${formatPlural(alive, "worker")} alive`,
  ].join(", ");
}

/** Describes the transaction that blocks a topic, and how long it has been open. */
export function describeBlockingTransaction(holder: Holder): string {
  if (holder.pid === null) return "A prepared transaction is open.";
  const who = holder.application || holder.user || "a session";
  const since =
    holder.openSince === null
      ? ""
      : `, open for ${formatDuration(holder.now.getTime() - holder.openSince.getTime())}`;
  return `A transaction of ${who} (server process ${holder.pid}${since}) is older than the pending events.`;
}
