import type { DecodeMessage } from "../brokers/broker.ts";
import { findMappedSubject, withMappedType } from "../brokers/json-mapping.ts";
import { readArrival } from "../brokers/read-arrival.ts";
import type { IntakeDelivery } from "../brokers/subscription.ts";
import { replaceEnvelope } from "../envelope/create-envelope.ts";
import { dataToBytes } from "../envelope/data-bytes.ts";
import type { Envelope } from "../envelope/envelope.ts";

interface FillSettings {
  readonly decode: DecodeMessage<"skip">;
  readonly maxBytes: number | undefined;
  /** Whether the intake's own project consumes a type. */
  isConsumed(type: string): boolean;
  /** The types that any project consumes, with `*` for all. */
  listConsumedTypes(): Promise<readonly string[]>;
}

/**
 * Give each CloudEvent without a subject the one that the intake's `subjectFrom` finds. A consumed type is left alone, because
 * a subject would start machines and change the keys of relayed messages. A `genericType` is replaced first.
 */
export async function fillSubjects(
  arrived: readonly IntakeDelivery[],
  settings: FillSettings,
): Promise<readonly IntakeDelivery[]> {
  const batch = arrived.map((delivery) => {
    const envelope = withMappedType(delivery.envelope, () => delivery.raw?.(), settings.decode);
    return envelope === delivery.envelope
      ? delivery
      : { ...delivery, envelope, isStructured: false };
  });
  const found = batch.map((delivery) => findWithSubject(delivery, settings));
  if (found.every((envelope) => envelope === undefined)) return batch;
  const consumed = await settings.listConsumedTypes();
  const filled = batch.map((delivery, at) => {
    const envelope = found[at];
    return envelope === undefined || consumed.includes(envelope.type) || consumed.includes("*")
      ? delivery
      : { ...delivery, envelope, isStructured: false };
  });
  if (filled.every((delivery, at) => delivery === batch[at])) return batch;
  // The batch is in order only per subject, and these events have just joined another.
  return filled.sort((one, other) => (one.arrivalNo ?? 0) - (other.arrivalNo ?? 0));
}

function findWithSubject(
  { envelope, raw }: IntakeDelivery,
  { decode, maxBytes, isConsumed }: FillSettings,
): Envelope | undefined {
  const message = envelope.subject !== undefined || isConsumed(envelope.type) ? undefined : raw?.();
  if (message === undefined || readArrival(message, { maxBytes }).kind !== "envelope")
    return undefined;
  try {
    const data = dataToBytes(envelope);
    // The event's own attributes are left out, so that `/id` never finds the event's id.
    const inEvent = Buffer.concat([Buffer.from('{"data":'), data, Buffer.from("}")]);
    const subject =
      findMappedSubject({ ...message, body: data }, decode) ??
      findMappedSubject({ ...message, body: inEvent }, decode);
    return subject === undefined ? undefined : replaceEnvelope(envelope, { subject });
  } catch {
    return undefined; // the value is no valid subject
  }
}
