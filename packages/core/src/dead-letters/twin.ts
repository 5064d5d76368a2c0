/**
 * A failed message that a dead-letter source can read twice: as a copy in copy mode, and as the original when the
 * source drains the queue. The copy and the original are each other's twin.
 */
export interface Twin {
  /** A digest of the whole message. */
  readonly content: string;
  readonly isCopy: boolean;
  /**
   * Whether the message has an id or a failure time. Without either, a later failure could have the same content and be
   * mistaken for the twin.
   */
  readonly isCertain: boolean;
  /** The work key in the message's replay marker, if it has one. */
  readonly markedWorkKey?: string;
}

/** The entry that a dead letter keeps among its delivery ids until the failure's twin arrives. */
export function twinEntry({ content, isCopy }: Pick<Twin, "content" | "isCopy">): string {
  return `${isCopy ? "copy" : "original"}:${content}`;
}

/** The entries that a failure adds to its dead letter's delivery ids. The delivery's own id is first. */
export function deliveryIdsOf(letter: {
  readonly delivery?: { readonly id: string };
  readonly twin?: Twin;
}): readonly string[] {
  const { delivery, twin } = letter;
  return [...(delivery ? [delivery.id] : []), ...(twin ? [twinEntry(twin)] : [])];
}
