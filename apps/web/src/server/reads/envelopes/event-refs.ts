import type { PrismaClient } from "@sagascope/database";
import { disambiguatedEventRef } from "../../../lib/event-ref.ts";

const FIND_NAMESAKES = `
  SELECT e.seq::text, firsts.own::text FROM sagascope.event e
  CROSS JOIN LATERAL (
    SELECT min(o.seq) AS of_id, min(o.seq) FILTER (WHERE (o.source, o.topic, o.type) = (e.source, e.topic, e.type)) AS own
    FROM sagascope.event o WHERE o.id = e.id AND o.correlation_id = e.correlation_id) firsts
  WHERE e.seq = ANY($1::bigint[]) AND firsts.own <> firsts.of_id`;

interface Recorded {
  readonly id: string;
  readonly seq: bigint | string;
}

/** Returns the reference by which the conversation page selects each of these events; see `disambiguatedEventRef`. */
export async function readEventRefs(
  prisma: PrismaClient,
  events: readonly Recorded[],
): Promise<(event: Recorded) => string> {
  const seqs = events.map(({ seq }) => String(seq));
  const rows =
    seqs.length === 0
      ? []
      : await prisma.$queryRawUnsafe<{ seq: string; own: string }[]>(FIND_NAMESAKES, seqs);
  const firsts = new Map(rows.map(({ seq, own }) => [seq, own]));
  return ({ id, seq }) => {
    const first = firsts.get(String(seq));
    return first === undefined ? id : disambiguatedEventRef(id, first);
  };
}
