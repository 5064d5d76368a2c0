import { drainedAtOf, findCulprit } from "../../../operations/diagnosis/culprit.ts";
import { type Order, type Visit, visitsOf } from "../../../operations/diagnosis/observed-order.ts";
import {
  judgeOrder,
  mayBeQuiet,
  type StepSummary,
  withBrokerFacts,
} from "../../../operations/diagnosis/step-summary.ts";
import { tieBreakerOf } from "../../../operations/diagnosis/tied-events.ts";
import type {
  AwaitedReceiver,
  Comparison,
  PausedComparison,
} from "../../../operations/diagnosis/usually.ts";
import { isInQueue } from "../../../operations/diagnosis/usually-text.ts";
import { isObservedStory, type Story } from "../../../operations/story/story.ts";
import { findSender, type KnownServices } from "../../../projects/senders.ts";
import type { NewAddress } from "../../../receivers/new-addresses.ts";
import { isStuck, type ReceiverState, whereIsMessage } from "../../../receivers/receiver-state.ts";
import { newAddressText } from "../../../receivers/receiver-text.ts";
import { listNewAddresses } from "../projects/broker-surveys.ts";
import { readReceiverStates } from "../projects/receiver-readings.ts";
import type { Sql } from "../sql.ts";
import { listInputs } from "../workers/list-inputs.ts";
import { isIndexCurrent } from "./index-orders.ts";
import { readKnownServices, readOrders } from "./read-orders.ts";
import { rangesOf, readProgress, readWaits } from "./read-waits.ts";
import { readSummary, sampleSequences } from "./summarize-steps.ts";
import { readKindLimit, stepIdOf } from "./write-orders.ts";

/** A busy intake always has some messages in flight. It stores this many with one statement. */
const BACKLOG_MAX = 500;

const NOW = `SELECT (extract(epoch FROM statement_timestamp()) * 1000)::float8 AS "nowMs"`;

const STORED_SUMMARY = `
  SELECT summary FROM sagascope.observed_step WHERE id = $1 AND renew_at > clock_timestamp() - interval '1 minute'`;

/** The open orders at step $1 whose newest event was stored after $2, up to $3. */
const COUNT_WAITING = `
  SELECT count(*)::int FROM (
    SELECT FROM sagascope.observed_order WHERE step_id = $1 AND is_open AND last_at > to_timestamp($2::float8 / 1000)
    ORDER BY arrived_at DESC LIMIT $3) o`;

const IS_RESOLVED = `
  SELECT FROM sagascope.observed_order WHERE id = hashtextextended($1, 0) AND resolved_seq = last_seq`;

/** The database's time, by which events are stored. */
export async function readNow(sql: Sql): Promise<number> {
  const [row] = await sql.query<{ nowMs: number }>("read the time", NOW);
  return row?.nowMs ?? Date.now();
}

/** Why an order's next event may exist without being known: it waits at the broker, or to be indexed. */
export async function findPause(
  sql: Sql,
  known: KnownServices,
): Promise<PausedComparison | undefined> {
  const behind = (await listInputs(sql)).find(
    ({ kind, state, backlog }) =>
      kind === "intake" && (state !== "reading" || (backlog ?? 0) > BACKLOG_MAX),
  );
  if (behind !== undefined) return { intakeBehind: behind.name };
  return (await isIndexCurrent(sql, known)) ? undefined : { isIndexing: true };
}

/** The new topics and routing keys to which a missing event may have been sent. */
export async function listUnobserved(sql: Sql): Promise<readonly NewAddress[]> {
  const found = (await listNewAddresses(sql)).filter(({ kind }) => kind !== "queue");
  return [...new Map(found.map((one) => [newAddressText(one), one])).values()];
}

/** Compare a subject that has only observed events with similar ones. */
export async function compareSubject(
  sql: Sql,
  known: KnownServices,
  subject: string,
): Promise<Comparison> {
  const pause = await findPause(sql, known);
  const [read] = await readOrders(sql, known, [subject]);
  const nowMs = await readNow(sql);
  const own = await withTiesBroken(sql, read?.events ?? [], nowMs);
  const sequence = own.map(({ kind }) => kind);
  const visit = visitsOf(own).at(-1);
  if (read === undefined || visit === undefined) return { ...pause };
  if (pause !== undefined) return { ...pause, sequence };

  const step = (await readKindLimit(sql))(visit);
  const summary = await summaryAt(sql, step, nowMs);
  const usually = judgeOrder(own, summary, nowMs);
  if (usually === undefined || usually.verdict === "final") return { usually, sequence };
  if ((await sql.query("find a resolved order", IS_RESOLVED, [subject])).length > 0)
    return { usually: { ...usually, verdict: "final", of: 0, next: [] }, sequence };
  const trigger = usually.next.length > 0 ? (summary.trigger ?? usually.after) : usually.after;
  const stepId = stepIdOf(step);
  const storedAtMs = Date.parse(read.lastAt);
  const states = await readReceiverStates(sql);
  // The step's other orders are needed only to judge a stuck receiver. Skip them at an end step, which holds every finished order.
  const due =
    states.some(isStuck) && !summary.isEnd
      ? await readWaits(sql, stepId, rangesOf(summary, nowMs), 0, nowMs)
      : { newest: [{ atMs: visit.atMs, storedAtMs, isWaiting: true }] };
  const facts = { types: sequence, trigger, next: usually.next, summary, due };
  const culprit = findCulprit({ ...facts, ...(await readProgress(sql, stepId, summary)) }, states);
  const receivers: AwaitedReceiver[] = [];
  for (const state of culprit.receivers) {
    const located = await locateMessage(sql, state, stepId, storedAtMs);
    receivers.push(culprit.stuck.includes(state) ? { ...located, isBlocking: true } : located);
  }
  const isLate = usually.verdict === "quiet" || mayBeQuiet(usually);
  const newAddresses = isLate ? await listUnobserved(sql) : [];
  return {
    usually: withBrokerFacts(usually, isInQueue(receivers)),
    sequence,
    ...(receivers.length > 0 && { receivers }),
    ...(newAddresses.length > 0 && { newAddresses }),
  };
}

async function withTiesBroken(sql: Sql, order: Order, nowMs: number): Promise<Order> {
  if (new Set(order.map(({ firstMs }) => firstMs)).size === order.length) return order;
  return tieBreakerOf([order, ...(await sampleSequences(sql, nowMs))])(order);
}

/** The stored summary, so that the list of quiet orders agrees. A step at which no order was open has none. */
async function summaryAt(sql: Sql, visit: Visit, nowMs: number): Promise<StepSummary> {
  const step = { id: stepIdOf(visit), kind: visit.kind, types: visit.events.map((e) => e.kind) };
  const [stored] = await sql.query<{ summary: StepSummary }>("read a step", STORED_SUMMARY, [
    step.id,
  ]);
  return (stored ?? (await readSummary(sql, step, nowMs))).summary;
}

async function locateMessage(
  sql: Sql,
  state: ReceiverState,
  stepId: string,
  storedAtMs: number,
): Promise<AwaitedReceiver> {
  const { name, address, broker, reading, unread } = state;
  const receiver = { name, address, broker, reading, unread };
  const message = whereIsMessage(state, storedAtMs);
  if (message !== "waiting" || reading === undefined) return { ...receiver, message };
  const values = [stepId, drainedAtOf(state), reading.backlog];
  const [row] = await sql.query<{ count: number }>("count waiting orders", COUNT_WAITING, values);
  return { ...receiver, message, orders: Math.max(1, row?.count ?? 0) };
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
