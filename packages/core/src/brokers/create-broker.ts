import { encodeEnvelope } from "../envelope/encode-envelope.ts";
import { DEFAULT_MAX_BYTES, type Envelope } from "../envelope/envelope.ts";
import { readEnvelope } from "../envelope/read-envelope.ts";
import { systemTimers } from "../kernel/clock.ts";
import { checkByteLimit } from "../kernel/parse-json.ts";
import { classifySendFailure } from "../kernel/send-failure.ts";
import { waitAtMost } from "../kernel/wait.ts";
import type { Broker, BrokerDelivery, SubscribeOptions } from "./broker.ts";
import { addressName } from "./broker-address.ts";
import type { BrokerDriver, ExistingDriver, OutgoingMessage } from "./broker-driver.ts";
import { type MonitoredBroker, OPEN_MONITOR } from "./broker-monitor.ts";
import { BROKER_CLOCK, type BrokerClock, type BrokerOptions } from "./broker-options.ts";
import { serverOf } from "./broker-server.ts";
import { createConnectionWatch } from "./connection-watch.ts";
import { BrokerAddressMissingError } from "./errors.ts";
import { addressedMessage } from "./existing-endpoints.ts";
import { STRUCTURED_CONTENT_TYPE } from "./read-arrival.ts";
import {
  type DividingBroker,
  FOR_SHARE,
  type ShareBroker,
  type ShareReading,
} from "./share-reading.ts";
import {
  createSubscription,
  type IntakeSubscribeOptions,
  type SubscriptionInUse,
} from "./subscription.ts";

const SYSTEM: BrokerClock = { nowMs: () => performance.now(), timers: systemTimers };
const DEFAULT_DRAIN_MS = 5_000;

/**
 * Create a broker from a driver, adding per-subject order, settlement, counters, hooks and handling of undecodable
 * messages.
 *
 * @param source - the driver, or a function that creates it; only with a function can the broker be reopened
 * @throws {InvalidConfigError} if `maxBytes` is invalid
 */
export function createBroker(
  source: BrokerDriver | (() => BrokerDriver),
  options: BrokerOptions = {},
  clock: BrokerClock = (options as { [BROKER_CLOCK]?: BrokerClock })[BROKER_CLOCK] ?? SYSTEM,
): Broker {
  let driver = typeof source === "function" ? source() : source;
  const { maxBytes = DEFAULT_MAX_BYTES } = options;
  checkByteLimit("maxBytes", maxBytes);
  const watch = createConnectionWatch(driver.name, options, options.logger);
  const publishing = watch.part();
  const pinging = watch.part();
  const subscriptions = new Set<SubscriptionInUse>();
  const settledBy = new WeakMap<BrokerDelivery, SubscriptionInUse>();
  let closing: Promise<void> | undefined;

  const all = () => [...subscriptions];

  const close = async (drainMs: number): Promise<void> => {
    await Promise.allSettled(all().map((subscription) => subscription.close()));
    const drained = Promise.all(all().map((subscription) => subscription.drained()));
    await waitAtMost(drainMs, drained, clock.timers);
    await Promise.allSettled(all().map((subscription) => subscription.end()));
    await driver.close();
  };

  const reopen = async (): Promise<void> => {
    const closed = closing;
    await closed?.catch(() => undefined);
    if (closed === undefined || closing !== closed || typeof source !== "function") return;
    driver = source();
    closing = undefined;
  };

  const ping = async (): Promise<void> => {
    try {
      await driver.ping?.();
      pinging.worked();
    } catch (error) {
      pinging.failed(error);
      throw error;
    }
  };

  const watchPublish = async (publish: () => Promise<void>): Promise<void> => {
    try {
      await publish();
      publishing.worked();
    } catch (error) {
      // A rejected message is the publisher's error and does not affect broker health.
      if (classifySendFailure(error, new Date()).kind === "outage") publishing.failed(error);
      throw error;
    }
  };

  const subscribe = (from: BrokerDriver, topic: string, settings: SubscribeOptions = {}) => {
    const onUndecodable = settings.onUndecodable ?? options.onUndecodable;
    if (settings.logger !== undefined) watch.logTo(settings.logger);
    const subscription: SubscriptionInUse = createSubscription({
      driver: from,
      topic,
      settings,
      maxBytes,
      watch,
      clock,
      ...(onUndecodable === undefined ? {} : { onUndecodable }),
      onDispatched: (delivery) => settledBy.set(delivery, subscription),
      onEnd: () => subscriptions.delete(subscription),
    });
    subscriptions.add(subscription);
    return subscription;
  };

  const endpointsOf = (
    existing: () => ExistingDriver,
  ): Pick<Broker, "input" | "output" | "findNamesake"> => ({
    input(address, group, use) {
      const { open, ...input } = existing().input(address, group, use);
      return {
        ...input,
        subscribe(settings: IntakeSubscribeOptions = {}) {
          const from: BrokerDriver = {
            ...driver,
            open: (_, inflow) => open(inflow, settings.startGroup),
          };
          return subscribe(from, addressName(address), settings);
        },
      };
    },
    output(address) {
      // Recreate the driver's output when the driver changes, because a relay keeps this output while the broker is
      // closed and reopened.
      let opened = { driver, output: existing().output(address) };
      const output = () => {
        if (opened.driver !== driver) opened = { driver, output: existing().output(address) };
        return opened.output;
      };
      return {
        ...output(),
        check: () => output().check(),
        findWarnings: async () => (await output().findWarnings?.()) ?? [],
        async publish(envelope, encode, { deduplicationId } = {}) {
          const message = addressedMessage(envelope, encode, maxBytes);
          await watchPublish(() => output().publish({ ...message, deduplicationId }));
        },
      };
    },
    async findNamesake(topic) {
      for (const address of (await existing().namesakes?.(topic)) ?? []) {
        try {
          await existing()
            .input({ ...address, dedicated: true }, "")
            .check();
          return address;
        } catch (error) {
          if (!(error instanceof BrokerAddressMissingError)) throw error;
        }
      }
      return undefined;
    },
  });

  const forShare = (reading: ShareReading): ShareBroker => {
    const own = () => driver.forShare?.(reading) ?? driver;
    return {
      ...broker,
      subscribe: (topic, settings) => subscribe(own(), topic, settings),
      ...(existing && { input: endpointsOf(() => own().existing ?? existing).input }),
      checkTopic: async (topic) => own().checkTopic?.(topic),
      checkPermissions: async (topic) => own().checkPermissions?.(topic) ?? [],
      async prepareForward(through, subject, envelope) {
        if (typeof through === "string") {
          const message = { ...toMessage(through, envelope, maxBytes), subject };
          await own().checkTopic?.(through);
          return () => watchPublish(() => driver.publish(message));
        }
        const message = { ...addressedMessage(envelope, undefined, maxBytes), subject };
        await own().existing?.input(through, "").check();
        const output = driver.existing?.output({ topic: through.topic });
        if (output === undefined)
          throw new BrokerAddressMissingError(driver.name, addressName(through));
        return () => watchPublish(() => output.publish(message));
      },
    };
  };

  const { existing } = driver;
  const broker: DividingBroker & MonitoredBroker = {
    name: driver.name,
    capabilities: driver.capabilities,
    server: serverOf(driver.name, options),
    maxBytes,
    async publish(topic, envelope, { deduplicationId } = {}) {
      const message = toMessage(topic, envelope, maxBytes);
      await watchPublish(() => driver.publish({ ...message, deduplicationId }));
    },
    subscribe: (topic, settings) => subscribe(driver, topic, settings),
    ...(existing === undefined ? {} : endpointsOf(() => driver.existing ?? existing)),
    async ack(delivery) {
      await settledBy.get(delivery)?.settle(delivery, { kind: "ack" });
    },
    async nack(delivery, { requeue = true, delayMs = 0 } = {}) {
      const how = requeue ? ({ kind: "requeue", delayMs } as const) : ({ kind: "ack" } as const);
      await settledBy.get(delivery)?.settle(delivery, how);
    },
    createTopics: (topics) => driver.createTopics(topics),
    ...(driver.ping === undefined ? {} : { ping }),
    ...(driver.layoutOf === undefined ? {} : { layoutOf: driver.layoutOf }),
    ...(driver.checkTopic === undefined
      ? {}
      : { checkTopic: async (topic: string) => driver.checkTopic?.(topic) }),
    ...(driver.findWarnings === undefined
      ? {}
      : { findWarnings: async (topic?: string) => (await driver.findWarnings?.(topic)) ?? [] }),
    ...(driver.checkPermissions === undefined
      ? {}
      : { checkPermissions: async (topic: string) => driver.checkPermissions?.(topic) ?? [] }),
    health: () => ({
      ...watch.health(),
      inFlight: all().reduce((sum, subscription) => sum + subscription.inFlight(), 0),
    }),
    held: (topic) =>
      all()
        .filter((subscription) => subscription.topic === topic)
        .reduce((sum, subscription) => sum + subscription.held(), 0),
    close({ drainMs = DEFAULT_DRAIN_MS } = {}) {
      closing ??= close(drainMs);
      return closing;
    },
    reopen,
    ...(driver.forShare && { [FOR_SHARE]: forShare }),
    ...(driver.openMonitor && { [OPEN_MONITOR]: driver.openMonitor }),
  };
  return broker;
}

/** Text is sent unchanged, so that a relay's destination receives the exact bytes that the producer wrote. */
function toMessage(topic: string, given: Envelope | string, maxBytes: number): OutgoingMessage {
  const text = typeof given === "string" ? given : encodeEnvelope(given, { maxBytes });
  const { id, subject = "" } =
    typeof given === "string" ? readEnvelope(given, { maxBytes }) : given;
  return { topic, id, subject, body: Buffer.from(text), contentType: STRUCTURED_CONTENT_TYPE };
}
