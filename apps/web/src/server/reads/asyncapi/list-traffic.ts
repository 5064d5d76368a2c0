import type { DocumentKind, Passage } from "@sagascope/core/internal";
import {
  directTopicOf,
  findDocument,
  listImportedServices,
  withObserved,
} from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import type pg from "pg";
import { readExactEnvelopes } from "../envelopes/read-exact-envelopes.ts";
import { readRedaction, type Shown, shown } from "../redacted.ts";
import { listDirectMessages } from "./list-direct-messages.ts";

/** Traffic of one event type in one direction. */
export interface TypeTraffic {
  readonly direction: "receives" | "sends";
  /** Null for events that were sent directly to a machine, and that no route delivers. */
  readonly topic: string | null;
  readonly type: string;
  readonly count: number;
  readonly lastAt: Date;
  /** The number of distinct subjects. */
  readonly subjects: number;
  /** Envelope counts in 24 equal buckets of the period, oldest first. */
  readonly trend: readonly number[];
  /** The newest envelope, masked. */
  readonly example: Shown;
}

/** A document's recent traffic. */
export interface DocumentTraffic {
  readonly since: Date;
  readonly until: Date;
  /** Whether the period is shorter than 24 hours because the scan limit was reached. */
  readonly isCut: boolean;
  readonly types: readonly TypeTraffic[];
  /** Starts by clients, schedules and parent sagas that no message of the document describes. */
  readonly starts: readonly { readonly machineId: string; readonly count: number }[];
  /** Open dead letters per event type. */
  readonly letters: readonly { readonly type: string; readonly open: number }[];
}

/**
 * How many of the newest envelopes are scanned, which takes about 50 ms. A limit is needed because the event table has
 * no index on type.
 */
const SCANNED_MAX = 20_000;
const SPAN_HOURS = 24;
const TREND_PARTS = 24;
const ROWS_MAX = 1_000;

/** Count a document's messages among the newest envelopes of the last 24 hours. */
export async function listTraffic(
  { prisma, pool }: { readonly prisma: PrismaClient; readonly pool: pg.Pool },
  kind: DocumentKind,
  name: string,
): Promise<DocumentTraffic> {
  const document =
    kind === "import"
      ? (await listImportedServices(fromPg(pool))).find((one) => one.name === name)
      : await findDocument(fromPg(pool), kind, name).then(
          (found) => found && withObserved(fromPg(pool), found),
        );
  const owner = kind === "system" ? { project: name } : { consumer: name };
  const [span, letters] = await Promise.all([
    findSpan(prisma),
    prisma.deadLetter.groupBy({
      by: ["eventType"],
      where: { ...owner, resolvedAt: null },
      _count: { _all: true },
      orderBy: { eventType: "asc" },
      take: ROWS_MAX,
    }),
  ]);
  const machineId = kind === "machine" ? name : null;
  const direct = await listDirectMessages(prisma, kind, name);
  const types = await countTypes(prisma, machineId, document?.passages ?? [], direct, span);
  const undocumented = direct.filter(({ isUndocumented }) => isUndocumented);
  const machineOf = ({ topic, type }: TypeTraffic) =>
    undocumented.find((start) => start.topic === topic && start.type === type)?.machineId;
  return {
    ...span,
    types: types.filter((traffic) => machineOf(traffic) === undefined),
    starts: types.flatMap((traffic) => {
      const started = machineOf(traffic);
      return started === undefined ? [] : { machineId: started, count: traffic.count };
    }),
    letters: letters.map(({ eventType, _count }) => ({ type: eventType, open: _count._all })),
  };
}

type Span = Pick<DocumentTraffic, "since" | "until" | "isCut">;

/** The period from the oldest scanned envelope to now, by the database's clock. */
async function findSpan(prisma: PrismaClient): Promise<Span> {
  const rows = await prisma.$queryRaw<
    { oldest: Date | null; dayAgo: Date; now: Date; scanned: number }[]
  >`
    SELECT min(recorded_at) AS oldest, count(*)::int AS scanned, clock_timestamp() AS now,
      clock_timestamp() - make_interval(hours => ${SPAN_HOURS}::int) AS "dayAgo"
    FROM (SELECT recorded_at FROM sagascope.event ORDER BY seq DESC LIMIT ${SCANNED_MAX}) newest`;
  const { oldest, dayAgo, now, scanned } = rows[0] ?? {
    oldest: null,
    dayAgo: new Date(0),
    now: new Date(),
    scanned: 0,
  };
  const isCut = scanned === SCANNED_MAX && oldest !== null && oldest > dayAgo;
  return { since: isCut && oldest ? oldest : dayAgo, until: now, isCut };
}

interface TypeCount {
  readonly direction: "receives" | "sends";
  readonly topic: string | null;
  readonly type: string;
  /** The trend bucket; null for the total over the whole period. */
  readonly part: number | null;
  readonly count: number;
  readonly subjects: number;
  readonly lastAt: Date;
  readonly lastSeq: bigint;
}

/**
 * Count traffic per event type. A machine's own events are matched by the machine name on the envelope. Other
 * producers' events are matched by topic and type only.
 */
async function countTypes(
  prisma: PrismaClient,
  machineId: string | null,
  passages: readonly Passage[],
  direct: Awaited<ReturnType<typeof listDirectMessages>>,
  { since, until }: Span,
): Promise<TypeTraffic[]> {
  const partMs = Math.max(1, (until.getTime() - since.getTime()) / TREND_PARTS);
  const pairs = (way: Passage["direction"]) =>
    passages
      .filter(({ direction }) => direction === way)
      .map(({ topic, type }) => `${topic} ${type}`);
  const rows = await prisma.$queryRaw<TypeCount[]>`
    SELECT direction, topic, type, part, count(*)::int AS count, count(DISTINCT subject)::int AS subjects,
      max(recorded_at) AS "lastAt", max(seq) AS "lastSeq"
    FROM (
      SELECT d.direction, CASE WHEN m.type IS NULL THEN e.topic ELSE m.topic END AS topic, coalesce(m.type, e.type) AS type,
        e.subject, e.recorded_at, e.seq,
        least(${TREND_PARTS - 1}, greatest(0, floor(extract(epoch FROM recorded_at - ${since}::timestamptz) * 1000
          / ${partMs}::float8)))::int AS part
      FROM (SELECT seq, recorded_at, topic, type, subject, machine_id, direction FROM sagascope.event
            ORDER BY seq DESC LIMIT ${SCANNED_MAX}) e
      LEFT JOIN unnest(
        ${direct.map((one) => directTopicOf(one.machineId))}::text[], ${direct.map(({ sentAs }) => sentAs)}::text[],
        ${direct.map(({ topic }) => topic)}::text[], ${direct.map(({ type }) => type)}::text[])
        AS m (sent_to, sent_as, topic, type) ON m.sent_to = e.topic AND m.sent_as = e.type
      CROSS JOIN LATERAL (VALUES
        ('sends', CASE WHEN ${machineId}::text IS NULL THEN e.topic || ' ' || e.type = ANY(${pairs("sends")}::text[])
          ELSE e.direction = 'published' AND e.machine_id = ${machineId}::text END),
        ('receives', m.type IS NOT NULL OR e.topic || ' ' || e.type = ANY(${pairs("receives")}::text[]))) AS d (direction, applies)
      WHERE d.applies AND recorded_at >= ${since}::timestamptz
    ) counted
    GROUP BY GROUPING SETS ((direction, topic, type, part), (direction, topic, type))
    ORDER BY type, direction, topic`;
  return groupTypes(rows, await readExamples(prisma, rows));
}

function groupTypes(
  rows: readonly TypeCount[],
  examples: ReadonlyMap<bigint, Shown>,
): TypeTraffic[] {
  return rows
    .filter(({ part }) => part === null)
    .map(({ direction, topic, type, count, subjects, lastAt, lastSeq }) => {
      const trend = new Array<number>(TREND_PARTS).fill(0);
      for (const row of rows) {
        const isSame = row.direction === direction && row.topic === topic && row.type === type;
        if (isSame && row.part !== null) trend[row.part] = row.count;
      }
      const example = examples.get(lastSeq) ?? { value: null, masked: 0 };
      return { direction, topic, type, count, subjects, lastAt, trend, example };
    });
}

async function readExamples(
  prisma: PrismaClient,
  rows: readonly TypeCount[],
): Promise<ReadonlyMap<bigint, Shown>> {
  const seqs = [...new Set(rows.map(({ lastSeq }) => lastSeq))].slice(0, ROWS_MAX);
  if (seqs.length === 0) return new Map();
  const [redaction, events] = await Promise.all([
    readRedaction(prisma),
    readExactEnvelopes(prisma, seqs),
  ]);
  return new Map([...events].map(([seq, envelope]) => [seq, shown(envelope, redaction.shared)]));
}
