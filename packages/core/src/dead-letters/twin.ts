/** A failure that a source can read twice: as a copy in copy mode, and as the original when it drains. Each is the other's twin. */
export interface Twin {
  /** A digest of the whole message. */
  readonly content: string;
  readonly isCopy: boolean;
  /** Whether it has an id or a failure time. Without either, a later failure could have the same content. */
  readonly isCertain: boolean;
  /** The work key that its replay marker names. */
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
