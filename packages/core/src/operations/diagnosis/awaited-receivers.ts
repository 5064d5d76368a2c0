// Which receivers a step waits for. Browser-safe.

import type { ReceiverDefinition } from "../../projects/project.ts";
import type { TiedEvent, TopicEvent } from "./usually.ts";

interface AwaitingStep {
  /** The types that its orders have had. */
  readonly types: readonly TopicEvent[];
  /** The event that the next one answers, or else the last. */
  readonly trigger: TiedEvent;
  /** The most frequent first. */
  readonly next: readonly TopicEvent[];
}

/**
 * The receivers that must act for an order to leave a step: the sender of a next type, if it receives one of the step's
 * types, or else the receivers of the trigger. One that receives the next type too, such as an audit log, counts only if there
 * is no other.
 */
export function awaitedReceivers<
  Receiver extends Pick<ReceiverDefinition, "name" | "topic" | "types">,
>({ types, trigger, next }: AwaitingStep, receivers: readonly Receiver[]): Receiver[] {
  const triggers = [trigger, ...(trigger.tiedWith ?? [])];
  const senders = receivers.filter(({ name }) => next.some(({ service }) => service === name));
  const triggered = receivers.filter((one) => receivesAny(one, triggers));
  const isFollower = ({ name }: Receiver): boolean =>
    receivers.some((one) => one.name === name && receivesAny(one, next.slice(0, 1)));
  const choices = [
    senders.filter((one) => triggered.includes(one)),
    senders.filter((one) => receivesAny(one, types)),
    triggered.filter((one) => !isFollower(one)),
  ];
  return choices.find(({ length }) => length > 0) ?? triggered;
}

export function receivesAny(
  receiver: Pick<ReceiverDefinition, "topic" | "types">,
  events: readonly TopicEvent[],
): boolean {
  return events.some(
    ({ topic, event }) => receiver.topic === topic && receiver.types.includes(event),
  );
}
