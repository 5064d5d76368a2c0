import { setImmediate as yieldTurn } from "node:timers/promises";
import { groupBy } from "../../../kernel/group-by.ts";
import { tieBreakerOf } from "../../../operations/diagnosis/tied-events.ts";
import type { Usually } from "../../../operations/diagnosis/usually.ts";
import {
  mayBeQuiet,
  type Peer,
  peersOf,
  usuallyNext,
} from "../../../operations/diagnosis/usually-next.ts";
import type { Sql } from "../sql.ts";
import {
  type Orders,
  observedTopicsOf,
  readKnownServices,
  readOrders,
  sampleOrders,
} from "./read-orders.ts";
import { findIntakeBehind } from "./read-usually.ts";

/** No index finds quiet subjects, so only those of this many envelopes are judged. */
const SCANNED_MAX = 20_000;
/** Per group. */
const LISTED_MAX = 100;
const JUDGED_PER_TURN = 50;

const RECENT = `
  WITH newest AS MATERIALIZED (
    SELECT seq, recorded_at, subject, topic, machine_id FROM sagascope.event ORDER BY seq DESC LIMIT ${SCANNED_MAX})
  SELECT max(seq)::text AS seq, CASE WHEN count(*) = ${SCANNED_MAX} THEN min(recorded_at) END AS since, statement_timestamp() AS now,
         ARRAY(SELECT subject FROM newest n GROUP BY subject
               HAVING subject <> '' AND bool_or(topic = ANY ($1::text[])) AND count(machine_id) = 0
                 AND NOT EXISTS (SELECT FROM sagascope.instance i WHERE i.subject = n.subject OFFSET 0)) AS subjects
  FROM newest`;

/** The quiet orders that have the same last event, and the same most frequent next one. */
interface QuietGroup {
  readonly count: number;
  /** The evidence for the order that has waited longest. */
  readonly usually: Usually;
  /** The longest wait first. A long list is cut. */
  readonly orders: readonly { readonly subject: string; readonly waitedMs: number }[];
}

/** The observed orders without an instance that have gone quiet. */
export interface QuietOrders {
  /** The largest first. */
  readonly groups: readonly QuietGroup[];
  /** How many orders were judged, and how many of those had too few similar ones for a verdict. */
  readonly judged: number;
  readonly tooFew: number;
  /** Those of `tooFew` that have stopped where most similar orders went on. */
  readonly possible: readonly QuietGroup[];
  readonly at?: Date;
  /** Set if orders without an event since this time were left out. */
  readonly since?: Date | undefined;
  /** Set if this intake has prevented a comparison. */
  readonly intakeBehind?: string | undefined;
}

/** `sql` must see every event, because an order would otherwise seem to lack the hidden ones. */
export async function listQuietOrders(sql: Sql): Promise<QuietOrders> {
  const known = await readKnownServices(sql);
  const none = { groups: [], possible: [], judged: 0, tooFew: 0 };
  const topics = observedTopicsOf(known);
  if (topics.length === 0) return none;
  const intakeBehind = await findIntakeBehind(sql);
  if (intakeBehind !== undefined) return { ...none, intakeBehind };
  const [recent] = await sql.query<{
    seq: string;
    since: Date | null;
    now: Date;
    subjects: string[];
  }>("list recent subjects", RECENT, [topics]);
  if (recent === undefined || recent.subjects.length === 0) return none;
  const nowMs = recent.now.getTime();
  const sample = await sampleOrders(sql, known, { seq: recent.seq, recordedAtMs: nowMs });
  const judged = await judgeAll(await readOrders(sql, known, recent.subjects), sample, nowMs);
  return {
    groups: groupsOf(judged.filter(({ usually }) => usually.verdict === "quiet")),
    possible: groupsOf(judged.filter(({ usually }) => mayBeQuiet(usually))),
    judged: judged.length,
    tooFew: judged.filter(({ usually }) => usually.verdict === "too-few").length,
    at: recent.now,
    since: recent.since ?? undefined,
  };
}

interface Judged {
  readonly subject: string;
  readonly usually: Usually;
}

async function judgeAll(orders: Orders, sample: Orders, nowMs: number): Promise<Judged[]> {
  const breakTies = tieBreakerOf([...sample.values()]);
  const others = new Map([...sample].map(([subject, order]) => [subject, breakTies(order)]));
  const judged: Judged[] = [];
  const byTypes = groupBy(orders, ([, own]) => String(own.map(({ key }) => key).sort()));
  for (const alike of byTypes.values()) {
    let peers: readonly Peer[] | undefined;
    for (const [subject, own] of alike) {
      peers ??= peersOf(own, [...others.values()]);
      const ownInSample = others.get(subject);
      const otherPeers = peers.filter(({ order }) => order !== ownInSample);
      const usually = usuallyNext(breakTies(own), otherPeers, nowMs);
      if (usually) judged.push({ subject, usually });
      if (judged.length % JUDGED_PER_TURN === 0) await yieldTurn();
    }
  }
  return judged;
}

function groupsOf(quiet: readonly Judged[]): QuietGroup[] {
  const longestFirst = quiet.toSorted(
    (one, other) => other.usually.waitedMs - one.usually.waitedMs,
  );
  // With parallel steps, orders that have the same last event can lack different ones.
  const placeOf = ({ usually: { after, next } }: Judged): string =>
    JSON.stringify([after, { ...next[0], count: undefined }]);
  return [...groupBy(longestFirst, placeOf).values()]
    .flatMap((all) => {
      const orders = all
        .slice(0, LISTED_MAX)
        .map(({ subject, usually }) => ({ subject, waitedMs: usually.waitedMs }));
      return all[0] ? { count: all.length, usually: all[0].usually, orders } : [];
    })
    .sort((one, other) => other.count - one.count);
}
