import { isOfEarlierLife, letterIdsOf } from "@sagascope/core/internal";
import { Prisma, type PrismaClient } from "@sagascope/database";
import { type ConversationScope, readScope } from "../conversations/conversation-scope.ts";
import { letterTitle } from "../dead-letters/letter-errors.ts";
import { readRedaction } from "../redacted.ts";

/** A dead letter as listed on an instance's page. */
export interface LetterView {
  readonly id: string;
  /** The dead letter's last error message, or else its cause's title. */
  readonly title: string;
  readonly reason?: string;
  readonly eventType: string;
  readonly consumer: string;
  readonly subject: string;
  readonly attempts: number;
  readonly envelopeId: string | null;
  readonly lastSeenAt: Date;
  readonly resolvedAt: Date | null;
  /** Whether the dead letter belongs to the instance itself, as opposed to only its conversation. */
  readonly own: boolean;
}

const LETTERS_MAX = 50;

interface Owner {
  readonly machineId: string;
  readonly subject: string;
  readonly correlationId: string;
}

/** What the instance's Conversation tab shows: its subject's story. */
export function readInstanceScope(
  prisma: PrismaClient,
  { machineId, subject, correlationId }: Owner,
): Promise<ConversationScope> {
  return readScope(prisma, { correlationId, story: { subject, machineId } });
}

/** A page of the dead letters of an instance and its story: open ones first, then newest first. */
export async function listLetters(
  prisma: PrismaClient,
  of: Owner,
  skip = 0,
  scope?: ConversationScope,
): Promise<{ readonly rows: readonly LetterView[]; readonly more: boolean }> {
  const { machineId, subject } = of;
  const { story, ...conversation } = scope ?? (await readInstanceScope(prisma, of));
  const correlationId = story?.ownsConversation ? story.correlationId : conversation.correlationId;
  const subjects = [...(story?.subjects.keys() ?? [])];
  const namesakes = (story?.namesakes ?? []).map((one) => ({
    consumer: one.machineId,
    subject: one.subject,
  }));
  const [redaction, earlier] = await Promise.all([
    readRedaction(prisma),
    prisma.$queryRaw<{ id: string }[]>`
      SELECT id FROM sagascope.dead_letter l
      WHERE subject = ANY(${[subject, ...subjects]}::text[]) AND ${Prisma.raw(isOfEarlierLife("l"))}`,
  ]);
  const letters = await prisma.deadLetter.findMany({
    where: {
      OR: [
        { machineId, subject },
        ...(correlationId ? [{ correlationId }] : []),
        ...(story
          ? [{ subject: { in: subjects }, NOT: namesakes }, { id: { in: letterIdsOf(story) } }]
          : []),
      ],
      id: { notIn: earlier.map(({ id }) => id) },
    },
    select: {
      id: true,
      causeTitle: true,
      errors: true,
      reason: true,
      eventType: true,
      consumer: true,
      machineId: true,
      subject: true,
      attempts: true,
      envelopeId: true,
      lastSeenAt: true,
      resolvedAt: true,
    },
    orderBy: [
      { resolvedAt: { sort: "asc", nulls: "first" } },
      { lastSeenAt: "desc" },
      { id: "asc" }, // tiebreaker, for stable pagination
    ],
    skip,
    take: LETTERS_MAX + 1,
  });
  const rows = letters
    .slice(0, LETTERS_MAX)
    .map(({ machineId: letterMachine, causeTitle, errors, ...letter }) => ({
      ...letter,
      title: letterTitle({ machineId: letterMachine, causeTitle, errors }, redaction),
      own: letterMachine === machineId && letter.subject === subject,
    }));
  return { rows, more: letters.length > LETTERS_MAX };
}
