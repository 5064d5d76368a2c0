import { createHash } from "node:crypto";
import { type FailedMessage, MARKER_HEADER } from "../brokers/dead-letter-queue.ts";
import { newId } from "../kernel/ids.ts";

const KEY_PREFIX = "import:";
const DIGEST = "([0-9a-f]{24})";
/**
 * Matches a replay marker. A marker holds the dead letter's work key (digests of the first failure, the body and the
 * destination) and the occurrence number. If the replay sent a different body or destination, their digests follow.
 */
const MARKER = new RegExp(
  `^${DIGEST}\\.${DIGEST}\\.${DIGEST}\\.\\d+(?:\\.${DIGEST}\\.${DIGEST})?$`,
);

/**
 * The header value that links a replayed message to its dead letter if it fails again.
 *
 * @param sent - its body may be edited, and its destination may come from a setting; a put-back has no destination
 */
export function markerOf(
  letter: { readonly workKey: string; readonly occurrences: number },
  sent?: { readonly body: Uint8Array; readonly destination?: string },
): string {
  const marker = `${letter.workKey.slice(KEY_PREFIX.length)}.${letter.occurrences}`;
  if (sent === undefined) return marker;
  const { body, destination } = sent;
  const place =
    destination === undefined ? workKeyParts(letter.workKey).place : digest(destination);
  const digests = `.${digest(body)}.${place}`;
  return letter.workKey.endsWith(digests) ? marker : `${marker}${digests}`;
}

/**
 * The work key of an imported message: the key in its replay marker, or else a new one. Services copy headers to the
 * messages that they publish, so a marker is honoured only with the body and destination that it was created for.
 *
 * @param destination - where a replay of this message would go, ignoring the source's fallback
 */
export function importWorkKey(
  { message, key, id }: FailedMessage,
  destination: string | undefined,
): string {
  const [body, place] = [digest(message.body), digest(destination ?? "")];
  const [, first, firstBody, firstPlace, sentBody = firstBody, sentPlace = firstPlace] =
    MARKER.exec(message.headers[MARKER_HEADER] ?? "") ?? [];
  const isOwn = sentBody === body && (destination === undefined || sentPlace === place);
  const parts = isOwn
    ? [first, firstBody, firstPlace]
    : [digest(key ?? id ?? newId()), body, place];
  return `${KEY_PREFIX}${parts.join(".")}`;
}

/** The digests in an imported dead letter's work key. */
export interface WorkKeyParts {
  readonly failure: string;
  readonly body: string;
  readonly place: string;
}

/** See {@link WorkKeyParts}. */
export function workKeyParts(workKey: string): WorkKeyParts {
  const [failure = "", body = "", place = ""] = workKey.slice(KEY_PREFIX.length).split(".");
  return { failure, body, place };
}

/** The inverse of {@link workKeyParts}. */
export function workKeyOf({ failure, body, place }: WorkKeyParts): string {
  return `${KEY_PREFIX}${failure}.${body}.${place}`;
}

/** The work key of the dead letter whose replay had this marker. */
export function markedWorkKey(marker = ""): string | undefined {
  return MARKER.test(marker) ? `${KEY_PREFIX}${marker.split(".", 3).join(".")}` : undefined;
}

/** How many occurrences the dead letter had when the replay with this marker was sent. */
export function markedOccurrence(marker = ""): number | undefined {
  return MARKER.test(marker) ? Number(marker.split(".")[3]) : undefined;
}

/** The short digest used in work keys and delivery ids. */
export function digest(content: string | Uint8Array): string {
  return createHash("sha256").update(content).digest("hex").slice(0, 24);
}
