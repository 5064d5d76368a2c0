import { setImmediate as turnOfTheLoop } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { createEnvelope } from "../envelope/create-envelope.ts";
import { encodeEnvelope } from "../envelope/encode-envelope.ts";
import { MissingExtraError } from "../kernel/errors.ts";
import type { Logger } from "../kernel/logger.ts";
import { jsonLogger } from "../kernel/logger.ts";
import { eventually } from "../testing/fixtures/eventually.ts";
import type { Arrival, BrokerDriver, Inflow } from "./broker-driver.ts";
import { createBroker } from "./create-broker.ts";
import { BrokerRefusedError, BrokerUnavailableError } from "./errors.ts";

const LEASE_MS = 10_000;

/** A broker over a fake driver that delivers what the test pushes, with a manual clock. */
function setup(
  options: {
    readonly publish?: () => Promise<void>;
    readonly logger?: Logger;
    /** Deliver a message of subject `late` while the subscription is closing. */
    readonly bringsWhilePausing?: boolean;
    readonly fetched?: () => Promise<void>;
  } = {},
) {
  const events: string[] = [];
  let inflow: Inflow | undefined;
  let nowMs = 0;
  const driver: BrokerDriver = {
    name: "test",
    capabilities: { delaysAlone: true, countsRedeliveries: true, survivesRestart: true },
    publish: options.publish ?? (async () => undefined),
    open(_topic, given) {
      inflow = given;
      return {
        leaseMs: LEASE_MS,
        fetched: options.fetched,
        isEmpty: async () => true,
        pause: async () => {
          if (options.bringsWhilePausing) given.push([arrivalOf("late-1", "late")]);
        },
        close: async () => void events.push("closed"),
      };
    },
    createTopics: async () => undefined,
    close: async () => void events.push("disconnected"),
  };
  const due: (() => void)[] = [];
  const after = (_delayMs: number, run: () => void) => {
    due.push(run);
    return () => undefined;
  };
  const clock = { nowMs: () => nowMs, timers: { after } };
  const broker = createBroker(
    driver,
    {
      onDisconnect: () => events.push("gone"),
      onReconnect: () => events.push("back"),
      onRefused: (error) => events.push(`refused: ${(error as Error).message}`),
      ...(options.logger === undefined ? {} : { logger: options.logger }),
    },
    clock,
  );
  const arrivalOf = (name: string, subject: string): Arrival => ({
    body: Buffer.from(encodeEnvelope(createEnvelope({ type: "t", id: name, subject }))),
    headers: {},
    redeliveries: 0,
    ack: async () => void events.push(`ack ${name}`),
    requeue: async () => ({ kind: "kept" }),
    release: async (wasDispatched) => {
      await turnOfTheLoop(); // simulates a round trip
      events.push(`release ${name}${wasDispatched ? " out" : ""}`);
    },
  });
  return {
    broker,
    events,
    bring: (...names: readonly [string, string][]) => {
      const arrivals = names.map(([name, subject]) => arrivalOf(name, subject));
      inflow?.push(arrivals);
      return arrivals;
    },
    inflow: () => inflow,
    /** Fire all pending timers on the next turn of the event loop, so that they have been scheduled first. */
    expireTimers: () =>
      setImmediate(() => {
        for (const run of due.splice(0)) run();
      }),
    pass: (ms: number) => {
      nowMs += ms;
    },
  };
}

const ids = (deliveries: readonly { readonly envelope: { readonly id: string } }[]) =>
  deliveries.map(({ envelope }) => envelope.id);

describe("createBroker", () => {
  it("returns a message to the broker, along with later messages of its subject, once it has been buffered for over half its lease [BRK-28]", async () => {
    const { broker, events, bring, pass } = setup();
    const subscription = broker.subscribe("t");
    bring(["a-1", "a"], ["a-2", "a"]);
    pass(LEASE_MS / 2 + 1);
    bring(["b-1", "b"]);
    expect(ids(await subscription.take(10))).toEqual(["b-1"]);
    await eventually("both releases", async () => events.length === 2);
    expect(events).toEqual(["release a-2", "release a-1"]);
    expect(broker.held("t")).toBe(0);
  });

  it("waits for a running fetch before it returns a subject's stale messages to the broker, so that newly fetched ones are returned too [BRK-28]", async () => {
    let land: () => void = () => undefined;
    const fetch = new Promise<void>((resolve) => {
      land = resolve;
    });
    const { broker, events, bring, pass, inflow } = setup({ fetched: () => fetch });
    const subscription = broker.subscribe("t");
    bring(["a-1", "a"], ["a-2", "a"]);
    pass(LEASE_MS / 2 + 1);
    const next = subscription.take(10);
    await turnOfTheLoop();
    expect(inflow()?.room()).toBe(0);
    bring(["a-3", "a"]);
    land();
    await eventually("room to fetch again", async () => inflow()?.room() !== 0);
    expect(events).toEqual(["release a-3", "release a-2", "release a-1"]);
    bring(["a-1", "a"]);
    expect(ids(await next)).toEqual(["a-1"]);
  });

  it("returns a message to the broker if its lease expired before the renewal completed [BRK-28]", async () => {
    const { broker, events, bring, pass, expireTimers } = setup();
    const subscription = broker.subscribe("t");
    bring(["a-1", "a"]);
    pass(LEASE_MS + 1);
    expireTimers();
    await turnOfTheLoop();
    bring(["b-1", "b"]);
    expect(ids(await subscription.take(10))).toEqual(["b-1"]);
    await eventually("the release", async () => events.includes("release a-1"));
  });

  it("dispatches a message buffered for less than half its lease [BRK-28]", async () => {
    const { broker, bring, pass } = setup();
    const subscription = broker.subscribe("t");
    bring(["a-1", "a"]);
    pass(LEASE_MS / 2 - 1);
    expect(ids(await subscription.take(10))).toEqual(["a-1"]);
  });

  it("fails the ack of a message whose connection was lost, but accepts the ack of its redelivery [BRK-09]", async () => {
    const { broker, events, bring, inflow } = setup();
    const subscription = broker.subscribe("t");
    const arrivals = bring(["a-1", "a"], ["a-2", "a"]);
    const [first] = await subscription.take(1);
    inflow()?.lost(arrivals);
    await expect(first?.ack()).rejects.toBeInstanceOf(BrokerUnavailableError);
    await first?.ack(); // already settled locally, although the first ack failed
    expect(broker.held("t")).toBe(0);
    bring(["a-1", "a"]);
    const [again] = await subscription.take(1);
    await again?.ack();
    expect(events).toContain("ack a-1");
  });

  it("returns messages that arrive during close() to the broker before disconnecting [BRK-26]", async () => {
    const { broker, events } = setup({ bringsWhilePausing: true });
    broker.subscribe("t");
    await broker.close();
    expect(events).toEqual(["release late-1", "closed", "disconnected"]);
  });

  it("returns buffered messages to the broker on close, and in-flight messages only after `drainMs` has passed [BRK-26]", async () => {
    const { broker, events, bring, expireTimers } = setup();
    const subscription = broker.subscribe("t");
    bring(["a-1", "a"], ["a-2", "a"], ["b-1", "b"]);
    await subscription.take(1);
    await subscription.close();
    expect(events.sort()).toEqual(["release a-2", "release b-1"]);
    expect(await subscription.take(1)).toEqual([]);
    expect(broker.health().inFlight).toBe(1);
    void broker.close({ drainMs: 0 });
    expireTimers();
    await eventually("the end", async () => events.includes("disconnected"));
    expect(events.slice(2)).toEqual(["release a-1 out", "closed", "disconnected"]);
  });

  it("reports the start and end of an outage once, without logging text that may contain a password [BRK-32]", async () => {
    const lines: string[] = [];
    const log = (message: string, fields?: object) => lines.push(JSON.stringify([message, fields]));
    const logger = { debug: log, info: log, warn: log, error: log };
    let isDown = true;
    const { broker, events } = setup({
      logger,
      publish: async () => {
        if (isDown) throw new BrokerUnavailableError("test", "no redis://user:hunter2@host");
      },
    });
    const envelope = createEnvelope({ type: "t" });
    for (let tries = 0; tries < 3; tries += 1) {
      await expect(broker.publish("t", envelope)).rejects.toThrow(BrokerUnavailableError);
    }
    expect([events, broker.health().healthy]).toEqual([["gone"], false]);
    isDown = false;
    await broker.publish("t", envelope);
    await broker.publish("t", envelope);
    expect([events, broker.health().healthy]).toEqual([["gone", "back"], true]);
    expect(lines).toHaveLength(2);
    expect(lines.join()).toContain("BrokerUnavailableError");
    expect(lines.join()).not.toContain("hunter2");
  });

  it("logs an operation that the broker keeps refusing only once, and reports unhealthy until the operation succeeds [BRK-32]", () => {
    const lines: Record<string, unknown>[] = [];
    const logger = jsonLogger((line) => lines.push(JSON.parse(line)));
    const { broker, events, inflow } = setup();
    broker.subscribe("t", { logger });
    const missing = new MissingExtraError("redis");
    for (let tries = 0; tries < 3; tries += 1) inflow()?.failed(missing);

    const problem = "package 'redis' is not installed, run: npm install redis";
    expect(broker.health()).toEqual({ healthy: false, inFlight: 0, problem });
    expect(events).toEqual([`refused: ${problem}`]);
    expect(lines).toMatchObject([{ level: "error", broker: "test", topic: "t", problem }]);

    inflow()?.failed(new BrokerRefusedError("test", "no right at redis://user:hunter2@host"));
    expect(lines).toHaveLength(2);
    expect(JSON.stringify([lines, broker.health()])).not.toContain("hunter2");
    inflow()?.worked();
    inflow()?.worked();
    expect([broker.health(), lines.length]).toEqual([{ healthy: true, inFlight: 0 }, 3]);
  });

  it("reports unhealthy while the broker refuses one subscription's fetches, even if other calls succeed, until that subscription closes", async () => {
    const { broker, inflow } = setup();
    const subscription = broker.subscribe("t");
    inflow()?.apart().failed(new BrokerRefusedError("test", "no such shard"));
    inflow()?.worked();
    await broker.publish("t", createEnvelope({ type: "t" }));
    expect(broker.health()).toMatchObject({ healthy: false, problem: "test: no such shard" });
    await subscription.close();
    expect(broker.health()).toMatchObject({ healthy: true });
  });
});
