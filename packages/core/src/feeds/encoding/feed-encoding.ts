import type { FeedRecord } from "../../projects/feed.ts";

/** An event encoded for a sink. */
export interface EncodedRecord {
  /**
   * The id that consumers deduplicate by. It depends only on the event, so it is stable across exports, restores and
   * replays.
   */
  readonly messageId: string;
  readonly contentType: string;
  /** The encoded event, as JSON text. */
  readonly body: string;
  /** The same content as flat fields, for sinks such as Redis Streams. */
  readonly fields: readonly EncodedField[];
}

/** One field: its name, and text or bytes. */
export type EncodedField = readonly [name: string, value: string | Uint8Array];

/** How events are encoded for a sink. */
export interface FeedEncoding {
  /** The content type to use when several bodies are sent as one JSON array. */
  readonly batchContentType: string;
  /** @throws {EnvelopeCorruptError} if the stored event cannot be encoded in this format */
  encode(record: FeedRecord): EncodedRecord;
}

/** The leading events of a batch that were encoded, and the error of the next one. */
export interface EncodedFront {
  readonly encoded: readonly EncodedRecord[];
  readonly failure: { readonly error: unknown } | undefined;
}

/** Encode up to the first event that fails, so that a bad event does not block those before it. */
export function encodeFront(encoding: FeedEncoding, batch: readonly FeedRecord[]): EncodedFront {
  const encoded: EncodedRecord[] = [];
  for (const record of batch) {
    try {
      encoded.push(encoding.encode(record));
    } catch (error) {
      return { encoded, failure: { error } };
    }
  }
  return { encoded, failure: undefined };
}
