import type { BrokerDelivery } from "../brokers/broker.ts";
import { findBrokerId, jsonFormOf } from "../brokers/json-mapping.ts";
import { messageDigest } from "../brokers/message-identity.ts";
import type { LetterCapture } from "../dead-letters/capture.ts";
import type { NewDeadLetter } from "../dead-letters/letter.ts";
import { possibleDuplicateLetter } from "../dead-letters/possible-duplicate-letter.ts";
import type { Clock } from "../kernel/clock.ts";
import type { IntakeStore, ReceivedEvent } from "../ports/intake-store.ts";
import { fromName, type IntakeDefinition, intakeTopic } from "../projects/intake.ts";
import { receivedEventOf } from "./received-event.ts";
import { judgeSightings, type Sighting } from "./recent-messages.ts";

/** An intake's window, which bounds the unacknowledged messages of a broker that reports no prefetch. */
const DEFAULT_PREFETCH = 500;
const DIGEST_DIGITS = 32;

interface ReceiveParts {
  readonly project: string;
  readonly intake: IntakeDefinition;
  readonly store: IntakeStore;
  readonly capture: LetterCapture;
  readonly clock: Clock;
}

/**
 * Store a batch as events. The inbox cannot recognise the redelivery of a message without an id, so one that equals a
 * recently stored message becomes a dead letter instead.
 */
export async function receiveBatch(
  { project, intake, store, capture, clock }: ReceiveParts,
  batch: readonly BrokerDelivery[],
  storedAtMs: number | undefined,
): Promise<void> {
  const topic = intakeTopic(intake);
  const all = batch.map((delivery) => ({
    delivery,
    event: receivedEventOf(topic, delivery),
    sighting: findSighting(intake, delivery),
  }));
  if (all.every(({ sighting }) => !sighting)) {
    const events = all.map(({ event }) => event);
    await store.receive(events, storedAtMs);
    return;
  }
  const origin = { broker: intake.broker.name, from: fromName(intake) };
  const name = `${topic} ${origin.broker} ${origin.from}`;
  await store.receiveUnidentified(name, storedAtMs, (stored, nowMs) => {
    // The broker redelivers what a closed channel held, and another worker may have stored that by now.
    const held = all.filter(({ delivery }) => !delivery.channel?.isClosed());
    const sightings = held.flatMap(({ sighting }) => sighting ?? []);
    const { recent, verdicts } = judgeSightings(stored, sightings, nowMs);
    const verdictOf = new Map(sightings.map((sighting, at) => [sighting, verdicts[at]]));
    const events: ReceivedEvent[] = [];
    const deadLetters: NewDeadLetter[] = [];
    for (const { event, sighting } of held) {
      const verdict = sighting && verdictOf.get(sighting);
      if (verdict === undefined || verdict.kind === "new") events.push(event);
      if (verdict?.kind !== "suspect") continue;
      const facts = { project, origin, ...event, equalId: verdict.eventId, at: clock.now() };
      const letter = possibleDuplicateLetter(facts, capture);
      deadLetters.push(letter);
      // Without a seal key, only an event can keep the unmasked data. This topic has no consumer.
      if (letter.sealed === undefined) events.push({ ...event, topic: `${topic}.redelivered` });
    }
    return { recent, events, deadLetters };
  });
}

/** Undefined if the event's id is known to be the same on every delivery. */
function findSighting(
  { decode }: IntakeDefinition,
  delivery: BrokerDelivery,
): Sighting | undefined {
  const { envelope, isStructured, attempt, channel } = delivery;
  if (decode === undefined || isStructured || jsonFormOf(decode)?.attributes.id) return undefined;
  const raw = delivery.raw?.();
  if (raw === undefined || findBrokerId(raw) !== undefined) return undefined;
  return {
    digest: messageDigest(raw).slice(0, DIGEST_DIGITS),
    eventId: envelope.id,
    isRedelivery: attempt > 0,
    channelId: channel?.id,
    prefetch: channel?.prefetch ?? DEFAULT_PREFETCH,
  };
}
