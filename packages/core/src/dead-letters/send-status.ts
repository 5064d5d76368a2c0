import type { InputStatus } from "./input-status.ts";

/** How long to watch for a replayed message to fail again, unless a job overrides it. */
export const DEFAULT_RETURN_WAIT_MS = 30_000;
/** A dead-letter source counts as behind if it has not been drained for this long. */
const CAUGHT_UP_VALID_MS = 60_000;

/** The state of a source, which determines whether a repeated failure would be detected. */
export interface SourceWatch {
  readonly name: string;
  /** The source's state; absent if the project no longer declares the source. */
  readonly state?: InputStatus["state"];
  /** When the source last had nothing left to import. */
  readonly caughtUpAt: Date | null;
}

/**
 * The known status of an imported message's replay. The broker confirmed the send; only the dead-letter queue shows
 * what happened next.
 */
export interface SendStatus {
  readonly state: "sent" | "failed-again" | "not-seen-again";
  readonly sentAt: Date;
  /** The time from the send until the dead-letter queue was last fully read. */
  readonly watchedMs: number;
  /** Why a failure would currently go undetected; null if it would be detected. */
  readonly unwatched: string | null;
  /** The status as display text, such as `Not seen again in 5 min`. */
  readonly label: string;
  readonly detail: string;
}

/**
 * The facts about one replay (for a replay job, its last), and the dead-letter sources in which a new failure would
 * appear.
 */
export interface SendFacts {
  readonly sentAt: Date;
  readonly hasFailedAgain: boolean;
  readonly sources: readonly SourceWatch[];
  readonly now: Date;
  /** How long to watch for a new failure; 0 or absent for {@link DEFAULT_RETURN_WAIT_MS}. */
  readonly waitMs?: number;
  /** How many of the messages were sent while their destination had no consumer. */
  readonly withoutConsumer?: number;
  /** How many messages these facts cover; default 1. */
  readonly messages?: number;
}

const UNWATCHED = {
  paused: "is paused",
  "no-worker": "has no worker",
  failing: "cannot be read",
  missing: "has no queue",
  unknown: "has not reported yet",
} as const;

/** Decide whether a replay counts as sent, failed again or not seen again. No other code makes this decision. */
export function sendStatusOf(facts: SendFacts): SendStatus {
  const { sentAt, sources, now } = facts;
  const untilMs = sources.map(({ caughtUpAt }) => caughtUpAt?.getTime() ?? 0);
  const watchedMs = sources.length === 0 ? 0 : Math.max(0, Math.min(...untilMs) - sentAt.getTime());
  const [unwatched = null] = sources.flatMap((source) => problemOf(source, now) ?? []);
  const known = { sentAt, watchedMs, unwatched };
  if (facts.hasFailedAgain) {
    const detail = "The replayed message came back to the dead-letter queue.";
    return { ...known, state: "failed-again", label: "Failed again", detail };
  }
  const { withoutConsumer = 0, messages = 1 } = facts;
  if (withoutConsumer > 0) {
    const which =
      messages === 1
        ? "it was"
        : `${withoutConsumer} of the ${messages} ${withoutConsumer === 1 ? "was" : "were"}`;
    const reason = `no consumer was active when ${which} sent`;
    const detail = `Confirmed by the broker, but ${reason}. Check that the destination has been consumed since.`;
    return { ...known, unwatched: unwatched ?? reason, state: "sent", label: "Sent", detail };
  }
  if (unwatched === null && watchedMs >= (facts.waitMs || DEFAULT_RETURN_WAIT_MS)) {
    const detail = "Only the dead-letter queue is watched: what the service did is not known.";
    return {
      ...known,
      state: "not-seen-again",
      label: `Not seen again in ${elapsedText(watchedMs)}`,
      detail,
    };
  }
  const detail =
    unwatched === null
      ? "Confirmed by the broker. Watching the dead-letter queue for another failure."
      : `Confirmed by the broker. Another failure would not be seen now: ${unwatched}.`;
  return { ...known, state: "sent", label: "Sent", detail };
}

function problemOf({ name, state, caughtUpAt }: SourceWatch, now: Date): string | undefined {
  if (state === undefined) return `source '${name}' is no longer declared`;
  if (state !== "reading") return `source '${name}' ${UNWATCHED[state]}`;
  const isBehind = now.getTime() - (caughtUpAt?.getTime() ?? 0) > CAUGHT_UP_VALID_MS;
  return isBehind ? `source '${name}' is behind` : undefined;
}

/** Format a duration, rounded down so that the label never overstates how long the source was watched. */
function elapsedText(ms: number): string {
  const units = [
    ["d", 86_400_000],
    ["h", 3_600_000],
    ["min", 60_000],
    ["s", 1_000],
  ] as const;
  const [unit, size] = units.find(([, length]) => ms >= length) ?? ["ms", 1];
  return `${Math.floor(ms / size)} ${unit}`;
}
