import { readStory, type Story, shownEnvelopesOf } from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";

/** Selects a conversation. */
export interface ConversationKey {
  readonly correlationId: string;
  /** Read the story of this subject instead. Without a subject, add the story that the conversation is part of, if any. */
  readonly story?:
    | { readonly subject?: string | undefined; readonly machineId?: string | undefined }
    | undefined;
}

/** The envelopes with a correlation id, those of a story, or both. */
export interface ConversationScope {
  readonly correlationId: string | null;
  readonly story?: Story;
}

/** SQL for whether an event is in the scope that {@link scopeValues} passes as $1 and $2. The planner drops an unused half. */
export function isInScope(event: string): string {
  return `(($1::text IS NOT NULL AND ${event}.correlation_id = $1) OR (cardinality($2::bigint[]) > 0 AND ${event}.seq = ANY($2)))`;
}

export function scopeValues({
  correlationId,
  story,
}: ConversationScope): [string | null, string[]] {
  return [correlationId, story?.envelopes.map(({ seq }) => seq) ?? []];
}

/** The times to show by position, for a story that is read whole. They differ from the stored times only for Kafka's records. */
export function shownTimesOf({
  correlationId,
  story,
}: ConversationScope): ReadonlyMap<string, number> {
  const shown = story && correlationId === null ? shownEnvelopesOf(story) : [];
  // The graph sorts by time, so a fraction of a millisecond keeps the order within a tie.
  return new Map(
    shown.map(({ seq, atMs, tiePlace = 0 }) => [seq, atMs + Math.max(0, tiePlace) / 1_024]),
  );
}

const SUBJECTS_SAMPLED = 1_000;

/** The subjects of a conversation's first envelopes that have an instance, in order, each with the machine that began in it. */
const LIST_SUBJECTS = `
  SELECT subject, (SELECT machine_id FROM sagascope.instance i WHERE i.subject = s.subject
                   ORDER BY i.correlation_id <> $1, i.started_at LIMIT 1) AS "machineId" FROM (
    SELECT subject, min(seq) AS seq FROM (
      SELECT subject, seq FROM sagascope.event WHERE correlation_id = $1 ORDER BY seq LIMIT ${SUBJECTS_SAMPLED}) e GROUP BY 1) s
  WHERE EXISTS (SELECT FROM sagascope.instance i WHERE i.subject = s.subject OFFSET 0) ORDER BY seq`;

export async function readScope(
  prisma: PrismaClient,
  key: ConversationKey,
): Promise<ConversationScope> {
  const { correlationId } = key;
  if (key.story === undefined) return { correlationId };
  const sql = fromPrisma(prisma);
  if (key.story.subject !== undefined) {
    const story = await readStory(sql, key.story.subject, key.story.machineId);
    // A child saga is drawn with its family.
    if (story.isChild || story.envelopes.length === 0) return { correlationId };
    // A conversation is read in pages, so it can supply what the story's limits have left out.
    const whole = story.isCut && story.ownsConversation ? story.correlationId : undefined;
    return { correlationId: whole ?? null, story };
  }
  const rows = await sql.query<{ subject: string; machineId: string }>(
    "list subjects",
    LIST_SUBJECTS,
    [correlationId],
  );
  const story = rows[0] && (await readStory(sql, rows[0].subject, rows[0].machineId));
  if (story === undefined || story.isCut || story.isLongLived) return { correlationId };
  const isPart =
    story.envelopes.some((one) => one.correlationId === correlationId) &&
    rows.every(({ subject }) => story.instances.some((one) => one.subject === subject));
  return isPart ? { correlationId, story } : { correlationId };
}
