import { isUtf8 } from "node:buffer";
import { unwrapBody } from "../../../dead-letters/body-encoding.ts";
import { messageView } from "../../../dead-letters/message-view.ts";
import { unpackMessage } from "../../../dead-letters/stored-message.ts";
import type { RawMessage } from "../../../envelope/messages/raw-message.ts";
import { unseal } from "../../../kernel/seal/seal.ts";
import type { SealKeyRing } from "../../../kernel/seal/seal-key-ring.ts";
import { compilePattern } from "../../../operations/erasure/mentions.ts";
import type { Sql } from "../sql.ts";
import type { ErasureValues } from "./named-query.ts";

const BATCH_BYTES = 4 * 1_024 * 1_024;

/** The ids of other subjects' broker messages that are not stored in full as text, in batches. */
const LIST_BATCHES = `
  SELECT array_agg(id) AS ids FROM (
    SELECT id, sum(octet_length(sealed)) OVER (ORDER BY id) / ${BATCH_BYTES} AS batch FROM sagascope.dead_letter
    WHERE (source = 'intake' OR source = 'external' AND (redacted_paths::text <> '[]' OR original IS NOT NULL))
      AND sealed IS NOT NULL AND subject <> ALL ($1::text[])) l
  GROUP BY batch`;

const READ_BATCH =
  "SELECT id, consumer, subject, sealed, original_sealed AS original FROM sagascope.dead_letter WHERE id = ANY ($1::text[])";

/** What the sealed originals of broker messages say about a customer. */
export interface SealedSearch {
  /** The dead letters without a subject, or with a narrowed one, that are the customer's. */
  readonly ownIds: readonly string[];
  /** Other dead letters that mention the customer. */
  readonly mentions: readonly {
    readonly id: string;
    readonly subject: string;
    readonly isNear: boolean;
  }[];
  /** Dead letters that cannot be unsealed, or whose binary body may hide a mention. */
  readonly unsearchedIds: readonly string[];
}

/** Search the messages that SQL cannot: a body that is not JSON, or is large, is stored only in sealed form. */
export async function searchSealed(
  sql: Sql,
  keys: SealKeyRing | undefined,
  values: Pick<
    ErasureValues,
    | "subjects"
    | "narrowed"
    | "kept"
    | "listedPatterns"
    | "sameCasePatterns"
    | "ownPatterns"
    | "ownerPatterns"
  >,
): Promise<SealedSearch> {
  const { subjects, narrowed, kept, listedPatterns, ownPatterns, ownerPatterns } = values;
  const batches = await sql.query<{ ids: string[] }>("list sealed messages", LIST_BATCHES, [
    subjects,
  ]);
  if (keys === undefined)
    return { ownIds: [], mentions: [], unsearchedIds: batches.flatMap(({ ids }) => ids) };
  const [isMention, isOwn] = [matcherOf(listedPatterns), matcherOf(ownPatterns)];
  const isOwners = matcherOf(ownerPatterns);
  const isSameCase = matcherOf(values.sameCasePatterns);
  const ownIds: string[] = [];
  const mentions: SealedSearch["mentions"][number][] = [];
  const unsearchedIds: string[] = [];
  for (const { ids } of batches) {
    type Row = {
      id: string;
      consumer: string;
      subject: string;
      sealed: Uint8Array;
      original: Uint8Array | null;
    };
    for (const row of await sql.query<Row>("read sealed messages", READ_BATCH, [ids])) {
      const { id, subject } = row;
      const versions = [row.sealed, ...(row.original ? [row.original] : [])].map((sealed) =>
        searchableText(findMessage(keys, id, sealed)),
      );
      const text = versions.map((one) => one.text).join(" ");
      const isComplete = versions.every((one) => one.isComplete);
      const isEligible = narrowed.includes(subject) && !kept.includes(`${row.consumer}/${subject}`);
      if (subject === "" ? isOwn(text) : isEligible && isOwners(text)) ownIds.push(id);
      else if (isMention(text)) mentions.push({ id, subject, isNear: !isSameCase(text) });
      else if (!isComplete) unsearchedIds.push(id);
    }
  }
  return { ownIds, mentions, unsearchedIds };
}

function findMessage(keys: SealKeyRing, id: string, sealed: Uint8Array): RawMessage | undefined {
  try {
    return unpackMessage(unseal(keys, sealed, id)).message;
  } catch {
    return undefined; // sealed with another key
  }
}

function matcherOf(patterns: readonly string[]): (text: string) => boolean {
  const compiled = patterns.map((pattern) => compilePattern(pattern));
  return (text) => compiled.some((pattern) => pattern.test(text));
}

function searchableText(message: RawMessage | undefined): {
  readonly text: string;
  readonly isComplete: boolean;
} {
  if (message === undefined) return { text: "", isComplete: false };
  const bytes = unwrapBody(message.body).content;
  const body = new TextDecoder().decode(bytes);
  const { headers, properties } = messageView({ ...message, body: new Uint8Array() });
  return {
    text: `${JSON.stringify([headers, properties])} ${body}`,
    // UTF-16 and binary formats can be valid UTF-8, but contain control characters.
    isComplete: isUtf8(bytes) && !/[^\P{Cc}\t\r\n]/u.test(body),
  };
}
