import { createHash } from "node:crypto";
import type { Envelope } from "../envelope/envelope.ts";

/** Enough to tell the sources of one id from each other; a key has to fit into an index. */
const SOURCE_DIGITS = 16;

/** What tells an envelope that was given up from others: its id is unique only within its source (CloudEvents 1.0, 3.1.1). */
export function envelopeWorkKey({ id, source }: Pick<Envelope, "id" | "source">): string {
  const digest = createHash("sha256").update(source).digest("hex");
  return `envelope:${id}@${digest.slice(0, SOURCE_DIGITS)}`;
}

/**
 * Clients may use one id for several instances. The first dead letter has the envelope's work key, and that of any other subject has
 * this one, so that its event is not merged into the first and lost.
 */
export function subjectWorkKey(workKey: string, subject: string): string {
  const digest = createHash("sha256").update(subject).digest("hex");
  return `${workKey}/${digest.slice(0, SOURCE_DIGITS)}`;
}
