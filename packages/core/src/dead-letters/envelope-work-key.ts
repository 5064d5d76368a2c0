import { createHash } from "node:crypto";
import type { Envelope } from "../envelope/envelope.ts";
import { UNUSED_EVENT_SOURCE } from "../envelope/event-names.ts";

/** Enough hex digits to distinguish the sources of one id, while keeping the key short enough for an index. */
const SOURCE_DIGITS = 16;

/**
 * Identifies a dead-lettered envelope. It includes the source, because an id is unique only within its source
 * (CloudEvents 1.0, 3.1.1).
 */
export function envelopeWorkKey({ id, source }: Pick<Envelope, "id" | "source">): string {
  return `envelope:${id}${sourceSuffixOf(source)}`;
}

function sourceSuffixOf(source: string): string {
  return `@${createHash("sha256").update(source).digest("hex").slice(0, SOURCE_DIGITS)}`;
}

/** The end of the work key of every deferred or kept event that its instance has reported, whatever the reason. */
export const WAITING_EVENT_SUFFIX: string = sourceSuffixOf(UNUSED_EVENT_SOURCE);

/**
 * A work key that also includes the subject, because clients may reuse one event id for several instances. The first
 * dead letter gets the envelope's plain work key. A dead letter for any other subject gets this key, so that its event
 * is not merged into the first and lost.
 */
export function subjectWorkKey(workKey: string, subject: string): string {
  const digest = createHash("sha256").update(subject).digest("hex");
  return `${workKey}/${digest.slice(0, SOURCE_DIGITS)}`;
}
