import type { Envelope } from "../envelope/envelope.ts";
import { waitAtMost } from "../kernel/wait.ts";
import { createBroadcast } from "./broadcast.ts";
import type { BrokerDelivery, BrokerSubscription, SubscribeOptions } from "./broker.ts";
import type { BrokerDriver, BrokerSource, EndCheck, ExpiredMessages } from "./broker-driver.ts";
import type { BrokerClock, BrokerOptions } from "./broker-options.ts";
import { createByteWindow, type SizedInflow } from "./byte-window.ts";
import type { ConnectionWatch, WatchedPart } from "./connection-watch.ts";
import { BrokerUnavailableError, MessageNotStoredError } from "./errors.ts";
import {
  type Held,
  ignoring,
  releaseAll,
  reportUndecodable,
  type StoreUndecodable,
  toHeld,
} from "./held-message.ts";
import { createLanes } from "./lanes.ts";
import { createMessageIdentities } from "./message-identity.ts";
import { rawMessageOf, stampAttempt } from "./read-arrival.ts";
import type { LeasedInflow, ReaderLease } from "./reader-lease.ts";

const DEFAULT_WINDOW = 256;
/** Delay before retrying to store an undecodable message. */
const STORE_RETRY_MS = 1_000;
/** How often to check whether a topic is empty; there is no notification for that. */
const EMPTY_POLL_INTERVAL_MS = 20;
/** Renewals per lease period, so that two renewals may fail without losing the lease. */
const RENEWALS_PER_LEASE = 3;
/** How long `finish` waits for the buffer to be stored, which may be impossible during an outage. */
const FINISH_MS = 5_000;
/** How long the check of a marked end waits for the last messages before it, which are usually being stored. */
const SETTLE_WAIT_MS = 200;
/** How often that check polls a source that cannot mark its end. Under steady traffic, the first poll is rarely empty. */
const DRAINED_POLLS_MAX = 3;

/** The options that only an intake passes. A `Broker` that was not made by `createBroker` ignores them. */
export interface IntakeSubscribeOptions extends SubscribeOptions {
  /**
   * Whether `take` may return several consecutive envelopes of a subject, and a subject continues as soon as `ack` is
   * called. The consumer must store them in order before it acknowledges them, and after a nack must also nack the
   * subject's later ones. A failed acknowledgement then causes only a duplicate.
   */
  readonly isPipelined?: boolean;
  /** The size at which fetching stops, and at which `take` ends a batch; unlimited by default. */
  readonly windowBytesMax?: number;
  /** Called with the messages that the broker deleted before they were read. */
  readonly onExpired?: (loss: ExpiredMessages) => void;
  /** Called when messages arrive, including those that are skipped or undecodable. */
  readonly onArrived?: () => void;
  /** Creates an existing stream's consumer group. Nothing is read while it rejects. */
  readonly startGroup?: (() => Promise<void>) | undefined;
  /** For a source whose broker would divide a subject's messages among the workers. */
  readonly readerLease?: ReaderLease | undefined;
  readonly onUndecodable?: StoreUndecodable;
}

export interface IntakeDelivery extends BrokerDelivery {
  /** Increases with each message that the subscription receives. */
  readonly arrivalNo?: number;
}

/** A subscription with what an intake reports about its source. */
export interface IntakeSubscription
  extends BrokerSubscription,
    Pick<BrokerSource, "isStandby" | "depth" | "rebind" | "unbind"> {
  /**
   * Prepare an orderly `close`. If the broker counts a release as a failure, stop fetching and wait until the consumer
   * has settled the buffered messages.
   */
  finish?(): Promise<void>;
  /** Like `BrokerSource.markEnd`, but its check also waits until the earlier messages that are held here are settled. */
  markEnd?(): Promise<EndCheck>;
}

export interface SubscriptionParts extends Pick<BrokerOptions, "onUndecodable"> {
  readonly driver: BrokerDriver;
  readonly topic: string;
  readonly settings: IntakeSubscribeOptions;
  readonly maxBytes: number;
  readonly watch: ConnectionWatch;
  readonly clock: BrokerClock;
  readonly onDispatched: (delivery: BrokerDelivery) => void;
  /** Called once all of the subscription's resources are released. */
  readonly onEnd: () => void;
}

export type SettleHow =
  | { readonly kind: "ack" }
  | { readonly kind: "requeue"; readonly delayMs: number };

/** A subscription, with the methods that only its broker uses. */
export interface SubscriptionInUse extends IntakeSubscription {
  readonly topic: string;
  settle(delivery: BrokerDelivery, how: SettleHow): Promise<void>;
  inFlight(): number;
  held(): number;
  /** Resolves once the subscription is closed and all in-flight deliveries are settled. */
  drained(): Promise<void>;
  /** Release all messages and close the source immediately. */
  end(): Promise<void>;
}

export function createSubscription(parts: SubscriptionParts): SubscriptionInUse {
  const { driver, topic, settings, maxBytes, watch, clock } = parts;
  const { idleMs, windowMax = DEFAULT_WINDOW, isPipelined = false } = settings;
  // A few large messages that can never be stored must not stop the topic, so only `windowMax` limits those.
  const lanes = createLanes<Held>((held) => (held.isUnstored ? 0 : held.bytes));
  const byteWindow = createByteWindow(settings.windowBytesMax ?? Infinity, lanes.bytes);
  const inFlight = new Map<BrokerDelivery, Held>();
  const changes = createBroadcast();
  const identities = createMessageIdentities();
  /** Pending releases of messages that arrived after the subscription was closed. */
  const late: Promise<unknown>[] = [];
  /** Undecodable messages that are being stored. */
  const recording = new Set<Held>();
  /** Pending releases of lanes whose leases went stale. Nothing is fetched while there are any. */
  const releasing = new Set<Promise<void>>();
  /** Acknowledgements that no subject waits for. Beyond one window of them, they take up the buffer's room. */
  let acking = 0;
  let arrived = 0;
  let isClosed = false;
  let ending: Promise<void> | undefined;
  let cancelRenewal: (() => void) | undefined;
  const watched: WatchedPart[] = [];
  const part = (made: WatchedPart = watch.part(topic)): WatchedPart => {
    watched.push(made);
    return made;
  };
  // Health is tracked separately for each activity, so that, for example, a successful fetch does not clear a
  // settlement error.
  const reader = (): WatchedPart => part(watch.reader(topic));
  const [fetching, renewing, settling, storing] = [reader(), part(), part(), part()];
  const used = (): number =>
    lanes.size() + inFlight.size + recording.size + Math.max(0, acking - windowMax);

  const inflow: SizedInflow & LeasedInflow = {
    readerLease: settings.readerLease,
    room: () =>
      isClosed || releasing.size > 0
        ? 0
        : Math.max(0, Math.min(windowMax - used(), byteWindow.room())),
    roomBytes: byteWindow.roomBytes,
    push(arrivals) {
      if (arrivals.length > 0) settings.onArrived?.();
      const bytesBefore = lanes.bytes();
      for (const arrival of arrivals) {
        const hasRoom = byteWindow.roomBytes() > 0;
        const held = toHeld(arrival, { maxBytes, decode: settings.decode }, clock.nowMs(), hasRoom);
        held.arrivalNo = ++arrived;
        if (isClosed) late.push(ignoring(held.arrival.release(false)));
        else lanes.add(held.lane, held);
      }
      byteWindow.fetched(arrivals.length, lanes.bytes() - bytesBefore);
      changes.notify();
    },
    changed: () => changes.next(),
    recall(arrivals) {
      const recalled = new Set(arrivals);
      const taken = lanes.removeWaiting(({ arrival }) => recalled.has(arrival));
      changes.notify();
      return taken.map(({ arrival }) => arrival);
    },
    lost(arrivals) {
      const gone = new Set(arrivals);
      for (const held of lanes.waiting()) held.isLost ||= gone.has(held.arrival);
      lanes.removeWaiting(({ isLost }) => isLost);
      for (const held of [...inFlight.values(), ...recording]) {
        if (held.isLost || !gone.has(held.arrival)) continue;
        held.isLost = true;
        lanes.free(held.lane);
      }
      changes.notify();
    },
    expired(loss) {
      watch.expired(topic, loss);
      settings.onExpired?.(loss);
    },
    worked: fetching.worked,
    failed: fetching.failed,
    apart: reader,
  };
  const source: BrokerSource = driver.open(topic, inflow);

  const unsettled = (): readonly Held[] => [...lanes.waiting(), ...inFlight.values(), ...recording];

  const renew = async (): Promise<void> => {
    const startedMs = clock.nowMs();
    const here = unsettled().filter(({ isLost }) => !isLost);
    try {
      if (here.length > 0) await source.renew?.(here.map(({ arrival }) => arrival));
      // Do not count a lease as renewed if it had already expired: it may have passed to another consumer, and not
      // every broker reports that.
      const expiredBeforeMs = clock.nowMs() - (source.leaseMs ?? Infinity);
      for (const held of here) if (held.renewedAtMs > expiredBeforeMs) held.renewedAtMs = startedMs;
      if (here.length > 0) renewing.worked();
      else renewing.end();
    } catch (error) {
      renewing.failed(error);
    }
    planRenewal();
  };
  const planRenewal = (): void => {
    if (source.leaseMs === undefined || ending !== undefined) return;
    cancelRenewal = clock.timers.after(source.leaseMs / RENEWALS_PER_LEASE, () => void renew());
  };
  planRenewal();

  /**
   * Whether a message is past half its lease. It could then be delivered to another consumer while being handled here,
   * so its lane's buffered messages are released instead of dispatched.
   */
  const isLeaseStale = (held: Held): boolean =>
    source.leaseMs !== undefined && clock.nowMs() - held.renewedAtMs > source.leaseMs / 2;
  /**
   * Release a lane's messages, after any fetch in flight has finished. A fetch that overlapped the release would return
   * later messages without the earlier ones.
   */
  const releaseLane = async (held: Held): Promise<void> => {
    await source.fetched?.();
    await releaseAll([held, ...lanes.removeWaiting((other) => other.lane === held.lane)]);
    lanes.free(held.lane);
  };
  const startLaneRelease = (held: Held): void => {
    const released = releaseLane(held).finally(() => {
      releasing.delete(released);
      changes.notify();
    });
    releasing.add(released);
  };

  const record = async (held: Held): Promise<void> => {
    recording.add(held);
    byteWindow.addInFlight(held.bytes);
    try {
      if (!held.isSkipped) await reportUndecodable(held, identities, parts).then(storing.worked);
      await held.arrival.ack().then(settling.worked, (error: unknown) => {
        held.isLost = true;
        settling.failed(error);
      });
      if (!held.isLost) identities.acked(held);
      lanes.free(held.lane);
    } catch (error) {
      storing.failed(new MessageNotStoredError(error));
      held.isUnstored = true;
      // Do not retry with `idleMs: 0`, because a subscription that only drains the backlog would then never end.
      const retryAtMs = idleMs === 0 ? Infinity : clock.nowMs() + STORE_RETRY_MS;
      if (held.isLost) lanes.free(held.lane);
      else if (isClosed) await releaseAll([held]);
      else lanes.putBack(held.lane, held, retryAtMs);
    } finally {
      recording.delete(held);
      byteWindow.addInFlight(-held.bytes);
      changes.notify();
    }
  };

  const dispatch = (held: Held, envelope: () => Envelope): BrokerDelivery => {
    const attempt = held.redeliveries;
    const delivery: IntakeDelivery = {
      topic,
      arrivalNo: held.arrivalNo,
      envelope: stampAttempt(envelope(), attempt),
      body: held.arrival.body,
      isStructured: held.isStructured,
      raw: () => rawMessageOf(held.arrival),
      attempt,
      channel: held.arrival.channel,
      ack: () => settle(delivery, { kind: "ack" }),
      nack: ({ requeue = true, delayMs = 0 } = {}) =>
        settle(delivery, requeue ? { kind: "requeue", delayMs } : { kind: "ack" }),
    };
    inFlight.set(delivery, held);
    byteWindow.addInFlight(held.bytes);
    parts.onDispatched(delivery);
    return delivery;
  };

  const dispatchUpTo = (max: number): readonly BrokerDelivery[] => {
    const out: BrokerDelivery[] = [];
    while (out.length < max && byteWindow.dispatchBytes() > 0) {
      const held = lanes.take(clock.nowMs());
      if (held === undefined) break;
      if (isLeaseStale(held)) startLaneRelease(held);
      else if (held.envelope === undefined) void record(held);
      else {
        const bytesLeft = byteWindow.dispatchBytes() - held.bytes;
        const more = isPipelined
          ? lanes.takeMore(held.lane, held, max - out.length - 1, bytesLeft)
          : [];
        for (const one of [held, ...more]) out.push(dispatch(one, one.envelope ?? held.envelope));
      }
    }
    return out;
  };

  const requeue = async (held: Held, delayMs: number): Promise<void> => {
    const putBack = () => {
      if (held.isLost || isClosed) return lanes.free(held.lane);
      lanes.putBack(held.lane, held, clock.nowMs() + delayMs);
    };
    try {
      const requeued = await held.arrival.requeue(delayMs);
      if (requeued.kind === "returned") return lanes.free(held.lane);
      held.redeliveries = requeued.redeliveries ?? held.redeliveries + 1;
      if (isClosed) await held.arrival.release(true);
      putBack();
    } catch (error) {
      putBack();
      throw error;
    }
  };

  /** Acknowledge a message, and let its subject continue meanwhile. */
  const ackAhead = async (held: Held): Promise<void> => {
    acking += 1;
    byteWindow.addAcking(held.bytes);
    lanes.free(held.lane);
    changes.notify();
    try {
      await held.arrival.ack();
    } finally {
      acking -= 1;
      byteWindow.addAcking(-held.bytes);
    }
  };

  const settle: SubscriptionInUse["settle"] = async (delivery, how) => {
    const held = inFlight.get(delivery);
    if (held === undefined) return;
    inFlight.delete(delivery);
    byteWindow.addInFlight(-held.bytes);
    try {
      if (held.isLost) {
        throw new BrokerUnavailableError(
          driver.name,
          "the connection was lost; the message will be redelivered",
        );
      }
      if (how.kind === "requeue") await requeue(held, how.delayMs);
      else if (isPipelined) await ackAhead(held);
      else await held.arrival.ack().finally(() => lanes.free(held.lane));
      settling.worked();
    } catch (error) {
      settling.failed(error);
      throw error;
    } finally {
      changes.notify();
    }
  };

  const isBusy = (): boolean => recording.size + releasing.size > 0;

  /** Whether nothing can be dispatched, and nothing will arrive until a message is published or settled. */
  const hasNothing = async (): Promise<boolean> => {
    if (isBusy()) return false;
    const isEmpty = await source.isEmpty();
    return isEmpty && !isBusy();
  };

  /** A source also calls itself empty while its buffer is full, and may withhold the subjects that have a message here. */
  const markDrained = (): EndCheck => {
    let withheld: readonly string[] | undefined;
    return async (notePosition) => {
      for (let polls = 0; polls < DRAINED_POLLS_MAX && withheld?.length !== 0; polls += 1) {
        const [held, isAcking] = [unsettled(), acking > 0];
        if (inflow.room() === 0 || !(await source.isEmpty()) || inflow.room() === 0) continue;
        if (isAcking) continue;
        const busy = new Set([...held, ...unsettled()].map(({ lane }) => lane));
        withheld = [...(withheld ?? busy)].filter((lane) => busy.has(lane));
      }
      notePosition?.(withheld?.length ?? arrived);
      return withheld?.length === 0;
    };
  };
  const markEnd = async (): Promise<EndCheck> => {
    const isDelivered = (await source.markEnd?.()) ?? markDrained();
    let awaited: ReadonlySet<Held> | undefined;
    const countAwaited = (): number => unsettled().filter((held) => awaited?.has(held)).length;
    return async (notePosition) => {
      if (awaited === undefined && (await isDelivered(notePosition))) {
        awaited = new Set(unsettled());
        const untilMs = clock.nowMs() + SETTLE_WAIT_MS;
        while (countAwaited() > 0 && clock.nowMs() < untilMs)
          await changedOrAt(changes.next(), untilMs - clock.nowMs());
      }
      // A lost message is back at the broker.
      if (isClosed || [...(awaited ?? [])].some(({ isLost }) => isLost)) awaited = undefined;
      if (awaited === undefined) return false;
      notePosition?.(countAwaited());
      return countAwaited() === 0;
    };
  };

  const settled = async (): Promise<void> => {
    while (!isClosed && lanes.size() + inFlight.size + recording.size > 0) await changes.next();
  };
  const finish = async (): Promise<void> => {
    if (!source.isReleaseFailure) return;
    await ignoring(source.pause());
    await waitAtMost(FINISH_MS, settled(), clock.timers);
  };

  const close = async (): Promise<void> => {
    if (isClosed) return;
    isClosed = true;
    changes.notify();
    await ignoring(source.pause());
    await Promise.all(releasing);
    await releaseAll(lanes.removeWaiting());
    if (inFlight.size + recording.size === 0) await end();
    else void drained().then(end);
  };
  const drained = async (): Promise<void> => {
    while (!isClosed || inFlight.size > 0 || recording.size > 0) await changes.next();
  };
  const releaseAndClose = async (): Promise<void> => {
    const dispatched = [...inFlight.values()].filter(({ isLost }) => !isLost);
    for (const held of dispatched) held.isLost = true; // settling these deliveries has no effect from here on
    const released = dispatched.map(({ arrival }) => ignoring(arrival.release(true)));
    await Promise.all([...released, ...late]);
    await ignoring(source.close());
    for (const ended of watched) ended.end();
    parts.onEnd();
  };
  const end = (): Promise<void> => {
    cancelRenewal?.();
    ending ??= releaseAndClose();
    return ending;
  };

  const take = async (max: number): Promise<readonly BrokerDelivery[]> => {
    const idleAtMs = idleMs === undefined ? undefined : clock.nowMs() + idleMs;
    while (!isClosed) {
      const changed = changes.next();
      const out = dispatchUpTo(max);
      if (out.length > 0) return out;
      if (idleMs === 0) {
        if (!(await hasNothing())) {
          await changedOrAt(changed, EMPTY_POLL_INTERVAL_MS);
          continue;
        }
        const late = dispatchUpTo(max);
        if (late.length > 0) return late;
        if (!isBusy()) await close();
        continue;
      }
      const nowMs = clock.nowMs();
      if (idleAtMs !== undefined && nowMs >= idleAtMs) {
        await close();
        break;
      }
      const dueAtMs = byteWindow.dispatchBytes() > 0 ? lanes.nextDueMs() : undefined;
      const wakeAtMs = Math.min(dueAtMs ?? Infinity, idleAtMs ?? Infinity);
      await changedOrAt(changed, wakeAtMs - nowMs);
    }
    return [];
  };

  /** @param waitMs - if infinite, only a change ends the wait */
  const changedOrAt = async (changed: Promise<void>, waitMs: number): Promise<void> => {
    if (!Number.isFinite(waitMs)) return changed;
    await waitAtMost(Math.max(1, waitMs), changed, clock.timers);
  };

  return {
    topic,
    take,
    finish,
    markEnd,
    close,
    problem: () => watch.problemOf(topic),
    isStandby: source.isStandby?.bind(source),
    depth: source.depth?.bind(source),
    rebind: async () => (isClosed ? undefined : source.rebind?.()),
    unbind: source.unbind?.bind(source),
    settle,
    drained,
    end,
    inFlight: () => inFlight.size,
    held: () => lanes.size(),
    async *[Symbol.asyncIterator]() {
      try {
        for (;;) {
          const [delivery] = await take(1);
          if (delivery === undefined) return;
          yield delivery;
        }
      } finally {
        await close();
      }
    },
  };
}
