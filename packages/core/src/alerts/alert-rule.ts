import type { Harm, IncidentFacts, Severity } from "./incident-facts.ts";

/**
 * The signals that a rule can monitor. Each is measured per machine, consumer, project or input:
 *
 * - `incident`: the sagas or messages that need a person at each step, and each problem of the engine
 * - `new-letter`: a consumer's open dead letters that were created, or recurred, within the last five minutes
 * - `stuck-compensation`: a machine's compensating instances that have no call or timer to advance them
 * - `overdue`: a machine's instances that are older than the sum of their chart's timeouts, have an overdue timer, or are in an overdue state
 * - `oldest-waiting`: the age in seconds of the oldest due item of any kind, such as a delivery, a feed's event or a
 *   schedule's run
 * - `no-worker`: 1 if a project has no live worker, otherwise 0
 * - `failed-sagas`: a machine's sagas that failed within the last hour, in groups whose failure rate rose within the
 *   last five minutes
 * - `source-failing`: seconds for which no worker has been able to read a dead-letter source or an intake
 * - `compensation-ratio`: the compensated share (0 to 1) of a machine's instances that ended within the last hour, once
 *   at least
 *   {@link RATIO_ENDED_MIN} have ended
 */
export const ALERT_SIGNALS = [
  "new-letter",
  "stuck-compensation",
  "overdue",
  "oldest-waiting",
  "no-worker",
  "compensation-ratio",
  "source-failing",
  "failed-sagas",
  "incident",
] as const;

export type AlertSignal = (typeof ALERT_SIGNALS)[number];

/**
 * The minimum number of ended instances for which `compensation-ratio` is reported. A smaller sample is not meaningful.
 */
export const RATIO_ENDED_MIN = 10;

/**
 * Hours during which no notifications are sent. An alert raised in that time is sent when the quiet hours end, if it is
 * still active.
 */
export interface QuietHours {
  /** The start time in `zone`, such as `22:00`. */
  readonly from: string;
  /** The end time in `zone`, such as `07:00`. A time earlier than `from` means the next day. */
  readonly to: string;
  /** An IANA time zone, such as `Europe/Berlin`. */
  readonly zone: string;
}

/** A signal to monitor, and the channels to notify. */
export interface AlertRule {
  readonly id: string;
  readonly name: string;
  readonly signal: AlertSignal;
  /** The alert is raised at or above this value. */
  readonly threshold: number;
  /** Restricts the rule to this consumer or project, or to this machine and its child sagas. */
  readonly machineId: string | undefined;
  /** Channel ids. */
  readonly channels: readonly string[];
  readonly quiet: QuietHours | undefined;
  readonly enabled: boolean;
}

/** The current value of one signal for one machine, consumer or project. A missing reading means zero. */
export interface AlertReading {
  readonly signal: AlertSignal;
  readonly subject: string;
  readonly value: number;
  /** The names, besides the subject, to which a rule can be limited. */
  readonly owners?: readonly string[];
  /** Replaces the signal's general summary. */
  readonly summary?: string;
  /** The serious harms among new dead letters. Each notifies, even if the alert is already open. */
  readonly harms?: readonly Harm[];
  /** Their counts, in words. */
  readonly impact?: string;
}

/** What the channels of an alert already know. Only the alert of an incident has more than `harms`. */
export interface Announced {
  readonly harms: readonly Harm[];
  /** When they were last notified. */
  readonly atMs?: number;
  /** The lowest count of its worst harm since then. */
  readonly count?: number;
  /** The places that it stands for, as last seen. */
  readonly rows?: readonly PlaceTrace[];
  /** When they were last paged. */
  readonly pagedAtMs?: number;
  /** Set if it takes the further places of an outage. */
  readonly isShared?: boolean;
}

/** What an alert stores of a place. It has no business data. Release 0.8 stored one for each row, without the optional fields. */
export interface PlaceTrace {
  readonly place: string;
  /** Worst first. Empty for a while after the place has recovered. */
  readonly harms: readonly Harm[];
  /** For `error` and `critical`, while it has or recently had that severity. */
  readonly levels?: Partial<Record<Severity, LevelTrace>>;
  /** What release 0.8 stored instead: the time of the last failure. */
  readonly lastAtMs?: number;
}

interface LevelTrace {
  /** Its sagas and messages at this severity. */
  readonly count: number;
  /** When their number last grew, or the outage was last seen. */
  readonly activeAtMs: number;
}

/** An alert that has not recovered. */
export interface OpenAlert {
  readonly id: string;
  readonly ruleId: string;
  readonly subject: string;
  readonly value: number;
  /** How long the value has been back below the threshold, in ms; undefined while the rule is still breached. */
  readonly silentMs: number | undefined;
  /** Whether a dead letter that this alert reported is still open. */
  readonly hasOpenLetters?: boolean;
  /** Whether it reports a missing worker, and was raised soon after another such alert had recovered. */
  readonly isCrashLoop?: boolean;
  /** The ids of the channels that were added to its rule after it was raised, and have not been notified. */
  readonly lateChannels?: readonly string[];
  readonly announced?: Announced | null;
  readonly incident?: IncidentFacts | null;
}
