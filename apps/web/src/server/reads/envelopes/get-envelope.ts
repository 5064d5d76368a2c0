import { causeSeqOf, isEventOfLetter, isOnlyCandidate } from "@sagascope/core/internal";
import { stringifyTagged } from "@sagascope/core/internal/json-text";
import type { Prisma, PrismaClient } from "@sagascope/database";
import { parseDisambiguatedEventRef } from "../../../lib/event-ref.ts";
import { type ConsumptionView, listConsumptions } from "../conversations/list-consumptions.ts";
import { EnvelopeNotFoundError } from "../errors.ts";
import { nameObserved } from "../observers/name-observed.ts";
import { withParent } from "../observers/with-parent.ts";
import { readRedaction, type Shown, shown } from "../redacted.ts";
import { readEventRefs } from "./event-refs.ts";
import { readExactEnvelopes } from "./read-exact-envelopes.ts";

/** An envelope with masked data, and the results of its deliveries. */
export interface EnvelopeView {
  /** The envelope's position in the event table. */
  readonly seq: string;
  readonly id: string;
  readonly type: string;
  readonly source: string;
  readonly subject: string;
  readonly topic: string;
  readonly correlationId: string;
  readonly causationId: string | null;
  readonly causationType: string | undefined;
  /** The reference that selects the causing envelope on the conversation page. */
  readonly causationRef?: string | undefined;
  readonly machineId: string | null;
  readonly machineVersion: string | null;
  /** The project's name for the observed service that sent the envelope. */
  readonly service: string | null;
  readonly direction: string;
  readonly recordedAt: Date;
  /** The sender's `time` attribute, unchanged. */
  readonly time: string | undefined;
  readonly data: Shown;
  /** Size of the data as JSON. */
  readonly dataBytes: number;
  readonly consumptions: readonly ConsumptionView[];
  readonly waiting: readonly {
    readonly sink: string;
    readonly attempts: number;
    readonly dueAt: Date;
  }[];
  readonly letters: readonly {
    readonly id: string;
    readonly consumer: string;
    readonly source: string;
    readonly causeTitle: string;
    readonly resolvedAt: Date | null;
  }[];
  /** The first envelopes that name this one as their cause, and the total count. */
  readonly effects: readonly { readonly id: string; readonly type: string }[];
  readonly effectCount: number;
}

const ROWS_MAX = 100;
const EFFECTS_MAX = 20;

const LIST_LETTERS = `
  SELECT d.id, d.consumer, d.source, d.cause_title AS "causeTitle", d.resolved_at AS "resolvedAt"
  FROM sagascope.event e JOIN sagascope.dead_letter d ON ${isEventOfLetter("e", "d")}
  WHERE e.seq = $1::bigint LIMIT ${ROWS_MAX}`;

/**
 * SQL condition for whether the event `cause` caused the event `effect`. `causationid` holds only an id, which several
 * events may share, so the publishing machine's history decides. If there is no history, `cause` must be in the same
 * conversation or be the only event with that id.
 */
const IS_CAUSE = `effect.causation_id = cause.id AND coalesce(
  ${causeSeqOf("cause.id", "effect.machine_id", "effect.subject", "effect.revision", "effect.recorded_at")} = cause.seq,
  effect.correlation_id = cause.correlation_id OR ${isOnlyCandidate("cause", "effect.subject", "clock_timestamp()")})`;

const LIST_EFFECTS = `
  SELECT effect.id, effect.type, count(*) OVER ()::int AS total
  FROM sagascope.event cause JOIN sagascope.event effect ON ${IS_CAUSE}
  WHERE cause.seq = $1::bigint ORDER BY effect.seq LIMIT ${EFFECTS_MAX}`;

const FIND_CAUSE = `
  SELECT cause.seq, cause.id, cause.type FROM sagascope.event effect JOIN sagascope.event cause ON ${IS_CAUSE}
  WHERE effect.seq = $1::bigint ORDER BY cause.seq LIMIT 1`;

/** The event with the id $1 that made an instance publish in the conversation $2. */
const FIND_OUTSIDE_CAUSE = `
  SELECT ${causeSeqOf("$1", "e.machine_id", "e.subject", "e.revision", "e.recorded_at")} AS seq FROM sagascope.event e
  WHERE e.causation_id = $1 AND e.correlation_id = $2 AND e.revision IS NOT NULL ORDER BY e.seq LIMIT 1`;

/** Narrows the choice among events that share an id. */
export interface EnvelopeChoice {
  readonly source?: string | undefined;
  /** Prefer this conversation's event. */
  readonly correlationId?: string | undefined;
}

async function findEvent(
  prisma: PrismaClient,
  ref: string,
  { source, correlationId }: EnvelopeChoice,
) {
  const first = (where: Prisma.EventWhereInput) =>
    prisma.event.findFirst({
      where: { ...where, source },
      omit: { envelope: true },
      orderBy: { seq: "asc" },
    });
  const outsideCause = async () => {
    const [cause] = await prisma.$queryRawUnsafe<{ seq: bigint | null }[]>(
      FIND_OUTSIDE_CAUSE,
      ref,
      correlationId,
    );
    return cause?.seq ? first({ id: ref, seq: cause.seq }) : null;
  };
  const namesake = parseDisambiguatedEventRef(ref);
  return (
    (correlationId === undefined
      ? null
      : ((await first({ id: ref, correlationId })) ?? (await outsideCause()))) ??
    (namesake && (await first({ id: namesake.id, seq: BigInt(namesake.seq) }))) ??
    (await first({ id: ref }))
  );
}

/**
 * @param id - an event's id, or a `disambiguatedEventRef`
 * @throws {EnvelopeNotFoundError}
 */
export async function getEnvelope(
  prisma: PrismaClient,
  id: string,
  choice: EnvelopeChoice = {},
): Promise<EnvelopeView> {
  const row = await findEvent(prisma, id, choice);
  if (!row) throw new EnvelopeNotFoundError("id", id);
  const [envelopes, redaction, nameOf, consumptions, waiting, letters, effects, [cause]] =
    await Promise.all([
      readExactEnvelopes(prisma, [row.seq]),
      readRedaction(prisma),
      nameObserved(prisma, [row.topic]),
      listConsumptions(prisma, row.seq),
      prisma.delivery.findMany({
        where: { eventSeq: row.seq },
        select: { sink: true, attempts: true, dueAt: true },
        take: ROWS_MAX,
      }),
      prisma.$queryRawUnsafe<EnvelopeView["letters"]>(LIST_LETTERS, row.seq),
      prisma.$queryRawUnsafe<{ id: string; type: string; total: number }[]>(LIST_EFFECTS, row.seq),
      prisma.$queryRawUnsafe<{ seq: bigint; id: string; type: string }[]>(FIND_CAUSE, row.seq),
    ]);
  const { seq, ...columns } = withParent(row);
  const envelope = envelopes.get(seq);
  if (envelope === undefined) throw new EnvelopeNotFoundError("id", id);
  const { data, time } = envelope as { readonly data?: unknown; readonly time?: string };
  return {
    ...columns,
    seq: String(seq),
    service: nameOf(row),
    causationType: cause?.type,
    causationRef: cause && (await readEventRefs(prisma, [cause]))(cause),
    time,
    data: shown(data ?? null, redaction.shared),
    dataBytes: data === undefined ? 0 : Buffer.byteLength(stringifyTagged(data)),
    consumptions,
    waiting,
    letters: letters.map((one) => ({
      ...one,
      causeTitle: redaction.shared.redactText(one.causeTitle),
    })),
    effects: effects.map(({ id, type }) => ({ id, type })),
    effectCount: effects[0]?.total ?? 0,
  };
}
