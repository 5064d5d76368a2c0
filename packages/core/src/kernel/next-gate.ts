// A gate stands between a service and its callers. It closes during an outage, lets one call at a time probe the service,
// and releases the waiting calls gradually once the service answers.

/** The gate closes when this many instances have failed, and no call has been answered for `SHARED_SILENCE_MS`. */
const FAILING_MIN = 3;
const SHARED_SILENCE_MS = 2_000;
/** With fewer instances, it closes only for outage errors, and only after this long. */
const LONE_SILENCE_MS = 60_000;
const PROBE_INTERVAL_MIN_MS = 1_000;
const PROBE_INTERVAL_MAX_MS = 60_000;
const RELEASE_INTERVAL_MS = 1_000;
const FIRST_RELEASES = 2;
const RELEASES_MAX = 4_096;
const DOUBLING_MS = 5_000;
/** For how long an answer counts as evidence that the service works. A gate without failures or waiting calls also expires after it. */
const EVIDENCE_MS = 120_000;

/** After this long of outage errors while its service answers other calls, the fault is attributed to the call itself. */
export const OWN_FAULT_AFTER_MS = 600_000;

/** What is known of a service that has failed recently. Times are milliseconds since the epoch. */
export interface GateState {
  readonly failedAtMs?: number | undefined;
  readonly answeredAtMs?: number | undefined;
  /** The failures since the last answer. */
  readonly failing?: Failures | undefined;
  /** Set while the gate is closed. */
  readonly closedAtMs?: number | undefined;
  readonly nextProbeAtMs?: number | undefined;
  /** Set while a probe is in flight: when the next one starts even if no outcome has been reported. */
  readonly probeExpiresAtMs?: number | undefined;
  /** Set while an open gate releases its waiting calls. */
  readonly opening?: Opening | undefined;
}

/** Failures that no answer has followed. */
export interface Failures {
  readonly sinceMs: number;
  /** Opaque ids of the first few instances that failed. */
  readonly instanceIds: readonly string[];
  /** False if all were HTTP 500, which one broken instance may cause as well. */
  readonly hasOutageError: boolean;
}

interface Opening {
  readonly releases: number;
  readonly nextReleaseAtMs: number;
  readonly nextDoublingAtMs: number;
  /** Answers minus failures since the last doubling. */
  readonly balance: number;
}

/** The outcomes that one process has seen since its last report. Build it with {@link withOutcome}. */
export interface GateReport extends Pick<GateState, "failedAtMs" | "answeredAtMs" | "failing"> {
  /** Answers minus failures. */
  readonly balance: number;
  /** Set if the probe has ended without a request, so that the next one need not wait. */
  readonly isProbeUnused?: boolean | undefined;
}

export const EMPTY_REPORT: GateReport = { balance: 0 };

/** A refusal is an `answer` too. A `server-error` is HTTP 500. */
export type GateOutcome =
  | { readonly kind: "answer" }
  | { readonly kind: "outage" | "server-error"; readonly instanceId: string };

/** Whether calls wait for the service, and whether any of them may start now. */
export type Backlog = "none" | "delayed" | "ready";

/** A gate's next state, and the waiting calls that may start. */
export interface GateStep {
  /** Undefined once there is nothing to remember. */
  readonly state: GateState | undefined;
  /** How many waiting calls may start now. At a closed gate it is at most one, the probe. */
  readonly releases: number;
}

/** Add the outcome of an attempt to a report. */
export function withOutcome(report: GateReport, outcome: GateOutcome, nowMs: number): GateReport {
  if (outcome.kind === "answer")
    return { failedAtMs: report.failedAtMs, answeredAtMs: nowMs, balance: report.balance + 1 };
  const { kind, instanceId } = outcome;
  const added = { sinceMs: nowMs, instanceIds: [instanceId], hasOutageError: kind === "outage" };
  const failing = joinFailures(report.failing, added);
  return { ...report, failedAtMs: nowMs, failing, balance: report.balance - 1 };
}

/** Decide a gate's next state. Call it about once per second, and no later than {@link nextGateStepAtMs}. */
export function nextGate(
  before: GateState | undefined,
  report: GateReport,
  backlog: Backlog,
  nowMs: number,
): GateStep {
  const state = withReport(before ?? {}, report);
  if (backlog === "none" && nowMs >= (state.failedAtMs ?? -Infinity) + EVIDENCE_MS)
    return { state: undefined, releases: 0 };
  if (isClosed(state)) return probe(state, report, backlog, nowMs);
  // Failures whose calls have since been cancelled must not close the gate.
  const isStillFailing = report.failing !== undefined || backlog !== "none";
  if (!isStillFailing || nowMs < closingAtMs(state)) return release(state, backlog, nowMs);
  const closed = { ...state, closedAtMs: nowMs, opening: undefined };
  return {
    state: { ...closed, nextProbeAtMs: nowMs + probeIntervalMs(closed, nowMs) },
    releases: 0,
  };
}

export function isClosed(state: GateState | undefined): boolean {
  return state?.closedAtMs !== undefined;
}

/** The time between probes: a fifth of the outage's age, within limits. */
export function probeIntervalMs({ failing }: GateState, nowMs: number): number {
  const fifthMs = Math.round((nowMs - (failing?.sinceMs ?? nowMs)) / 5);
  return Math.min(PROBE_INTERVAL_MAX_MS, Math.max(PROBE_INTERVAL_MIN_MS, fifthMs));
}

/** The next time after `nowMs` at which {@link nextGate} may decide differently without a report. */
export function nextGateStepAtMs(state: GateState, nowMs: number): number | undefined {
  const { nextProbeAtMs, probeExpiresAtMs, opening, failedAtMs = -Infinity } = state;
  const times = [nextProbeAtMs, probeExpiresAtMs, opening?.nextReleaseAtMs, closingAtMs(state)];
  const later = [...times, failedAtMs + EVIDENCE_MS].map((ms = 0) => (ms > nowMs ? ms : Infinity));
  const nextMs = Math.min(...later);
  return nextMs === Infinity ? undefined : nextMs;
}

/** How much of the time between two failures of one call the service is known to have answered others. */
export function workingMsBetween(
  answeredAtMs: number | undefined,
  fromMs: number,
  toMs: number,
): number {
  if (answeredAtMs === undefined) return 0;
  return Math.max(0, Math.min(toMs, Math.min(fromMs, answeredAtMs) + EVIDENCE_MS) - fromMs);
}

function withReport(state: GateState, report: GateReport): GateState {
  const { opening, probeExpiresAtMs } = state;
  const times = {
    failedAtMs: latest(state.failedAtMs, report.failedAtMs),
    answeredAtMs: latest(state.answeredAtMs, report.answeredAtMs),
    opening: opening && { ...opening, balance: opening.balance + report.balance },
  };
  // A report can arrive after the later failures that another process has seen.
  const isAnswered = (report.answeredAtMs ?? -Infinity) >= (state.failing?.sinceMs ?? 0);
  if (isAnswered) return { ...times, failing: report.failing };
  return {
    ...state,
    ...times,
    failing: report.failing ? joinFailures(state.failing, report.failing) : state.failing,
    probeExpiresAtMs: report.failing ? undefined : probeExpiresAtMs,
  };
}

function closingAtMs({ failing, answeredAtMs = 0 }: GateState): number {
  if (failing === undefined) return Infinity;
  const silentSinceMs = Math.max(failing.sinceMs, answeredAtMs);
  if (failing.instanceIds.length >= FAILING_MIN) return silentSinceMs + SHARED_SILENCE_MS;
  return failing.hasOutageError ? silentSinceMs + LONE_SILENCE_MS : Infinity;
}

function probe(state: GateState, report: GateReport, backlog: Backlog, nowMs: number): GateStep {
  const { nextProbeAtMs = 0, probeExpiresAtMs = 0 } = state;
  const isDue = report.isProbeUnused || nowMs >= Math.max(nextProbeAtMs, probeExpiresAtMs);
  if (backlog !== "ready" || !isDue) return { state, releases: 0 };
  const next = {
    nextProbeAtMs: nowMs + probeIntervalMs(state, nowMs),
    probeExpiresAtMs: nowMs + PROBE_INTERVAL_MAX_MS,
  };
  return { state: { ...state, ...next }, releases: 1 };
}

function release(state: GateState, backlog: Backlog, nowMs: number): GateStep {
  const { opening } = state;
  if (nowMs < (opening?.nextReleaseAtMs ?? 0)) return { state, releases: 0 };
  if (backlog !== "ready") return { state: { ...state, opening: undefined }, releases: 0 };
  const nextReleaseAtMs = nowMs + RELEASE_INTERVAL_MS;
  if (opening && nowMs < opening.nextDoublingAtMs)
    return {
      state: { ...state, opening: { ...opening, nextReleaseAtMs } },
      releases: opening.releases,
    };
  const factor = opening && opening.balance < 0 ? 1 : 2;
  const releases = opening ? Math.min(RELEASES_MAX, opening.releases * factor) : FIRST_RELEASES;
  const next = { releases, nextReleaseAtMs, nextDoublingAtMs: nowMs + DOUBLING_MS, balance: 0 };
  return { state: { ...state, opening: next }, releases };
}

function joinFailures(earlier: Failures | undefined, later: Failures): Failures {
  if (earlier === undefined) return later;
  return {
    sinceMs: Math.min(earlier.sinceMs, later.sinceMs),
    instanceIds: [...new Set([...earlier.instanceIds, ...later.instanceIds])].slice(0, FAILING_MIN),
    hasOutageError: earlier.hasOutageError || later.hasOutageError,
  };
}

function latest(one: number | undefined, other: number | undefined): number | undefined {
  return one === undefined || other === undefined ? (one ?? other) : Math.max(one, other);
}
