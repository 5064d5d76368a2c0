// The wording of an observed order's wait: what the broker reports, then what similar orders did. Browser-safe.

import { plural } from "../../kernel/plural.ts";
import { receiverText } from "../../receivers/receiver-text.ts";
import { mayBeQuiet } from "./step-summary.ts";
import type { AwaitedReceiver, Comparison, Usually } from "./usually.ts";
import {
  afterText,
  newAddressesText,
  pauseText,
  spanText,
  UNCONFIRMED_TEXT,
  usuallySentences,
  usualText,
} from "./usually-text.ts";

interface ComparisonSentences {
  /** The broker's fact, which comes before all else. */
  readonly first: readonly string[];
  readonly rest: readonly string[];
}

export function comparisonSentences(subject: string, comparison: Comparison): ComparisonSentences {
  const { usually, receivers = [], newAddresses } = comparison;
  if (usually === undefined) return { first: [], rest: [pauseText(comparison) ?? ""] };
  const holding = receivers.filter(({ message }) => message === "waiting");
  const unobserved = newAddressesText(newAddresses) ?? "";
  if (holding.length > 0 && usually.verdict === "usual-end") {
    const where = holding.map(receiverText).join(", and in ");
    const first = [`The last message for ${subject} waits in ${where}.`];
    return { first, rest: usuallySentences(subject, usually) };
  }
  if (holding.length > 0)
    return { first: waitingSentences(subject, usually, holding), rest: [unobserved] };

  const named = usually.verdict === "quiet" || mayBeQuiet(usually) ? receivers : [];
  const hasLeft = ({ message }: AwaitedReceiver) => ["consumed", "delivered"].includes(message);
  // With several receivers, one that still has the message may be the one that matters.
  const first = named.length > 0 && named.every(hasLeft) ? [leftSentence(subject, named)] : [];
  return {
    first,
    rest: [
      ...usuallySentences(subject, usually),
      usually.isUnconfirmed ? UNCONFIRMED_TEXT : "",
      ...(first.length > 0 ? [] : named).map((one) => `It was sent to ${receiverText(one)}.`),
      unobserved,
    ],
  };
}

function waitingSentences(
  subject: string,
  usually: Usually,
  holding: readonly AwaitedReceiver[],
): readonly string[] {
  const orders = Math.max(...holding.map((one) => one.orders ?? 1));
  const who = orders > 1 ? `${plural(orders, "order")} are` : `${subject} is`;
  const since = `since ${afterText(usually)}, ${spanText(usually.waitedMs, Math.floor)} ago`;
  const isSinceLast = holding.some(({ hasEarlierEvent }) => !hasEarlierEvent);
  return [
    `${who} waiting for ${holding.map(receiverText).join(", and for ")}.`,
    `${orders > 1 ? subject : "It"} has ${isSinceLast ? "waited there" : "had no event"} ${since}.`,
    usualText(usually),
  ];
}

/** A broker counts an expired message like a consumed one, and RabbitMQ does not count one that a consumer holds. */
function leftSentence(subject: string, receivers: readonly AwaitedReceiver[]): string {
  const addresses = receivers.map(({ address }) => address).join(" and ");
  return receivers.every(({ message }) => message === "consumed")
    ? `The message for ${subject} was consumed from ${addresses}, or has expired there, and nothing followed.`
    : `The message for ${subject} was delivered to a consumer of ${addresses}, and nothing followed.`;
}
