import type { DecodeMessage } from "@sagascope/core";
import {
  findMappedSubject,
  readArrival,
  type Sample,
  withMappedType,
} from "@sagascope/core/internal";

export interface StoredEvent {
  readonly type: string;
  readonly source: string;
  readonly subject: string | undefined;
  readonly id: string;
  readonly causationid: string | undefined;
}

/** The event that an intake with this `decode` stores. */
export function eventOf(
  { message }: Sample,
  decode: DecodeMessage<"skip"> | undefined,
): StoredEvent | "skipped" | "undecodable" {
  const arrival = readArrival({ ...message, details: () => message }, { decode });
  if (arrival.kind !== "envelope") return arrival.kind;
  const event = decode ? withMappedType(arrival.envelope, () => message, decode) : arrival.envelope;
  const { type, source, subject, data, id, causationid } = event;
  const body = Buffer.from(JSON.stringify(data ?? null));
  const filled = subject ?? (decode && findMappedSubject({ ...message, body }, decode));
  return { type, source, subject: filled, id, causationid };
}
