import type { DestinationWatch } from "./destination-outage.ts";
import {
  EMPTY_REPORT,
  type GateOutcome,
  type GateState,
  isClosed,
  nextGate,
  OWN_FAULT_AFTER_MS,
  probeIntervalMs,
  withOutcome,
  workingMsBetween,
} from "./next-gate.ts";
import type { SendFailure } from "./send-failure.ts";

/** HTTP 500 is an outage only if this many subjects get it, because a broken message causes it too. */
export const SERVER_ERROR_SUBJECTS_MIN = 3;
/** If a message is accepted after it has failed for this long, the destination was overloaded or down. */
const RECOVERY_MS = 60_000;
/** A gate that has been unused for this long discards its stale state, and opens. */
const IDLE_MS = 120_000;
/** The shortest wait at a closed gate. */
const WAIT_MIN_MS = 1_000;
const BACKOFF_MAX_MS = 60_000;
const FAILING_MESSAGES_MAX = 50_000;

/**
 * The gate of one sender's destination, in the memory of one process. Once it opens, all waiting messages may be sent,
 * because a sender limits its own concurrency.
 */
export interface SendGate {
  isClosed(): boolean;
  /** The time until the next probe; 0 while the gate is open. */
  probeInMs(): number;
  /** How long a message must wait for the gate. If 0, the caller must send it, because it may be the probe. */
  admit(messageId: string): number;
  /** What is left of the backoff or the requested delay after a failure that used no attempt. */
  backoffLeftMs(messageId: string): number;
  start(messageId: string, subject: string): Send;
}

/** A send in flight, whose outcome the gate needs. */
export interface Send {
  accepted(): void;
  /** @returns whether the failure counts against the message */
  failed(failure: SendFailure, error: unknown): boolean;
}

/** A message that has failed with an outage error or HTTP 500. */
interface FailingMessage {
  readonly sinceMs: number;
  readonly failedAtMs: number;
  /** For how long the destination has accepted other messages meanwhile. */
  readonly workingMs: number;
  readonly retryAtMs: number;
}

/** @param watch - logs the start and the end of each outage */
export function createSendGate(nowMs: () => number, watch?: DestinationWatch): SendGate {
  const messages = new Map<string, FailingMessage>();
  /** The messages that have had their turn as the probe. */
  const probed = new Set<string>();
  let isTurnAwaited = false;
  let state: GateState | undefined;
  let usedAtMs = 0;
  let nextNewAtMs = 0;
  let acceptedAtMs: number | undefined;
  let recoveredAtMs = -Infinity;

  const noteUse = (atMs: number): void => {
    if (atMs - usedAtMs >= IDLE_MS) state = undefined;
    usedAtMs = atMs;
  };

  const step = (atMs: number, outcome: GateOutcome): void => {
    noteUse(atMs);
    const next = nextGate(state, withOutcome(EMPTY_REPORT, outcome, atMs), "delayed", atMs).state;
    state = next?.failing && next;
    if (!isClosed(state)) probed.clear();
  };

  /** Messages take turns, so that a broken one cannot keep the gate closed. */
  const takeProbe = (closed: GateState, id: string, atMs: number): boolean => {
    const turnEndsAtMs = (closed.nextProbeAtMs ?? 0) + probeIntervalMs(closed, atMs);
    if (probed.has(id) && isTurnAwaited && atMs < turnEndsAtMs) return false;
    const next = nextGate(closed, EMPTY_REPORT, "ready", atMs);
    if (next.releases === 0) {
      isTurnAwaited ||= !probed.has(id);
      return false;
    }
    if (probed.has(id)) probed.clear();
    probed.add(id);
    isTurnAwaited = false;
    state = next.state;
    return true;
  };

  const noteAccepted = (id: string): void => {
    if (state === undefined && messages.size === 0) return;
    acceptedAtMs = nowMs();
    step(acceptedAtMs, { kind: "answer" });
    const sinceMs = messages.get(id)?.sinceMs ?? acceptedAtMs;
    if (acceptedAtMs - sinceMs >= RECOVERY_MS) recoveredAtMs = acceptedAtMs;
    messages.delete(id);
  };

  const noteFailure = (id: string, subject: string, failure: SendFailure): boolean => {
    const atMs = nowMs();
    const isOutage = failure.kind === "outage";
    if (!isOutage && !failure.isServerError) {
      step(atMs, { kind: "answer" });
      messages.delete(id);
      return true;
    }
    step(atMs, { kind: isOutage ? "outage" : "server-error", instanceId: subject });
    const { sinceMs = atMs, failedAtMs = atMs, workingMs: before = 0 } = messages.get(id) ?? {};
    const workingMs =
      failedAtMs <= recoveredAtMs ? 0 : before + workingMsBetween(acceptedAtMs, failedAtMs, atMs);
    // Only a reply can count against the message. A connection may fail at one address while other messages reach another.
    const counts = isOutage
      ? failure.isReply === true && workingMs >= OWN_FAULT_AFTER_MS
      : !isClosed(state) || (state?.failing?.instanceIds.length ?? 0) < SERVER_ERROR_SUBJECTS_MIN;
    const backoffMs = Math.min(BACKOFF_MAX_MS, (atMs - sinceMs) / 5);
    const retryAtMs = counts ? atMs : atMs + Math.max(backoffMs, requestedWaitMs(failure));
    messages.delete(id);
    if (messages.size >= FAILING_MESSAGES_MAX) messages.delete(messages.keys().next().value ?? "");
    messages.set(id, { sinceMs, failedAtMs: atMs, workingMs, retryAtMs });
    return counts;
  };

  const probeInMs = (): number =>
    Math.max(0, Math.ceil((state?.nextProbeAtMs ?? -Infinity) - nowMs()));

  return {
    isClosed: () => isClosed(state),
    probeInMs,
    admit(id) {
      if (state === undefined) return 0;
      const atMs = nowMs();
      noteUse(atMs);
      const closed = isClosed(state) ? state : undefined;
      if (closed === undefined || takeProbe(closed, id, atMs)) return 0;
      if (messages.has(id) || atMs < nextNewAtMs) return Math.max(WAIT_MIN_MS, probeInMs());
      // In each probe interval, one message that has never failed passes too, so that broken messages do not delay healthy ones.
      nextNewAtMs = atMs + probeIntervalMs(closed, atMs);
      return 0;
    },
    backoffLeftMs(id) {
      const retryAtMs = messages.get(id)?.retryAtMs;
      return retryAtMs === undefined ? 0 : Math.max(0, retryAtMs - nowMs());
    },
    start(id, subject) {
      const wasDown = watch?.isDown();
      return {
        accepted() {
          noteAccepted(id);
          watch?.worked();
        },
        failed(failure, error) {
          const counts = noteFailure(id, subject, failure);
          // A send that began during an outage must not report a new one after that has ended.
          if (!counts && !wasDown) watch?.failed(error);
          return counts;
        },
      };
    },
  };
}

/** The cap on a delay that a destination requests, so that a mistaken `Retry-After` cannot stop a sender for days. */
const REQUESTED_MAX_MS = 3_600_000;

/** The minimum delay after a failure of a project relay or a feed, as requested by its destination. */
export function requestedWaitMs({ retryAfterMs = 0 }: SendFailure): number {
  return Math.min(retryAfterMs, REQUESTED_MAX_MS);
}
