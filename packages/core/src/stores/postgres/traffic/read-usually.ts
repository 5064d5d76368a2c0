import { tieBreakerOf } from "../../../operations/diagnosis/tied-events.ts";
import type { Comparison } from "../../../operations/diagnosis/usually.ts";
import { peersOf, usuallyNext } from "../../../operations/diagnosis/usually-next.ts";
import { isObservedStory, type Story } from "../../../operations/story/story.ts";
import { findSender, type KnownServices } from "../../../projects/senders.ts";
import type { Sql } from "../sql.ts";
import { listInputs } from "../workers/list-inputs.ts";
import { readKnownServices, readOrders, sampleOrders } from "./read-orders.ts";

/** A busy intake always has some messages in flight. It stores this many with one statement. */
const BACKLOG_MAX = 500;

const BOUNDS = `
  SELECT max(seq)::text AS seq, (extract(epoch FROM min(recorded_at)) * 1000)::float8 AS "recordedAtMs",
         (SELECT max(seq)::text FROM sagascope.event) AS "newestSeq",
         (extract(epoch FROM statement_timestamp()) * 1000)::float8 AS "nowMs"
  FROM (SELECT seq, recorded_at FROM sagascope.event WHERE subject = $1 ORDER BY seq DESC LIMIT 1000) own`;

interface Bounds {
  readonly seq: string;
  readonly recordedAtMs: number;
  readonly newestSeq: string;
  readonly nowMs: number;
}

/** The name of an intake that is not reading or has a backlog. An order's next event may then be waiting at the broker. */
export async function findIntakeBehind(sql: Sql): Promise<string | undefined> {
  return (await listInputs(sql)).find(
    ({ kind, state, backlog }) =>
      kind === "intake" && (state !== "reading" || (backlog ?? 0) > BACKLOG_MAX),
  )?.name;
}

/** Compare a subject that has only observed events with similar ones. */
export async function compareSubject(
  sql: Sql,
  known: KnownServices,
  subject: string,
): Promise<Comparison> {
  const intakeBehind = await findIntakeBehind(sql);
  const [bounds] = await sql.query<Bounds>("read orders", BOUNDS, [subject]);
  const stored = (await readOrders(sql, known, [subject])).get(subject);
  if (bounds === undefined || stored === undefined) return intakeBehind ? { intakeBehind } : {};
  const judgeUpTo = async (seq: string) => {
    const sample = await sampleOrders(sql, known, { ...bounds, seq });
    const others = [...sample].flatMap(([other, order]) => (other === subject ? [] : [order]));
    const breakTies = tieBreakerOf([stored, ...others]);
    const own = breakTies(stored);
    const usually = usuallyNext(own, peersOf(own, others.map(breakTies)), bounds.nowMs);
    return { usually, sequence: own.map(({ kind }) => kind) };
  };
  const first = await judgeUpTo(bounds.seq);
  // Kafka's history is stored partition by partition, so earlier orders may have been stored after this one.
  const needsMore = first.usually?.verdict === "too-few" && bounds.seq !== bounds.newestSeq;
  const { usually, sequence } = needsMore ? await judgeUpTo(bounds.newestSeq) : first;
  return intakeBehind === undefined ? { usually, sequence } : { intakeBehind, sequence };
}

/** Adds `tiePlace` to the envelopes of an observed story that has events of equal time. */
export async function withTiePlaces(sql: Sql, story: Story): Promise<Story> {
  const times = new Set(story.envelopes.map(({ sentAtMs, atMs }) => sentAtMs ?? atMs));
  if (!isObservedStory(story) || times.size === story.envelopes.length) return story;
  const known = await readKnownServices(sql);
  const comparison = await compareSubject(sql, known, story.subject);
  const envelopes = story.envelopes.map((one) => {
    const sender = findSender(known, one);
    const tiePlace = comparison.sequence?.findIndex(
      ({ event, topic, service }) =>
        event === one.type && topic === one.topic && service === sender,
    );
    return { ...one, tiePlace };
  });
  return { ...story, envelopes, comparison };
}
