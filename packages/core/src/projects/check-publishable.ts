import { checkIndexable } from "../envelope/check-indexable.ts";
import { encodeEnvelope } from "../envelope/encode-envelope.ts";
import type { Envelope } from "../envelope/envelope.ts";
import { EnvelopeCorruptError } from "../envelope/errors.ts";
import { isImpossibleTime } from "../envelope/rfc3339.ts";
import { readShare, requireOwnSubject } from "../kernel/share.ts";
import { instanceKeyOf } from "./instance-key.ts";
import { ANY_TYPE } from "./names.ts";
import type { Subscription } from "./subscriptions.ts";

/** Where the events of a topic get their instance keys, and who consumes them. */
export interface TopicRouting {
  readonly keyFrom: string | null;
  /** The database's share, such as `1/4`. */
  readonly share?: string | null;
  readonly subscriptions: readonly Pick<Subscription, "type" | "kind" | "keyFrom">[];
}

/**
 * Validation for entry points that can report an error to the producer: HTTP and the CLI.
 *
 * @throws {EnvelopeCorruptError} if an attribute is too long, the time is not a real date, or a required instance key
 *   is missing
 * @throws {ForeignSubjectError} if another database has the instance that the event is for
 */
export function checkPublishable(envelope: Envelope, routing?: TopicRouting): void {
  checkIndexable(envelope);
  if (envelope.time !== undefined && isImpossibleTime(envelope.time)) {
    throw new EnvelopeCorruptError("time", "names a day or time that does not exist");
  }
  if (envelope.subject && envelope.subject.trim() === "") {
    throw new EnvelopeCorruptError("subject", "must not be blank");
  }
  if (routing === undefined) return;
  for (const { keyFrom } of keyedConsumers(envelope.type, routing)) {
    if (keyFrom !== undefined || !envelope.subject) checkKey(envelope, keyFrom ?? routing.keyFrom);
  }
  checkShare(envelope, routing);
}

/** An event that only relays and feeds consume may be published in any database. */
function checkShare(envelope: Envelope, routing: TopicRouting): void {
  const share = readShare(routing.share);
  if (share === undefined) return;
  const text = encodeEnvelope(envelope);
  for (const { keyFrom } of keyedConsumers(envelope.type, routing)) {
    const key = instanceKeyOf(text, keyFrom ?? routing.keyFrom) ?? envelope.subject ?? "";
    requireOwnSubject(share, key);
  }
}

/**
 * The subscriptions for which an event of this type needs an instance key. An unrouted event that would only become a
 * dead letter needs a key too, or it could never be replayed.
 */
function keyedConsumers(type: string, { subscriptions }: TopicRouting) {
  const matching = subscriptions.filter((one) => one.type === type || one.type === ANY_TYPE);
  const routes = matching.filter((one) => one.kind === "queue" && one.type === type);
  return routes.length > 0 || matching.some(({ kind }) => kind === "relay") ? routes : matching;
}

function checkKey(envelope: Envelope, keyFrom: string | null): void {
  if (keyFrom === null) {
    throw new EnvelopeCorruptError(
      "subject",
      "is required as the instance key, unless the topic or route sets 'keyFrom'",
    );
  }
  if (instanceKeyOf(encodeEnvelope(envelope), keyFrom) !== undefined) return;
  throw new EnvelopeCorruptError(
    keyFrom,
    "is the instance key ('keyFrom') and must be a number or a string that is valid as a subject",
  );
}
