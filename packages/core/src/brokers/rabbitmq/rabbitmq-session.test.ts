import { EventEmitter } from "node:events";
import type { Channel, ChannelModel } from "amqplib";
import { afterEach, expect, it, vi } from "vitest";
import { IDLE_INFLOW } from "../../testing/fixtures/brokers/idle-inflow.ts";
import type { Arrival } from "../broker-driver.ts";
import { startSession } from "./rabbitmq-session.ts";
import { createRabbitSource } from "./rabbitmq-source.ts";

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

it("startSession closes the connection without crashing when its channel cannot be opened", async () => {
  const model = Object.assign(new EventEmitter(), {
    close: vi.fn(async () => undefined),
    async createConfirmChannel() {
      model.emit("error", new Error("read ECONNRESET"));
      throw new Error("no channel");
    },
  });
  const parts = { timeoutMs: 5_000, onLost: vi.fn(), destroy: vi.fn() };
  await expect(startSession(model as unknown as ChannelModel, parts)).rejects.toThrow("no channel");

  expect(model.close).toHaveBeenCalledOnce();
});

it("a RabbitMQ message source does not leak abort listeners while retrying during an outage", async () => {
  vi.useFakeTimers();
  const added = vi.spyOn(AbortSignal.prototype, "addEventListener");
  const removed = vi.spyOn(AbortSignal.prototype, "removeEventListener");
  const source = createRabbitSource(IDLE_INFLOW, {
    queues: ["q"],
    ensure: async () => undefined,
    onMissing: () => undefined,
    openChannel: async () => {
      throw new Error("connect ECONNREFUSED");
    },
  });
  const left = () => added.mock.calls.length - removed.mock.calls.length;
  await vi.advanceTimersByTimeAsync(60_000);
  const before = left(); // the remaining listeners are the stop listener and the current backoff wait
  expect(added.mock.calls.length).toBeGreaterThan(20);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(added.mock.calls.length).toBeGreaterThan(40);
  expect(left()).toBe(before);
  await source.close();
});

it("closing a RabbitMQ message source finishes on the channel's close event, even if channel.close() never resolves", async () => {
  const pushed: Arrival[] = [];
  const inflow = {
    ...IDLE_INFLOW,
    push: (arrivals: readonly Arrival[]) => void pushed.push(...arrivals),
  };
  const channel = Object.assign(new EventEmitter(), {
    prefetch: async () => undefined,
    ack: vi.fn(),
    close: () => new Promise<void>(() => undefined), // never resolves, like amqplib's once the connection has ended
    consume: async (_queue: string, onMessage: (message: object) => void) =>
      onMessage({ content: Buffer.from("{}"), fields: {}, properties: {} }),
  });
  const source = createRabbitSource(inflow, {
    queues: ["q"],
    ensure: async () => undefined,
    onMissing: () => undefined,
    openChannel: async () => channel as unknown as Channel,
  });
  await vi.waitFor(() => expect(pushed).toHaveLength(1));
  await source.pause();
  const ends: string[] = [];
  const settled = pushed[0]?.ack().then(() => ends.push("settled"));
  const closed = source.close().then(() => ends.push("closed"));
  await new Promise((resolve) => setImmediate(resolve));
  expect(channel.ack).toHaveBeenCalledOnce();
  expect(ends).toEqual([]);

  channel.emit("close");
  await Promise.all([settled, closed]);
  expect(ends.sort()).toEqual(["closed", "settled"]);
});

it("a RabbitMQ message source requeues a failed message with reject, so that the delivery is counted, and an unprocessed message with nack", async () => {
  const pushed: Arrival[] = [];
  const message = { content: Buffer.from("{}"), fields: {}, properties: {} };
  const channel = Object.assign(new EventEmitter(), {
    prefetch: vi.fn(),
    close: vi.fn(),
    nack: vi.fn(),
    reject: vi.fn(),
    consume: async (_queue: string, onMessage: (message: object) => void) => onMessage(message),
  });
  const source = createRabbitSource(
    { ...IDLE_INFLOW, push: (arrivals) => void pushed.push(...arrivals) },
    {
      queues: ["a", "b"],
      ensure: async () => undefined,
      onMissing: () => undefined,
      openChannel: async () => channel as unknown as Channel,
    },
  );
  await vi.waitFor(() => expect(pushed).toHaveLength(2));
  await pushed[0]?.requeue(0);
  expect(channel.reject.mock.calls).toEqual([[message, true]]);
  await pushed[1]?.release(false);
  expect(channel.nack.mock.calls).toEqual([[message, false, true]]);
  await source.close();
});
