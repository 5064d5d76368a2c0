import type { MessageIdentity } from "../brokers/message-identity.ts";
import type { RawMessage } from "../envelope/messages/raw-message.ts";
import { newId } from "../kernel/ids.ts";
import { buildLetter } from "./build-letter.ts";
import { type LetterCapture, MESSAGE_CHARACTERS_MAX } from "./capture.ts";
import type { NewDeadLetter } from "./letter.ts";
import { maskedProperties, NAME_CHARACTERS_MAX, storable } from "./message-view.ts";
import { digest } from "./replay-marker.ts";
import { type MessageOrigin, packMessage } from "./stored-message.ts";

/** Received input that cannot be stored as an envelope. */
export interface UnreadableFacts {
  readonly project: string;
  readonly topic: string;
  /** A description of where the input came from, for display. */
  readonly source: string;
  readonly error: unknown;
  readonly subject?: string;
  /** Related data, whose secrets are masked if the error quotes them. */
  readonly known?: unknown;
  /** Makes all deliveries of a broker's message one dead letter. */
  readonly identity?: MessageIdentity | undefined;
  readonly bytes: number;
  readonly at: Date;
}

/**
 * The dead letter for input that is not a valid envelope, with its size and error. {@link withSealedMessage} adds the
 * content.
 */
export function unreadableLetter(facts: UnreadableFacts, capture: LetterCapture): NewDeadLetter {
  const { project, topic, source, error, bytes, at, identity } = facts;
  const { name = "Error", message = String(error) } = (error ?? {}) as Partial<Error>;
  const id = newId();
  const key = identity === undefined ? id : digest(JSON.stringify([topic, source, identity.id]));
  const record = {
    name,
    message: `${capture.scrub(message, undefined, facts.known).slice(0, MESSAGE_CHARACTERS_MAX)} (${bytes} bytes)`,
    at: at.toISOString(),
    attempt: 1,
    source,
  };
  const letter = buildLetter(
    {
      project,
      consumer: project,
      workKey: `message:${key}`,
      source: "envelope",
      reason: "corrupt",
      subject: storable(facts.subject?.slice(0, NAME_CHARACTERS_MAX) ?? ""),
      topic,
      eventType: "",
      attempts: 1,
      errors: [record],
    },
    id,
    capture,
  );
  return identity === undefined
    ? letter
    : { ...letter, delivery: { id: key, isFirst: identity.isFirst } };
}

/**
 * Placeholders for a message's content. Redaction rules cannot be applied to an unknown format, so it stays fully masked
 * until it is unsealed. The broker defines the properties, so the rules do apply to them.
 */
const MASKED = { body: "***", rawHeaders: "***" };

/** The dead letter with the whole message sealed in it; undefined if there is no seal key. */
export function withSealedMessage(
  letter: NewDeadLetter,
  origin: MessageOrigin,
  message: RawMessage,
  capture: LetterCapture,
): NewDeadLetter | undefined {
  const kept = capture.seal(packMessage(origin, message), letter.id);
  if (kept === undefined) return undefined;
  const properties = maskedProperties(message, capture);
  return {
    ...letter,
    source: "intake",
    envelope: {
      ...origin,
      bytes: message.body.byteLength,
      ...MASKED,
      properties: properties.value,
    },
    redactedPaths: [
      ...Object.keys(MASKED).map((name) => `/${name}`),
      ...properties.paths.map((path) => `/properties${path}`),
    ],
    sealed: kept.sealed,
    sealKeyId: kept.keyId,
  };
}
