import { isEventOfLetter, withDisplayStatus } from "@sagascope/core/internal";
import type { DisplayStatus } from "@sagascope/core/internal/status";
import { fromPrisma } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import { readEventRefs } from "../envelopes/event-refs.ts";
import { EnvelopeNotFoundError } from "../errors.ts";

/** A pending delivery to a machine or relay. */
export interface WaitingDelivery {
  /**
   * The event's id, or its `disambiguatedEventRef` if another event in the conversation shares the id. The same applies to
   * `envelopeId` below.
   */
  readonly eventId: string;
  readonly sink: string;
  readonly kind: string;
  readonly attempts: number;
  readonly dueAt: Date;
}

export interface ConversationLetter {
  readonly id: string;
  readonly envelopeId: string | null;
  readonly consumer: string;
  readonly source: string;
  readonly causeTitle: string;
  readonly attempts: number;
}

export interface Participant {
  readonly machineId: string;
  readonly subject: string;
  readonly version: string;
  readonly displayStatus: DisplayStatus;
  readonly phase: string;
  readonly states: readonly string[];
}

/**
 * Everything that shares a correlation id, except the envelopes themselves. Envelopes can be numerous, so `getSkeleton`
 * reads them in pages.
 */
export interface Conversation {
  readonly correlationId: string;
  /** The first envelope's subject. */
  readonly subject: string | null;
  /** The number of recorded envelopes, including duplicates. */
  readonly recorded: number;
  readonly startedAt: Date | null;
  readonly lastAt: Date | null;
  /** The oldest pending deliveries, and the total count. */
  readonly waiting: readonly WaitingDelivery[];
  readonly waitingCount: number;
  /** The oldest open dead letters, and the total count. */
  readonly letters: readonly ConversationLetter[];
  readonly letterCount: number;
  readonly participants: readonly Participant[];
  readonly participantCount: number;
}

const WAITING_MAX = 1_000;
const LETTERS_MAX = 500; // lower than `WAITING_MAX`, because each dead letter carries an error text
const PARTICIPANTS_MAX = 100;

/** @throws {EnvelopeNotFoundError} if no envelope or instance has this correlation id */
export async function getConversation(
  prisma: PrismaClient,
  correlationId: string,
): Promise<Conversation> {
  const open = { correlationId, resolvedAt: null };
  const [first, recorded, waiting, letters, letterCount, participants, participantCount] =
    await Promise.all([
      prisma.event.findFirst({
        where: { correlationId },
        select: { subject: true },
        orderBy: { seq: "asc" },
      }),
      prisma.event.aggregate({
        where: { correlationId },
        _count: { _all: true },
        _min: { recordedAt: true },
        _max: { recordedAt: true },
      }),
      listWaiting(prisma, correlationId),
      listLetters(prisma, correlationId),
      prisma.deadLetter.count({ where: open }),
      listParticipants(prisma, correlationId),
      prisma.instance.count({ where: { correlationId } }),
    ]);
  if (first === null && participants.length === 0) {
    throw new EnvelopeNotFoundError("correlation id", correlationId);
  }
  return {
    correlationId,
    subject: first?.subject ?? null,
    recorded: recorded._count._all,
    startedAt: recorded._min.recordedAt,
    lastAt: recorded._max.recordedAt,
    ...waiting,
    letters,
    letterCount,
    participants,
    participantCount,
  };
}

/**
 * List a conversation's pending deliveries. The join includes the event's time, so that only the event's partition is
 * scanned.
 */
async function listWaiting(
  prisma: PrismaClient,
  correlationId: string,
): Promise<Pick<Conversation, "waiting" | "waitingCount">> {
  const rows = await prisma.$queryRaw<
    (WaitingDelivery & { readonly seq: bigint; readonly total: number })[]
  >`
    SELECT e.seq, e.id AS "eventId", d.sink, d.kind, d.attempts, d.due_at AS "dueAt", count(*) OVER ()::int AS total
    FROM sagascope.event e
    JOIN sagascope.delivery d ON d.event_seq = e.seq AND d.event_at = e.recorded_at
    WHERE e.correlation_id = ${correlationId}
    ORDER BY d.id LIMIT ${WAITING_MAX}`;
  const refOf = await readEventRefs(
    prisma,
    rows.map(({ seq, eventId }) => ({ seq, id: eventId })),
  );
  return {
    waiting: rows.map(({ total: _total, seq, ...row }) => ({
      ...row,
      eventId: refOf({ seq, id: row.eventId }),
    })),
    waitingCount: rows[0]?.total ?? 0,
  };
}

/**
 * A conversation's open dead letters. `envelope_id` is returned as null if the conversation has an event with that id
 * that is not known to be the dead letter's event.
 */
const LIST_LETTERS = `
  SELECT d.id, d.consumer, d.source, d.cause_title AS "causeTitle", d.attempts, e.seq,
         CASE WHEN e.seq IS NULL OR e.is_own THEN d.envelope_id END AS "envelopeId"
  FROM (SELECT * FROM sagascope.dead_letter WHERE correlation_id = $1 AND resolved_at IS NULL
        ORDER BY captured_at LIMIT ${LETTERS_MAX}) d
  LEFT JOIN LATERAL (
    SELECT e.seq, ${isEventOfLetter("e", "d")} IS TRUE AS is_own FROM sagascope.event e
    WHERE e.id = d.envelope_id AND e.correlation_id = $1 ORDER BY is_own DESC, e.seq LIMIT 1) e ON true
  ORDER BY d.captured_at`;

async function listLetters(
  prisma: PrismaClient,
  correlationId: string,
): Promise<ConversationLetter[]> {
  const rows = await prisma.$queryRawUnsafe<(ConversationLetter & { seq: bigint | null })[]>(
    LIST_LETTERS,
    correlationId,
  );
  const eventOf = ({ seq, envelopeId: id }: (typeof rows)[number]) =>
    seq === null || id === null ? undefined : { seq, id };
  const refOf = await readEventRefs(
    prisma,
    rows.flatMap((row) => eventOf(row) ?? []),
  );
  return rows.map((row) => {
    const { seq: _seq, ...letter } = row;
    const event = eventOf(row);
    return event === undefined ? letter : { ...letter, envelopeId: refOf(event) };
  });
}

async function listParticipants(
  prisma: PrismaClient,
  correlationId: string,
): Promise<Participant[]> {
  const rows = await prisma.instance.findMany({
    where: { correlationId },
    select: {
      machineId: true,
      subject: true,
      phase: true,
      states: true,
      machineVersion: { select: { version: true } },
    },
    orderBy: { startedAt: "asc" },
    take: PARTICIPANTS_MAX,
  });
  return withDisplayStatus(
    fromPrisma(prisma),
    rows.map(({ machineVersion, ...row }) => ({ ...row, version: machineVersion.version })),
  );
}
