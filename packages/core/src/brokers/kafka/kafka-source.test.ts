import { describe, expect, it, vi } from "vitest";
import { MissingExtraError } from "../../kernel/errors.ts";
import { IDLE_INFLOW } from "../../testing/fixtures/brokers/idle-inflow.ts";
import type { Arrival } from "../broker-driver.ts";
import type { KafkaMessage } from "./kafka-client.ts";
import type { ConsumerEvents, ConsumerSession } from "./kafka-consumer.ts";
import { CODES } from "./kafka-errors.ts";
import { createKafkaSource } from "./kafka-source.ts";

const messageAt = (offset: number): KafkaMessage => ({
  topic: "t",
  partition: 0,
  offset,
  value: Buffer.from(String(offset)),
});

const errorOf = (code: number) => Object.assign(new Error(`code ${code}`), { code });

/** A source over fake consumers that return the messages a test queues. */
function setup(roomOf: (out: number) => number = (out) => 8 - out, roomBytes = Infinity) {
  const pushed: Arrival[] = [];
  const lost: Arrival[] = [];
  const consumers: {
    events: ConsumerEvents;
    next: KafkaMessage[];
    log: string[];
    onTake: (() => unknown)[];
  }[] = [];
  const committed: [number, number][] = [];
  const world = { end: 0, problem: undefined as unknown };
  let settled = 0;
  const open = async (events: ConsumerEvents): Promise<ConsumerSession> => {
    const own = {
      events,
      next: [] as KafkaMessage[],
      log: [] as string[],
      onTake: [] as (() => unknown)[],
    };
    consumers.push(own);
    return {
      async take(max) {
        await own.onTake.shift()?.();
        return own.next.splice(0, max);
      },
      commit: async (offsets) => void committed.push(...offsets),
      pause: (partitions) => void own.log.push(`pause ${partitions}`),
      resume: (partitions) => void own.log.push(`resume ${partitions}`),
      probe: async () => 1,
      rewind: async (partitions) => void own.log.push(`rewind ${partitions}`),
      startOf: async () => 0,
      endOf: async () => world.end,
      close: async () => void own.log.push("closed"),
    };
  };
  const source = createKafkaSource(
    {
      ...IDLE_INFLOW,
      room: () => roomOf(pushed.length - settled),
      roomBytes: () => roomBytes,
      push: (arrivals) => void pushed.push(...arrivals),
      recall: (arrivals) => arrivals.slice(1), // the first message is in flight, so it is not recalled
      lost: (arrivals) => void lost.push(...arrivals),
      worked() {
        world.problem = undefined;
      },
      failed(error) {
        world.problem = error;
      },
    },
    {
      ensure: async () => undefined,
      onMissing: () => undefined,
      open,
      timeoutMs: 1_000,
      handoverMs: 5_000,
      aheadMax: 4,
    },
  );
  const settle = async (arrival: Arrival | undefined) => {
    settled += 1;
    await arrival?.ack();
  };
  return { source, consumers, pushed, lost, committed, settle, world };
}

/** Wait for a condition. It normally holds within milliseconds; the long timeout is for busy machines. */
const until = (check: () => void) => vi.waitFor(check, { timeout: 30_000, interval: 5 });

describe("a Kafka message source", () => {
  it.each([
    ["rejoins if a partition stays silent after a failed request for its offsets", true, false, 2],
    ["keeps its consumer if the partition answers after that failure", true, true, 1],
    ["keeps its consumer if a partition is silent without such a failure", false, false, 1],
  ])("%s", async (_, hasFailed, answers, count) => {
    const now = vi.spyOn(performance, "now").mockReturnValue(0);
    const { source, consumers, pushed } = setup();
    const poll = (act = () => {}) =>
      new Promise((resolve) => consumers.at(-1)?.onTake.push(() => resolve(act())));
    await until(() => expect(consumers).toHaveLength(1));
    const [first] = consumers;
    first?.events.onAssigned([0, 1]);
    if (hasFailed) first?.events.onOffsetsFailed();
    if (answers) await poll(() => first?.events.onEnd(1, 0));
    await poll(() => {
      now.mockReturnValue(10_000);
      first?.next.push(messageAt(0));
    });
    await until(() => expect([pushed.length, consumers.length]).toEqual([1, count]));

    consumers[1]?.events.onAssigned([0, 1]);
    await poll();
    await poll();
    expect(consumers).toHaveLength(count);
    now.mockRestore();
    await source.close();
  });

  it("keeps a partition paused that has had its turn, while a slow consumer reads another", async () => {
    const now = vi.spyOn(performance, "now").mockReturnValue(0);
    const { source, consumers, pushed, settle } = setup((out) => 1 - out);
    await until(() => expect(consumers).toHaveLength(1));
    consumers[0]?.events.onAssigned([0, 1]);
    consumers[0]?.next.push(messageAt(0));
    await until(() => expect(pushed).toHaveLength(1));
    now.mockReturnValue(2_000);
    await until(() => expect(consumers[0]?.log).toEqual(["pause 0,1"]));
    await settle(pushed[0]);
    await until(() => expect(consumers[0]?.log).toEqual(["pause 0,1", "resume 1"]));
    now.mockRestore();
    await source.close();
  });

  it("pushes only the bytes that fit, and does not commit past the rest", async () => {
    const { source, consumers, pushed, committed, settle } = setup((out) => (out > 0 ? 0 : 8), 1);
    await until(() => expect(consumers).toHaveLength(1));
    const [consumer] = consumers;
    consumer?.events.onAssigned([0]);
    consumer?.next.push(messageAt(10), messageAt(11), messageAt(12));
    consumer?.onTake.push(() => consumer.events.onEnd(0, 13));
    for (const count of [1, 2, 3]) {
      await until(() => expect(pushed).toHaveLength(count));
      expect(committed.filter(([, offset]) => offset >= 10 + count)).toEqual([]);
      await settle(pushed.at(-1));
    }
    expect(committed.at(-1)).toEqual([0, 13]);
    await source.close();
  });

  it("commits offsets only up to the first message that is still being processed [BRK-30]", async () => {
    const { source, consumers, pushed, committed, settle } = setup();
    await until(() => expect(consumers).toHaveLength(1));
    const [consumer] = consumers;
    consumer?.events.onAssigned([0]);
    consumer?.next.push(messageAt(5), messageAt(6), messageAt(9));
    await until(() => expect(pushed).toHaveLength(3));
    await settle(pushed[1]);
    expect(committed).toEqual([]);
    await settle(pushed[0]);
    await settle(pushed[2]);
    expect(committed).toEqual([
      [0, 9],
      [0, 10],
    ]);
    await source.close();
  });

  it("gives up a revoked partition only after its in-flight messages are committed, and drops its buffered messages", async () => {
    const { source, consumers, pushed, committed, lost, settle } = setup();
    await until(() => expect(consumers).toHaveLength(1));
    const [consumer] = consumers;
    consumer?.events.onAssigned([0]);
    consumer?.next.push(messageAt(0), messageAt(1));
    await until(() => expect(pushed).toHaveLength(2));
    let isOver = false;
    const revoking = consumer?.events.onRevoked([0], false).then(() => {
      isOver = true;
    });
    await new Promise((resolve) => setTimeout(resolve, 50));
    expect(isOver).toBe(false);
    await settle(pushed[0]);
    await revoking;
    expect([committed, lost]).toEqual([[[0, 1]], []]);
    await source.close();
  });

  it("resumes a paused partition when it is reassigned, since librdkafka remembers the pause", async () => {
    const { source, consumers, pushed, settle } = setup();
    await until(() => expect(consumers).toHaveLength(1));
    const [consumer] = consumers;
    consumer?.events.onAssigned([0, 1]);
    consumer?.next.push(messageAt(0));
    await until(() => expect(pushed).toHaveLength(1));
    const revoking = consumer?.events.onRevoked([0], false);
    await until(() => expect(consumer?.log).toEqual(["pause 0"]));
    await settle(pushed[0]);
    await revoking;
    expect(consumer?.log).toEqual(["pause 0"]);
    consumer?.events.onAssigned([0]);
    await until(() => expect(consumer?.log).toEqual(["pause 0", "resume 0"]));
    await source.close();
  });

  it("keeps its consumer after losing its partitions, so that the group does not wait for a member that is gone", async () => {
    const { source, consumers, pushed, lost } = setup();
    await until(() => expect(consumers).toHaveLength(1));
    const [consumer] = consumers;
    consumer?.events.onAssigned([0]);
    consumer?.next.push(messageAt(0));
    await until(() => expect(pushed).toHaveLength(1));
    await consumer?.events.onRevoked([0], true);
    expect(lost).toEqual(pushed);
    consumer?.events.onAssigned([0]);
    consumer?.next.push(messageAt(0));
    await until(() => expect(pushed).toHaveLength(2));
    expect([consumers.length, consumer?.log]).toEqual([1, []]);
    await source.close();
  });

  it("replaces its consumer after a fatal error, and ignores events from the old consumer", async () => {
    const { source, consumers, pushed, lost } = setup();
    await until(() => expect(consumers).toHaveLength(1));
    const [old] = consumers;
    old?.events.onAssigned([0]);
    old?.next.push(messageAt(0));
    await until(() => expect(pushed).toHaveLength(1));
    old?.events.onTrouble(errorOf(CODES.fatal));
    await until(() => expect(consumers).toHaveLength(2));
    expect(lost).toEqual(pushed);
    const next = consumers[1];
    next?.events.onAssigned([0]);
    await old?.events.onRevoked([0], false); // emitted while the old consumer closes
    next?.next.push(messageAt(0));
    await until(() => expect(pushed).toHaveLength(2));
    expect(old?.log).toEqual(["closed"]);
    await source.close();
  });

  it("stays failing after a refusal until every partition has returned a record or its end", async () => {
    const { source, consumers, pushed, world } = setup();
    await until(() => expect(consumers).toHaveLength(1));
    const [consumer] = consumers;
    consumer?.onTake.push(() => {
      throw errorOf(CODES.topicForbidden);
    });
    consumer?.events.onAssigned([0, 1]);
    await until(() => expect(consumer?.log).toEqual(["pause 0,1", "resume 0,1"]));
    consumer?.next.push(messageAt(0));
    await until(() => expect(pushed).toHaveLength(1));
    expect(world.problem).toMatchObject({ code: "BROKER_DENIED" });
    consumer?.onTake.push(() => consumer.events.onEnd(1, 0));
    await until(() => expect(world.problem).toBeUndefined());
    await source.close();
  });

  it("commits a partition's end only after the messages of the same poll are settled", async () => {
    const { source, consumers, pushed, committed, settle } = setup();
    await until(() => expect(consumers).toHaveLength(1));
    const [consumer] = consumers;
    consumer?.events.onAssigned([0]);
    consumer?.onTake.push(() => {
      consumer.next.push(messageAt(5));
      consumer.events.onEnd(0, 7); // offset 6 is a transaction's marker
    });
    await until(() => expect(committed).toEqual([[0, 5]]));
    await settle(pushed[0]);
    expect(committed.at(-1)).toEqual([0, 7]);
    await source.close();
  });

  it("starts a recreated topic at offset 0, and commits nothing for a message of the old one", async () => {
    const { source, consumers, pushed, committed, settle } = setup();
    await until(() => expect(consumers).toHaveLength(1));
    const [consumer] = consumers;
    consumer?.events.onAssigned([0]);
    consumer?.next.push(messageAt(1));
    await until(() => expect(pushed).toHaveLength(1));
    consumer?.events.onRecreated();
    await until(() => expect(consumer?.log).toEqual(["rewind 0"]));
    consumer?.next.push(messageAt(0), messageAt(1));
    await until(() => expect(pushed).toHaveLength(3));
    await settle(pushed[0]);
    await settle(pushed[1]);
    expect(committed).toEqual([
      [0, 0],
      [0, 1],
    ]);
    await source.close();
  });

  it("is not empty while a paused partition is about to be resumed", async () => {
    const { source, consumers, pushed, settle, world } = setup();
    await until(() => expect(consumers).toHaveLength(1));
    const [consumer] = consumers;
    world.end = 100;
    consumer?.events.onAssigned([0]);
    consumer?.next.push(...[0, 1, 2, 3].map(messageAt));
    await until(() => expect(consumer?.log).toEqual(["pause 0"]));
    expect(await source.isEmpty()).toBe(true);
    const release = await new Promise<() => void>((onHeld) =>
      consumer?.onTake.push(() => new Promise<void>((resolve) => onHeld(resolve))),
    );
    for (const arrival of pushed) await settle(arrival);
    expect([await source.isEmpty(), consumer?.log]).toEqual([false, ["pause 0"]]);
    release();
    await source.close();
  });

  it("pauses a partition once `aheadMax` messages have been fetched since its oldest unacked message, and resumes when that message is acked", async () => {
    const { source, consumers, pushed, settle } = setup();
    await until(() => expect(consumers).toHaveLength(1));
    const [consumer] = consumers;
    consumer?.events.onAssigned([0]);
    consumer?.next.push(...[0, 1, 2, 3].map(messageAt));
    await until(() => expect(consumer?.log).toEqual(["pause 0"]));
    for (const arrival of pushed.slice(1)) await settle(arrival);
    expect(consumer?.log).toEqual(["pause 0"]);
    await settle(pushed[0]);
    await until(() => expect(consumer?.log).toEqual(["pause 0", "resume 0"]));
    await source.close();
  });

  it("pauses all partitions while the buffer is full, so that it can poll without fetching", async () => {
    let isFull = true;
    const { source, consumers } = setup(() => (isFull ? 0 : 8));
    await until(() => expect(consumers).toHaveLength(1));
    const [consumer] = consumers;
    consumer?.events.onAssigned([0, 1]);
    await until(() => expect(consumer?.log).toEqual(["pause 0,1"]));
    isFull = false;
    await until(() => expect(consumer?.log).toEqual(["pause 0,1", "resume 0,1"]));
    await source.close();
  });

  it("reports a startup failure that happens before any server is contacted", async () => {
    const errors: unknown[] = [];
    const missing = new MissingExtraError("@confluentinc/kafka-javascript");
    const source = createKafkaSource(
      { ...IDLE_INFLOW, failed: (error) => void errors.push(error) },
      {
        ensure: async () => undefined,
        onMissing: () => undefined,
        timeoutMs: 1_000,
        handoverMs: 5_000,
        aheadMax: 4,
        open: () => Promise.reject(missing),
      },
    );
    await until(() => expect(errors).toContain(missing));
    await source.close();
  });
});
