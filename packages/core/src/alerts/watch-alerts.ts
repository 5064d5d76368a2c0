import { MissingExtraError } from "../kernel/errors.ts";
import type { Logger } from "../kernel/logger.ts";
import { requestedDelayOf } from "../kernel/retry-errors.ts";
import { errorMessage } from "../kernel/thrown.ts";
import type { AlertChannel, AlertMessage } from "./alert-channel.ts";
import type { AlertStore, ClaimedNotice, NoticeOutcome } from "./alert-store.ts";
import { evaluateRules } from "./evaluate-rules.ts";
import { LEAD_LEASE_MS } from "./raised-within.ts";
import { HostNotAllowedError, NoticeRejectedError } from "./sending/errors.ts";

const NOTICES_MAX = 20;
/**
 * How long a claimed notification is hidden from other processes. Longer than one attempt can take, so that two
 * processes never send it concurrently.
 */
const VISIBILITY_TIMEOUT_MS = 60_000;
/** How long a process ignores a notification that it cannot send. The channel may have been edited by then. */
const LEFT_TO_OTHERS_MS = 60_000;
/** So that a mistaken `Retry-After` cannot hold an alert for days. */
const RETRY_AFTER_MAX_MS = 3_600_000;
const RETENTION_MS = 90 * 86_400_000;

/**
 * The retry delays after the first, second, … failed attempt; about two hours in total. When they are used up, the
 * notification is abandoned.
 */
export const RETRY_DELAYS_MS: readonly number[] = [
  5_000, 15_000, 60_000, 300_000, 900_000, 1_800_000, 3_600_000,
];

/** Sends a notification to a channel. On failure it throws an error whose message contains no secrets. */
export type SendAlert = (
  channel: AlertChannel,
  message: AlertMessage,
  noticeId: string,
  earlier?: ClaimedNotice["earlier"],
) => Promise<void>;

export interface AlertWatchOptions {
  readonly store: AlertStore;
  /** Identifies this process as the lease owner. */
  readonly owner: string;
  readonly send: SendAlert;
  readonly logger: Logger;
}

/** What one evaluation did. */
export interface AlertEvaluation {
  readonly leads: boolean;
  readonly changes: number;
  readonly notices: number;
}

/**
 * Run one evaluation: evaluate all rules if this process is the leader, and send the due notifications. Notifications
 * are stored with their alert, so if the process crashes before sending them, the next evaluation by any process sends
 * them.
 */
export async function evaluateAlerts(
  options: AlertWatchOptions,
  now = new Date(),
): Promise<AlertEvaluation> {
  const { sending, ...look } = await beginAlertEvaluation(options, now);
  await sending;
  return look;
}

/**
 * Run one evaluation without waiting for its notifications, so that an unresponsive channel delays neither other
 * channels nor the next evaluation.
 *
 * @returns the counts, and `sending`, which resolves once every notification has been sent or rescheduled, and never
 *   rejects
 */
export async function beginAlertEvaluation(
  options: AlertWatchOptions,
  now = new Date(),
): Promise<AlertEvaluation & { readonly sending: Promise<void> }> {
  const { store, owner } = options;
  const leads = await store.lead(owner, LEAD_LEASE_MS);
  const changes = leads ? await updateAlerts(options, now) : 0;
  // Every process sends, because the leader may lack what a channel needs.
  const notices = await store.claimNotices(NOTICES_MAX, VISIBILITY_TIMEOUT_MS);
  return { leads, changes, notices: notices.length, sending: sendAll(options, notices) };
}

/** @returns the number of changes */
async function updateAlerts(
  { store, owner, logger }: AlertWatchOptions,
  now: Date,
): Promise<number> {
  const changes = await evaluateRules(store, logger, now);
  if (changes.length > 0) await store.apply(owner, changes, now);
  await store.forget(RETENTION_MS);
  return changes.length;
}

/**
 * Send the notifications concurrently. If a notification's outcome cannot be recorded, it becomes due again when its
 * claim expires.
 */
async function sendAll(
  options: AlertWatchOptions,
  notices: readonly ClaimedNotice[],
): Promise<void> {
  const sending = await Promise.allSettled(notices.map((notice) => sendAndSettle(options, notice)));
  for (const each of sending) {
    if (each.status === "fulfilled") continue;
    options.logger.warn("could not record the result of an alert notification", {
      error: each.reason,
    });
  }
}

async function sendAndSettle(options: AlertWatchOptions, notice: ClaimedNotice): Promise<void> {
  const outcome = await attemptSend(options, notice);
  const { id, channelId, attempts } = notice;
  if (outcome.kind !== "sent") {
    options.logger.warn("could not send an alert notification", {
      notice: id,
      channel: channelId,
      attempts,
      outcome: "isLeftToOthers" in outcome ? "left to another process" : outcome.kind,
      reason: outcome.error,
    });
  }
  await options.store.settleNotice(id, outcome);
}

async function attemptSend(
  { send }: AlertWatchOptions,
  notice: ClaimedNotice,
): Promise<NoticeOutcome> {
  const { channel, problem, message, id, publicId = id, attempts, earlier } = notice;
  if (problem !== undefined) return leftToOthers(problem);
  if (channel === undefined) return { kind: "gave up", error: "the channel was deleted" };
  try {
    await send(channel, message, publicId, earlier);
    return { kind: "sent" };
  } catch (error) {
    if (error instanceof MissingExtraError || error instanceof HostNotAllowedError)
      return leftToOthers(error.message);
    if (error instanceof NoticeRejectedError) return { kind: "gave up", error: error.message };
    return outcomeOfFailure(attempts, errorMessage(error), requestedDelayOf(error, new Date())?.ms);
  }
}

function leftToOthers(error: string): NoticeOutcome {
  return { kind: "again", error, delayMs: LEFT_TO_OTHERS_MS, isLeftToOthers: true };
}

/**
 * Retry a failed attempt after the next delay in `RETRY_DELAYS_MS`, or later if the receiver has asked for that. Stop
 * retrying once the delays are used up.
 */
export function outcomeOfFailure(attempts: number, error: string, retryAfterMs = 0): NoticeOutcome {
  const scheduledMs = RETRY_DELAYS_MS[attempts - 1];
  if (scheduledMs === undefined) return { kind: "gave up", error };
  const delayMs = Math.max(scheduledMs, Math.min(retryAfterMs, RETRY_AFTER_MAX_MS));
  return { kind: "again", error, delayMs };
}
