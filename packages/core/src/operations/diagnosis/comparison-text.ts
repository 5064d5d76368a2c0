// Describes an observed order's wait: one sentence with the facts, and at most one with a caveat. Browser-safe.

import { plural } from "../../kernel/plural.ts";
import { candidatesText, receiverText } from "../../receivers/receiver-text.ts";
import { mayBeQuiet } from "./step-summary.ts";
import type { AwaitedReceiver, Comparison, Usually } from "./usually.ts";
import {
  afterText,
  isInQueue,
  newAddressesText,
  pauseText,
  spanText,
  UNCONFIRMED_TEXT,
  usuallySentences,
} from "./usually-text.ts";

interface ComparisonSentences {
  readonly sentences: readonly string[];
  /** Whether the order is quiet or in a stuck queue. The diagnosis then consists of `sentences` alone. */
  readonly isStalled: boolean;
}

export function comparisonSentences(subject: string, comparison: Comparison): ComparisonSentences {
  const { usually, receivers = [], newAddresses } = comparison;
  if (usually === undefined) return { sentences: [pauseText(comparison) ?? ""], isStalled: false };
  if (isInQueue(receivers) && usually.verdict !== "usual-end")
    return { sentences: [waitingSentence(subject, usually, receivers)], isStalled: true };

  const isLate = usually.verdict === "quiet" || mayBeQuiet(usually);
  const named = receivers.filter(
    ({ isBlocking, message }) => isLate || (isBlocking && message === "waiting"),
  );
  const [only] = named.length > 0 && receivers.length === 1 ? named : [];
  const [fact = "", unknown] = usuallySentences(subject, usually, only && whereaboutsOf(only));
  const hasCandidates = named.length > 0 && only === undefined;
  const doubt = [
    hasCandidates && `The cause may be ${candidatesText(receivers)}.`,
    newAddressesText(newAddresses),
    unknown,
    usually.isUnconfirmed && UNCONFIRMED_TEXT,
  ].find(Boolean);
  return { sentences: doubt ? [fact, doubt] : [fact], isStalled: usually.verdict === "quiet" };
}

function waitingSentence(
  subject: string,
  usually: Usually,
  holding: readonly AwaitedReceiver[],
): string {
  const others = Math.max(...holding.map((one) => one.orders ?? 1)) - 1;
  const order = `${subject} (${afterText(usually)}, ${spanText(usually.waitedMs, Math.floor)} ago)`;
  const who = others > 0 ? `${order} and ${plural(others, "other order")} are` : `${order} is`;
  return `${who} waiting for ${candidatesText(holding)}.`;
}

/** A broker counts an expired message like a consumed one, and RabbitMQ does not count one that a consumer holds. */
function whereaboutsOf(receiver: AwaitedReceiver): string {
  const { message, address } = receiver;
  if (message === "consumed")
    return `, and its message was consumed from ${address} or has expired`;
  if (message === "delivered") return `, and its message was delivered to a consumer of ${address}`;
  return `, and its message was sent to ${receiverText(receiver)}`;
}
