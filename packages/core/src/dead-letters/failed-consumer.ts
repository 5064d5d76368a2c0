// Which service an imported message failed in. docs/how-to/dead-letter-sources.md states these rules for users.

import type { Failure } from "../brokers/dead-letter-queue.ts";
import { exchangeOfDestination } from "../brokers/rabbitmq/rabbitmq-names.ts";
import type { MessageOrigin } from "./stored-message.ts";

/** The service that rejected an imported message, if it is not the one that has the source's name. */
export interface RejectedBy {
  readonly name: string;
  /** False if `name` is only that of a queue or group, which may still belong to the source's service. */
  readonly isDeclared: boolean;
}

/** The brokers on which a message's origin is its consumer's queue. */
const QUEUE_BROKERS = ["rabbitmq", "sqs"];

/** The queue or group in which a message failed; undefined if it names none, or if the dead-letter queue is that queue's own. */
export function findFailedConsumer(
  { origin, consumer }: Failure,
  { broker, from }: MessageOrigin,
): string | undefined {
  if (origin === undefined || !QUEUE_BROKERS.includes(broker)) return consumer;
  const isExchange = exchangeOfDestination(origin) !== undefined;
  return isExchange || includesWords(from, origin) ? undefined : origin;
}

/** @param services - the names of the observers, receivers and imported documents */
export function findRejectedBy(
  source: string,
  failedConsumer: string | null | undefined,
  services: readonly string[],
): RejectedBy | undefined {
  if (!failedConsumer) return undefined;
  // Another service's name must match whole, because a queue such as `payments.mailer` also names what it reads.
  const words = wordsOf(failedConsumer);
  const name = [source, ...services].find((one) => wordsOf(one) === words);
  if (name !== undefined) return name === source ? undefined : { name, isDeclared: true };
  return includesWords(failedConsumer, source)
    ? undefined
    : { name: failedConsumer, isDeclared: false };
}

function includesWords(name: string, part: string): boolean {
  return ` ${wordsOf(name)} `.includes(` ${wordsOf(part)} `);
}

/** `Shop.BillingService` gives `shop billing service`. */
function wordsOf(name: string): string {
  const spaced = name.replace(/(?<=\p{Ll})(?=\p{Lu})|[^\p{L}\p{N}]+/gu, " ");
  return spaced.trim().toLowerCase();
}
