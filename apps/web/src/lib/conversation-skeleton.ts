/**
 * The fields of an envelope that the conversation graph needs for layout. Its data and outcome are fetched separately.
 */
export interface SkeletonEnvelope {
  /** The sequence number at which the envelope was recorded. Unique, unlike `id`, which a sender may repeat. */
  readonly seq: string;
  readonly id: string;
  readonly type: string;
  readonly source: string;
  readonly topic: string;
  readonly machineId: string | null;
  readonly machineVersion: string | null;
  /** The project's name for the observer that sent the envelope. */
  readonly service: string | null;
  readonly causationId: string | null;
  /** When the envelope was recorded, in milliseconds since 1970. */
  readonly atMs: number;
}

type Kind = Omit<SkeletonEnvelope, "seq" | "id" | "causationId" | "atMs">;

/**
 * A page of a conversation's envelopes in columnar form. Shared fields are stored once, and a cause on the same page is
 * stored as an index. An envelope takes about 55 bytes of JSON instead of 400.
 */
export interface SkeletonPage {
  readonly ids: readonly string[];
  readonly kinds: readonly Kind[];
  /** Index into `kinds`, for each envelope. */
  readonly kindOf: readonly number[];
  /**
   * For each envelope's cause: an index into `ids`, the cause's id if it is not on this page, or null if there is none.
   */
  readonly causes: readonly (number | string | null)[];
  /**
   * The first envelope's sequence number, as a string because it may exceed the safe integer range. `seqSteps` holds
   * the differences between consecutive sequence numbers.
   */
  readonly firstSeq: string;
  readonly seqSteps: readonly number[];
  readonly firstAtMs: number;
  /** Offsets from `firstAtMs`. May be negative, because clocks can go backwards. */
  readonly atMs: readonly number[];
  /** Whether more envelopes follow this page. */
  readonly more: boolean;
  /** Causes of this page's envelopes that have another correlation id, such as replies and approvals. */
  readonly outsideCauses?: readonly SkeletonEnvelope[];
}

/** @param rows - ordered by `seq` */
export function encodeSkeleton(rows: readonly SkeletonEnvelope[], more: boolean): SkeletonPage {
  const indexOf = new Map<string, number>();
  for (const [at, { id }] of rows.entries()) if (!indexOf.has(id)) indexOf.set(id, at);
  const kinds: Kind[] = [];
  const indexOfKind = new Map<string, number>();
  const kindOf = rows.map(({ seq: _s, id: _i, causationId: _c, atMs: _a, ...kind }) => {
    const key = JSON.stringify(kind);
    const known = indexOfKind.get(key) ?? kinds.push(kind) - 1;
    indexOfKind.set(key, known);
    return known;
  });
  const first = rows[0];
  return {
    ids: rows.map(({ id }) => id),
    kinds,
    kindOf,
    causes: rows.map(({ causationId }) =>
      causationId === null ? null : (indexOf.get(causationId) ?? causationId),
    ),
    firstSeq: first?.seq ?? "0",
    seqSteps: rows.map(({ seq }, at) => Number(BigInt(seq) - BigInt(rows[at - 1]?.seq ?? seq))),
    firstAtMs: first?.atMs ?? 0,
    atMs: rows.map(({ atMs }) => atMs - (first?.atMs ?? 0)),
    more,
  };
}

export function decodeSkeleton(page: SkeletonPage): SkeletonEnvelope[] {
  const { ids, kinds, kindOf, causes, seqSteps, firstAtMs, atMs } = page;
  let seq = BigInt(page.firstSeq);
  return ids.map((id, at) => {
    seq += BigInt(seqSteps[at] ?? 0);
    const cause = causes[at] ?? null;
    const kind = kinds[kindOf[at] ?? 0] as Kind;
    return {
      ...kind,
      id,
      seq: String(seq),
      causationId: typeof cause === "number" ? (ids[cause] ?? null) : cause,
      atMs: firstAtMs + (atMs[at] ?? 0),
    };
  });
}

/** A page's envelopes, followed by their causes from outside the conversation. */
export function decodeWithCauses(page: SkeletonPage): SkeletonEnvelope[] {
  return [...decodeSkeleton(page), ...(page.outsideCauses ?? [])];
}

/** The `seq` of a page's last envelope, which is the cursor for the next page; `0` for an empty page. */
export function lastSeqOf({ firstSeq, seqSteps }: SkeletonPage): string {
  return String(seqSteps.reduce((seq, step) => seq + BigInt(step), BigInt(firstSeq)));
}
