import type { Message } from "../envelope/messages/message.ts";
import { InvalidConfigError } from "../kernel/errors.ts";
import { checkScheduleKey, checkScheduleTime } from "../ports/schedule-store.ts";

/** When a message can first be claimed: after a delay or at a time, by the store's clock. Default: immediately. */
export interface OutgoingTime {
  readonly delayMs?: number;
  /** The time at which the message becomes claimable; an alternative to `delayMs`. */
  readonly deliverAt?: Date;
}

/** The stored fields of a message; `createMessage` builds them from an application's object. */
export type OutgoingMessage = Pick<Message, "topic" | "key" | "payload" | "headers"> &
  Partial<Pick<Message, "id">> &
  OutgoingTime;

/** A message with a name that is unique on its topic, by which it can be replaced or cancelled. */
export type OutgoingTimer = OutgoingMessage & { readonly timerId: string };

/** How to handle a timer whose name is already pending or in flight. */
export interface TimerOptions {
  /**
   * `replace` (the default) replaces the existing timer, so a consumer that has claimed it can no longer settle it.
   * `keep` leaves the existing timer in place.
   */
  readonly whereSet?: "replace" | "keep";
}

/**
 * Validate delayed messages. A delayed message may not have a key, because it would block the later messages of that
 * key, and would not itself be blocked by a message in flight.
 *
 * @throws {InvalidConfigError} naming the first invalid setting
 */
export function checkOutgoing(messages: readonly OutgoingMessage[]): void {
  for (const message of messages) {
    const { delayMs, deliverAt, key } = message;
    if (delayMs === undefined && deliverAt === undefined) continue;
    checkScheduleTime({ delayMs, deliverAt });
    refuseKey(key);
  }
}

/**
 * Validate timers, keep one per id, and sort them so that concurrent callers lock them in the same order and cannot
 * deadlock.
 *
 * @throws {InvalidConfigError} naming the first invalid setting
 */
export function planTimers(
  timers: readonly OutgoingTimer[],
  { whereSet = "replace" }: TimerOptions,
): readonly OutgoingTimer[] {
  if (whereSet !== "replace" && whereSet !== "keep") {
    throw new InvalidConfigError("whereSet", `must be replace or keep, got '${whereSet}'`);
  }
  const byName = new Map<string, OutgoingTimer>();
  for (const timer of timers) {
    checkOutgoing([timer]);
    refuseKey(timer.key);
    checkScheduleKey("timerId", timer.timerId);
    const name = `${timer.topic}\0${timer.timerId}`;
    if (whereSet === "replace" || !byName.has(name)) byName.set(name, timer);
  }
  return [...byName].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, timer]) => timer);
}

function refuseKey(key: string | null | undefined): void {
  if (key === undefined || key === null) return;
  const why =
    "must not be set on a delayed message, which would block later messages with the same key";
  throw new InvalidConfigError("key", `${why}, got '${key}'`);
}
