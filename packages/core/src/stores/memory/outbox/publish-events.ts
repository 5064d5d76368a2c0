import { encodeEnvelope } from "../../../envelope/encode-envelope.ts";
import type { Envelope } from "../../../envelope/envelope.ts";
import { asPriority, PRIORITY_EXTENSION } from "../../../kernel/priority.ts";
import { instanceKeyOf } from "../../../projects/instance-key.ts";
import { ANY_TYPE, machineOfTopic } from "../../../projects/names.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { EventRow, SubscriptionRow } from "../rows.ts";
import { shardOf } from "../shard-of.ts";
import { keyOf } from "../table.ts";

/** An envelope to publish to a topic. */
export interface OutgoingEvent {
  readonly topic: string;
  readonly envelope: Envelope;
  /** The envelope's original text, if it must be stored byte for byte. */
  readonly text?: string;
  /** The revision of the publishing instance's step; absent for external events. */
  readonly revision?: number;
  /** See `EventWrite`. */
  readonly unmasked?: Envelope;
}

/** The rows that publishing wrote. An envelope without subscribers is an event without deliveries. */
export interface PublishedCounts {
  readonly events: number;
  readonly deliveries: number;
}

/** Atomically store envelopes and a delivery for each subscriber. */
export function insertEvents(
  db: MemoryDatabase,
  events: readonly OutgoingEvent[],
  direction: EventRow["direction"],
  storedAtMs?: number,
): PublishedCounts {
  return db.transaction(() => {
    const consumers = events.flatMap((event) => insertEvent(db, event, direction, storedAtMs));
    return { events: events.length, deliveries: consumers.length };
  });
}

/**
 * Store the events that a step publishes.
 *
 * @returns the projects that received deliveries
 */
export function insertStepEvents(
  db: MemoryDatabase,
  events: readonly OutgoingEvent[],
): readonly string[] {
  return events.flatMap((event) =>
    insertEvent(db, event, "published").map(({ project }) => project),
  );
}

/**
 * Store a scheduled event that is due.
 *
 * @param storedAtMs - when the event became due
 */
export function insertScheduledEvent(
  db: MemoryDatabase,
  event: OutgoingEvent,
  direction: EventRow["direction"],
  storedAtMs: number,
): void {
  insertEvent(db, event, direction, storedAtMs);
}

/** The lanes of the machines that would receive an event. */
export function machineLanesOf(
  db: MemoryDatabase,
  { topic, envelope, text = encodeEnvelope(envelope) }: OutgoingEvent,
): readonly { readonly sink: string; readonly subject: string }[] {
  const event = { envelope: text, subject: eventKeyOf(db, topic, envelope, text) };
  return consumersOf(db, topic, envelope.type)
    .filter(({ kind }) => kind === "queue")
    .map(({ sink, keyFrom }) => ({ sink, subject: deliveryKeyOf(event, keyFrom) }));
}

function consumersOf(db: MemoryDatabase, topic: string, type: string): readonly SubscriptionRow[] {
  return (
    directConsumer(db, topic, type) ?? matchingSubscriptions(db.subscriptions.rows(), topic, type)
  );
}

function eventKeyOf(db: MemoryDatabase, topic: string, envelope: Envelope, text: string): string {
  return instanceKeyOf(text, db.topics.get(topic)?.keyFrom) ?? envelope.subject ?? "";
}

function deliveryKeyOf(
  { subject, envelope }: Pick<EventRow, "subject" | "envelope">,
  keyFrom: SubscriptionRow["keyFrom"],
): string {
  return keyFrom === undefined ? subject : (instanceKeyOf(envelope, keyFrom) ?? "");
}

function insertEvent(
  db: MemoryDatabase,
  { topic, envelope, text = encodeEnvelope(envelope), revision, unmasked }: OutgoingEvent,
  direction: EventRow["direction"],
  storedAtMs?: number,
): readonly SubscriptionRow[] {
  const { id, type } = envelope;
  const consumers = consumersOf(db, topic, type);
  const row: EventRow = {
    seq: db.next("event"),
    atMs: db.nowMs(),
    id,
    source: envelope.source,
    type,
    subject: eventKeyOf(db, topic, envelope, text),
    topic,
    direction,
    revision,
    envelope: text,
    ...(unmasked && {
      unmasked: { sender: unmasked.machineid ?? "", text: encodeEnvelope(unmasked) },
    }),
  };
  db.events.put(keyOf(row.seq), row);
  if (db.eventsById.get(id) === undefined) db.eventsById.put(id, row);
  if (consumers.length === 0) db.untaken.put(keyOf(row.seq), row);
  const priority = asPriority(envelope.extensions[PRIORITY_EXTENSION]);
  for (const consumer of consumers) insertDelivery(db, row, { priority, ...consumer }, storedAtMs);
  return consumers;
}

/**
 * Store a text that is not a valid envelope, as an external writer might, so that its project dead-letters it.
 *
 * @returns the id of its delivery
 */
export function insertText(
  db: MemoryDatabase,
  project: string,
  topic: string,
  envelope: string,
): string {
  return db.transaction(() => {
    const row: EventRow = {
      seq: db.next("event"),
      atMs: db.nowMs(),
      id: "",
      source: "",
      type: "",
      subject: "",
      topic,
      direction: "received",
      revision: undefined,
      envelope,
    };
    db.events.put(keyOf(row.seq), row);
    return insertDelivery(db, row, { project, sink: project, kind: "queue" });
  });
}

/**
 * The subscriptions that receive an event type. A type that a project routes goes to that route's machine; any other
 * type goes to the project's `*` subscription, if it has one. Relays on `*` receive every type.
 */
function matchingSubscriptions(
  subscriptions: readonly SubscriptionRow[],
  topic: string,
  type: string,
): readonly SubscriptionRow[] {
  const onTopic = subscriptions.filter((subscription) => subscription.topic === topic);
  const isRouted = (project: string) =>
    onTopic.some(
      (other) => other.project === project && other.kind === "queue" && other.type === type,
    );
  return onTopic.filter(
    (subscription) =>
      subscription.type === type ||
      (subscription.type === ANY_TYPE &&
        (subscription.kind === "relay" || !isRouted(subscription.project))),
  );
}

function directConsumer(
  db: MemoryDatabase,
  topic: string,
  type: string,
): readonly SubscriptionRow[] | undefined {
  const machine = db.machines.get(machineOfTopic(topic) ?? "");
  return (
    machine && [
      {
        topic,
        type,
        project: machine.project,
        sink: machine.machineId,
        kind: "queue",
        event: null,
      },
    ]
  );
}

/** An event's envelope as a machine receives it: unmasked only if the machine belongs to the publisher's project. */
export function receivedEnvelope(
  db: MemoryDatabase,
  { envelope, unmasked }: EventRow,
  machineId: string | undefined,
): string {
  if (unmasked === undefined || machineId === undefined) return envelope;
  const [from, to] = [unmasked.sender, machineId].map((id) => db.machines.get(id)?.project);
  return to !== undefined && to === from ? unmasked.text : envelope;
}

function insertDelivery(
  db: MemoryDatabase,
  event: EventRow,
  consumer: Pick<SubscriptionRow, "project" | "sink" | "kind" | "keyFrom" | "priority">,
  storedAtMs = event.atMs,
): string {
  const { topic, type } = event;
  const { project, sink, kind, keyFrom, priority } = consumer;
  const envelope = receivedEnvelope(
    db,
    event,
    kind === "queue" && sink !== project ? sink : undefined,
  );
  const subject = deliveryKeyOf(event, keyFrom);
  const id = db.next("delivery");
  db.deliveries.put(keyOf(id), {
    id,
    project,
    shard: shardOf(subject),
    sink,
    kind,
    subject,
    topic,
    type,
    envelopeId: event.id,
    eventSeq: event.seq,
    envelope,
    storedAtMs,
    priority,
    dueAtMs: db.nowMs(),
    deliveries: 0,
    attempts: 0,
    errors: [],
  });
  db.wake(project);
  return String(id);
}
