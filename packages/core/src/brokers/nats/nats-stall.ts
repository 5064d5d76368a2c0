/**
 * Detects and repairs a durable consumer that has messages and delivers none. A server stores a stream and its
 * consumers separately, so after a crash they can disagree:
 *
 * - The consumer waits for the acks of messages that the stream has deleted. They are never redelivered, but count
 *   towards `max_ack_pending`.
 * - The consumer's position is past the end of the stream, so it skips new messages.
 *
 * Time alone proves neither, because another reader may hold a message for as long as it renews the lease.
 */
import type { ConsumerInfo, JetStreamManager } from "@nats-io/jetstream";
import type { NatsConnection } from "@nats-io/transport-node";
import { plural } from "../../kernel/plural.ts";
import type { Inflow } from "../broker-driver.ts";
import { BrokerNotReadyError } from "../errors.ts";
import { isConsumerExisting, isDenied, isNotFound, NAME } from "./nats-errors.ts";

/** A consumer is examined once its ack floor has not moved for this long, or for a lease if that is shorter. */
const STILL_MS = 5_000;
/** The samples that this time must span, so that pull requests have had their chance. */
const STILL_SAMPLES = 3;
/** The limits of one search for deleted messages. The next search continues where it ended. */
const SEARCH_READS_MAX = 500;
const SEARCH_ACKS_MAX = 20_000;
/** How far before the ack floor the search starts, because NATS 2.9 can move the floor past a redelivered message. */
const SEARCH_MARGIN = 256;

export interface StallWatch {
  /** Take a sample of the consumer, while this reader has dispatched none of its messages. @returns whether it was repaired */
  check(nats: StallRequests, state: ConsumerInfo): Promise<boolean>;
  /** Note that the consumer has delivered a message. */
  delivered(): void;
  /** Discard the samples after a failed request, which explains why nothing was delivered. */
  reset(): void;
}

interface StallRequests {
  readonly connection: NatsConnection;
  readonly manager: JetStreamManager;
}

interface StallSettings {
  readonly leaseMs: number;
  readonly mayRecreate: boolean;
  readonly health: Pick<Inflow, "worked" | "failed">;
}

/** A period in which a consumer has had messages, and its ack floor has not moved. */
interface Standstill {
  readonly floor: string;
  samples: number;
  examinedAtMs: number;
  /** The last sequence that the search for deleted messages has covered. */
  searchedTo: number;
  lastDelivery?: { readonly mark: string; readonly seenAtMs: number };
}

export function createStallWatch({ leaseMs, mayRecreate, health }: StallSettings): StallWatch {
  let still: Standstill | undefined;
  /** The server on which the consumer's position was found valid. The client replaces this object on each connect. */
  let verifiedOn: unknown;
  let isReported = false;

  const report = ({ name, stream_name }: ConsumerInfo, problem: string): void => {
    isReported = true;
    const text = `consumer '${name}' of stream '${stream_name}' is stalled: ${problem}`;
    health.failed(new BrokerNotReadyError(NAME, text));
  };
  const clear = (): void => {
    if (isReported) health.worked();
    isReported = false;
  };
  const replace = async (nats: StallRequests, state: ConsumerInfo, problem: string) => {
    const isReplaced = mayRecreate && (await recreate(nats.manager, state));
    const remedy = isReplaced ? "it was recreated" : "delete it and create it again";
    report(state, `${problem}; ${remedy}`);
    return isReplaced;
  };

  const examine = async (nats: StallRequests, state: ConsumerInfo, period: Standstill) => {
    const { manager } = nats;
    const { stream_name: stream, name, config, ack_floor, delivered } = state;
    const deleted = await findDeleted(manager, state, period);
    const findHead = () => findNext(manager, stream, config.filter_subject, ack_floor.stream_seq);
    const next = await findHead();
    const before = await manager.consumers.info(stream, name);
    if (floorOf(before) !== floorOf(state)) return false; // a reader has made progress
    await ackAll(nats.connection, state, deleted.sequences);
    period.searchedTo = deleted.searchedTo;
    const now = await manager.consumers.info(stream, name);
    // A reader's acks lower the count too. These acks ended a stall only if they moved the floor, and the first stored
    // message, whose ack would do the same, is still there.
    const freed = deleted.sequences.length > 0 ? before.num_ack_pending - now.num_ack_pending : 0;
    const hasMoved = floorOf(now) !== floorOf(before) || now.num_ack_pending === 0;
    if (freed > 0 && hasMoved && (await findHead()) === next) {
      const gone = plural(freed, "deleted message");
      report(state, `it waited for the ack of ${gone}; that ack has now been sent`);
      clear();
      return true;
    }
    // No reader can hold a message if the first one after the floor has never been delivered.
    const isStalled =
      next !== undefined &&
      next > delivered.stream_seq &&
      now.num_pending > 0 &&
      positionOf(now) === positionOf(state);
    return isStalled && replace(nats, state, backlogText(now));
  };

  /** Without permission to read the stream, a stall cannot be distinguished from a reader that holds its messages for long. */
  const reportSilence = (state: ConsumerInfo, period: Standstill): void => {
    const mark = positionOf(state);
    if (period.lastDelivery?.mark !== mark)
      period.lastDelivery = { mark, seenAtMs: performance.now() };
    const silentMs = performance.now() - period.lastDelivery.seenAtMs;
    const isBlocking = state.num_pending + state.num_ack_pending > 1;
    if (!isBlocking || silentMs < (2 * (state.config.ack_wait ?? 0)) / 1e6) return;
    const remedy = `to repair it, allow STREAM.MSG.GET on stream '${state.stream_name}'`;
    report(state, `${backlogText(state)}; ${remedy}`);
  };

  return {
    async check(nats, state) {
      const server = nats.connection.info;
      if (verifiedOn !== server) {
        still = undefined;
        if (await isPastEnd(nats.manager, state))
          return replace(nats, state, "it is past the end of the stream, and skips new messages");
        verifiedOn = server;
      }
      const floor = floorOf(state);
      const isIdle = state.paused || state.num_pending + state.num_ack_pending === 0;
      if (isIdle || still?.floor !== floor) {
        const started = { floor, samples: 1, examinedAtMs: performance.now(), searchedTo: 0 };
        still = isIdle ? undefined : started;
        clear();
        return false;
      }
      const period = still;
      period.samples += 1;
      const isDue = performance.now() - period.examinedAtMs >= Math.min(STILL_MS, leaseMs);
      if (!isDue || period.samples < STILL_SAMPLES) return false;
      period.examinedAtMs = performance.now();
      return examine(nats, state, period).catch((error: unknown) => {
        if (!isDenied(error)) throw error;
        reportSilence(state, period);
        return false;
      });
    },
    delivered: clear,
    reset() {
      verifiedOn = undefined;
    },
  };
}

/**
 * Find the delivered sequences that the stream no longer stores. The server does not list the messages that a consumer
 * waits for, but ignores the ack of any other deleted message.
 */
async function findDeleted(
  manager: JetStreamManager,
  { stream_name: stream, config, ack_floor, delivered, num_ack_pending }: ConsumerInfo,
  period: Readonly<Standstill>,
): Promise<{ readonly sequences: readonly number[]; readonly searchedTo: number }> {
  if (num_ack_pending === 0 || config.ack_policy !== "explicit")
    return { sequences: [], searchedTo: period.searchedTo };
  const last = delivered.stream_seq;
  const isSingle = config.max_ack_pending === 1 && num_ack_pending === 1;
  let after = isSingle
    ? last - 1
    : Math.max(period.searchedTo, ack_floor.stream_seq - SEARCH_MARGIN);
  const deleted: number[] = [];
  for (let reads = 0; after < last && reads < SEARCH_READS_MAX; reads += 1) {
    // Search all subjects, because a work queue deletes whichever message is acknowledged, even another shard's. Only a
    // message that is found proves a gap: the server also answers "not found" when it cannot read its files.
    const stored = await findNext(manager, stream, ">", after);
    if (stored === undefined) break;
    while (after < Math.min(stored - 1, last) && deleted.length < SEARCH_ACKS_MAX) {
      after += 1;
      deleted.push(after);
    }
    if (deleted.length === SEARCH_ACKS_MAX) break;
    after = Math.min(stored, last);
  }
  return { sequences: deleted, searchedTo: after };
}

async function ackAll(
  connection: NatsConnection,
  { stream_name: stream, name }: ConsumerInfo,
  sequences: readonly number[],
): Promise<void> {
  const subjects = sequences.map((sequence) => `$JS.ACK.${stream}.${name}.1.${sequence}.0.0.0`);
  const confirmed = subjects.pop();
  for (const subject of subjects) connection.publish(subject, "+ACK");
  if (confirmed !== undefined) await connection.request(confirmed, "+ACK", { timeout: STILL_MS });
}

/** The sequence of the first stored message of a subject after `sequence`. */
export async function findNext(
  { streams }: JetStreamManager,
  stream: string,
  subject: string | undefined,
  sequence: number,
): Promise<number | undefined> {
  const query = { seq: sequence + 1, next_by_subj: subject || ">" };
  return (await streams.getMessage(stream, query))?.seq;
}

async function isPastEnd({ streams }: JetStreamManager, state: ConsumerInfo): Promise<boolean> {
  if (state.delivered.consumer_seq === 0) return false; // it may be configured to start at a later sequence
  try {
    return (await streams.info(state.stream_name)).state.last_seq < state.delivered.stream_seq;
  } catch (error) {
    if (!isDenied(error)) throw error;
    return false;
  }
}

/**
 * Replace a consumer by one with the same settings, unless another reader has just done so. A work queue keeps every
 * unacknowledged message, and the new consumer receives them in order.
 *
 * @returns false if the stream is not a work queue, or the account lacks a permission
 */
async function recreate(
  { consumers, streams }: JetStreamManager,
  state: ConsumerInfo,
): Promise<boolean> {
  const { stream_name: stream, name, config } = state;
  const add = () =>
    consumers.add(stream, config).catch((error: unknown) => {
      if (!isConsumerExisting(error)) throw error;
    });
  try {
    if ((await streams.info(stream)).config.retention !== "workqueue") return false;
    await add(); // changes nothing, but proves the permission before the consumer is deleted
    if (positionOf(await consumers.info(stream, name)) !== positionOf(state)) return true;
    await consumers.delete(stream, name);
  } catch (error) {
    if (isDenied(error)) return false;
    if (!isNotFound(error)) throw error;
  }
  await add();
  return true;
}

function floorOf({ created, ack_floor }: ConsumerInfo): string {
  return `${created} ${ack_floor.consumer_seq}`;
}

function positionOf({ created, delivered, num_ack_pending }: ConsumerInfo): string {
  return `${created} ${delivered.consumer_seq} ${num_ack_pending}`;
}

function backlogText({ num_pending, num_ack_pending }: ConsumerInfo): string {
  return `it has ${plural(num_pending + num_ack_pending, "pending message")} and delivers none`;
}
