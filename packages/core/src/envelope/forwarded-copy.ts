/*
 * An event can have routes to several machines, whose keys belong to different shares. The copy that a replay forwards
 * therefore names its one delivery. Otherwise the others would run again, or become dead letters that are forwarded back.
 */
import type { Envelope } from "./envelope.ts";

interface Recipient {
  readonly topic: string;
  readonly machine: string;
}

/** Add the recipient to an envelope's text, leaving its other bytes unchanged. */
export function forwardedCopy(text: string, id: string, { topic, machine }: Recipient): string {
  const added = { xsmforwardid: id, xsmforwardtopic: topic, xsmforwardmachine: machine };
  return `${text.trimEnd().slice(0, -1)},${JSON.stringify(added).slice(1)}`;
}

/** Undefined unless the envelope is a forwarded copy. The id excludes an event that has only inherited one's extensions. */
export function findRecipient({ id, extensions }: Envelope): Recipient | undefined {
  if (extensions.xsmforwardid !== id) return undefined;
  return {
    topic: String(extensions.xsmforwardtopic),
    machine: String(extensions.xsmforwardmachine),
  };
}
