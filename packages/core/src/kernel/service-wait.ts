// Why a call waits for its service, and the text that every interface shows for it. Browser-safe.

/** Why a call waits for its service. It holds only declared names and times, so it can be shown to a customer. */
export interface ServiceWait {
  /** `recovery`: the outage or pause has ended, and the waiting calls start gradually. */
  readonly kind: "outage" | "pause" | "recovery";
  /** `booking/hotel`, or the name of a limit. */
  readonly service: string;
  /** In ISO 8601: when the pause ends, or when the unavailable service is next called. Absent if that is not known. */
  readonly until?: string;
}

/** A wait as operators see it. */
export interface DetailedWait extends ServiceWait {
  readonly pausedBy?: string;
  readonly reason?: string;
}

/** What a store holds about the target that a call waits for. */
export interface StoredWait {
  readonly target: string;
  /** The current pause. */
  readonly pause?: {
    readonly pausedBy: string;
    readonly reason: string;
    readonly endsAtMs?: number | null | undefined;
  } | null;
  /** Set while the gate is closed. */
  readonly outage?: { readonly nextProbeAtMs?: number | null | undefined } | null;
}

/** A target without its kind: `booking/hotel` for `service:booking/hotel`. */
export function serviceOfTarget(target: string): string {
  return target.slice(target.indexOf(":") + 1);
}

/** A pause takes precedence, because no call is made during it. */
export function serviceWaitOf({ target, pause, outage }: StoredWait): ServiceWait {
  const untilMs = pause ? pause.endsAtMs : outage?.nextProbeAtMs;
  return {
    kind: pause ? "pause" : outage ? "outage" : "recovery",
    service: serviceOfTarget(target),
    ...(typeof untilMs === "number" && { until: new Date(untilMs).toISOString() }),
  };
}

/** See {@link DetailedWait}. */
export function detailedWaitOf(stored: StoredWait): DetailedWait {
  const { pause } = stored;
  return {
    ...serviceWaitOf(stored),
    ...(pause && { pausedBy: pause.pausedBy, reason: pause.reason }),
  };
}

/** `booking › hotel` */
export function serviceLabel(service: string): string {
  return service.replace("/", " › ");
}

/** `booking › hotel, which is unavailable`, to follow "waits for". */
export function awaitedServiceText({ kind, service, pausedBy, reason }: DetailedWait): string {
  const states = {
    outage: "is unavailable",
    pause: `${pausedBy} has paused (${reason})`,
    recovery: "is available again",
  };
  return `${serviceLabel(service)}, which ${states[kind]}`;
}

/**
 * What ends a wait, as a clause: `the pause ends in 2 h`.
 *
 * @param when - formats a time together with its preposition
 */
export function waitOutlookText(
  { kind, until }: ServiceWait,
  when = (time: Date): string => `at ${time.toISOString()}`,
): string {
  const time = until && when(new Date(until));
  if (kind === "recovery") return "the waiting calls start gradually";
  if (kind === "outage") return `the next attempt to reach it is due ${time ?? "now"}`;
  return time ? `the pause ends ${time}` : "the pause lasts until an operator resumes the service";
}
