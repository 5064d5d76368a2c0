import type { Envelope } from "./envelope.ts";

/** Set to true by a client or an operator that sends an event without an id, so that the envelope's id is generated. */
export const GENERATED_ID_EXTENSION = "xsmgeneratedid";

/** Whether the sender chose the envelope's id. Only such an id tells a redelivery from a second event with equal data. */
export function hasSenderId({ extensions }: Pick<Envelope, "extensions">): boolean {
  return extensions[GENERATED_ID_EXTENSION] !== true;
}
