import type { Comparison } from "../../../operations/diagnosis/usually.ts";
import { peersOf, usuallyNext } from "../../../operations/diagnosis/usually-next.ts";
import type { KnownServices } from "../../../projects/senders.ts";
import type { Sql } from "../sql.ts";
import { listInputs } from "../workers/list-inputs.ts";
import { readOrders, sampleOrders } from "./read-orders.ts";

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
  if (intakeBehind !== undefined) return { intakeBehind };
  const [bounds] = await sql.query<Bounds>("read orders", BOUNDS, [subject]);
  const own = (await readOrders(sql, known, [subject])).get(subject);
  if (bounds === undefined || own === undefined) return {};
  const judgeUpTo = async (seq: string) => {
    const sample = await sampleOrders(sql, known, { ...bounds, seq });
    const others = [...sample].flatMap(([other, order]) => (other === subject ? [] : [order]));
    return usuallyNext(own, peersOf(own, others), bounds.nowMs);
  };
  const usually = await judgeUpTo(bounds.seq);
  // Kafka's history is stored partition by partition, so earlier orders may have been stored after this one.
  const needsMore = usually?.verdict === "too-few" && bounds.seq !== bounds.newestSeq;
  return { usually: needsMore ? await judgeUpTo(bounds.newestSeq) : usually };
}
