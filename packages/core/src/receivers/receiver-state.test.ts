import fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { ReceiverCounts, ReceiverProblem } from "../brokers/broker-monitor.ts";
import { DAY_MS, HOUR_MS, MINUTE_MS } from "../kernel/time-units.ts";
import { addSample, type ReceiverRecord } from "./receiver-record.ts";
import { isStuck, stateOfRecord, whereIsMessage } from "./receiver-state.ts";
import { receiverText } from "./receiver-text.ts";

const READ_MS = 15_000;
const START_MS = 20_000 * DAY_MS;

/** A worker that reads one receiver. The record passes through JSON, as it does in the database. */
function watch(broker = "rabbitmq") {
  let record: ReceiverRecord | undefined;
  let nowMs = START_MS;
  const add = (sample: { counts: ReceiverCounts } | { problem: ReceiverProblem }) => {
    nowMs += READ_MS;
    record = JSON.parse(JSON.stringify(addSample(record, { broker, ...sample }, nowMs)));
  };
  const state = () => ({ address: "stock", ...stateOfRecord(record, nowMs) });
  return {
    add,
    state,
    now: () => nowMs,
    text: () => receiverText(state()),
    pass(ms: number) {
      nowMs += ms;
    },
    read(forMs: number, consumers: number, backlogAt: (no: number) => number = () => 0) {
      for (let no = 0; no < forMs / READ_MS; no += 1)
        add({
          counts: {
            backlog: backlogAt(no),
            consumers,
            hasConsumers: consumers > 0,
            isComplete: true,
          },
        });
    },
  };
}

describe("a receiver's state", () => {
  it("dates a missing consumer from the first reading without one", () => {
    const queue = watch();
    expect(queue.text()).toBe("stock, which has not been read from the broker");
    queue.read(HOUR_MS, 2);
    expect(queue.text()).toBe("stock, which has 2 consumers and no backlog");
    queue.read(READ_MS, 0);
    expect(queue.text()).toBe("stock, which has no consumer");
    queue.read(14 * MINUTE_MS, 0, (no) => no);
    expect(queue.text()).toBe("stock, which has had no consumer for 14 min");
    expect(queue.state()).toMatchObject({
      reading: { stuckMs: 14 * MINUTE_MS },
      watchedMs: HOUR_MS,
      stuckShare: 0,
    });
  });

  it("counts a stoppage among the queue's habits once it has ended, for four weeks", () => {
    const queue = watch();
    queue.read(3 * HOUR_MS, 1);
    queue.read(HOUR_MS, 0);
    queue.read(READ_MS, 1);
    expect(queue.state().stuckShare).toBeCloseTo(0.25, 2);
    queue.pass(28 * DAY_MS);
    queue.read(HOUR_MS, 1);
    expect(queue.state()).toMatchObject({ watchedMs: HOUR_MS - READ_MS, stuckShare: 0 });
  });

  it("says nothing from an old reading, nor about the time that no worker watched", () => {
    const queue = watch();
    queue.read(HOUR_MS, 0);
    queue.pass(5 * MINUTE_MS);
    expect(queue.state().unread).toEqual({ reason: "stale" });
    queue.read(READ_MS, 0);
    expect(queue.text()).toBe("stock, which has no consumer");
    expect(queue.state().reading?.stuckMs).toBe(65 * MINUTE_MS);
    queue.pass(HOUR_MS);
    queue.read(READ_MS, 0);
    expect(queue.state().reading?.stuckMs).toBe(0);
  });

  it("outlasts a failed request, but not an outage or the queue's deletion", () => {
    const queue = watch();
    queue.read(10 * MINUTE_MS, 0);
    queue.add({ problem: { reason: "unreachable" } });
    expect(isStuck(queue.state())).toBe(true);
    queue.add({ problem: { reason: "missing" } });
    expect(queue.text()).toBe("stock, which is not a queue at the broker");
    queue.read(READ_MS, 0);
    expect(queue.text()).toBe("stock, which has no consumer");
    for (let no = 0; no < 7; no += 1) queue.add({ problem: { reason: "unreachable" } });
    expect(queue.text()).toBe("stock, which could not be read from the broker");
  });

  it("is stuck while a backlog grows or stands still, and no longer once it drains", () => {
    const queue = watch();
    queue.read(HOUR_MS, 1);
    queue.read(10 * MINUTE_MS, 1, (no) => Math.min(no + 1, 20) * 50);
    expect(queue.text()).toBe(
      "stock, which has a backlog that has grown from 0 to 1000 messages in 10 min",
    );
    queue.read(3 * MINUTE_MS, 1, (no) => 999 - no);
    expect(queue.text()).toBe("stock, which has 1 consumer and a backlog of 988 messages");
  });

  it.each([
    [
      "without",
      { backlog: 5, isComplete: false },
      { backlog: 5, isComplete: false },
      2 * MINUTE_MS,
    ],
    ["with", { backlog: 15, acks: 7 }, { backlog: 15, acks: 8 }, READ_MS],
  ])(
    "keeps an outage's start through a crash loop %s the management API",
    (_, crashing, working, recoveryMs) => {
      const queue = watch();
      const read = (
        forMs: number,
        hasConsumers: boolean,
        counts: Omit<ReceiverCounts, "hasConsumers" | "isComplete">,
      ) => {
        for (let ms = 0; ms < forMs; ms += READ_MS)
          queue.add({ counts: { isComplete: true, ...counts, hasConsumers } });
      };
      const stopped = { ...crashing, backlog: 15 };
      read(READ_MS, false, stopped);
      for (let no = 0; no < 5; no += 1) {
        read(MINUTE_MS, false, stopped);
        read(MINUTE_MS, true, crashing);
      }
      expect(isStuck(queue.state())).toBe(true);
      expect(queue.text()).toBe(
        "stock, which has a consumer again, but has shown no progress for 10 min",
      );
      read(READ_MS, false, stopped);
      read(recoveryMs, true, working);
      expect(isStuck(queue.state())).toBe(false);
    },
  );

  it("takes a service that polls for a consumer, until it stops", () => {
    const queue = watch();
    const read = (polls: number) =>
      queue.add({ counts: { backlog: 0, isComplete: true, hasConsumers: false, acks: 0, polls } });
    for (let no = 0; no < 40; no += 1) read(Math.ceil(no / 4));
    expect(queue.text()).toBe("stock, which is polled, and has no backlog");
    expect(queue.state().stuckShare).toBe(0);
    for (let no = 0; no < 8; no += 1) read(10);
    expect(isStuck(queue.state())).toBe(true);
  });

  it("is not stuck while a service acknowledges more than its steady backlog", () => {
    const queue = watch();
    for (let no = 0; no < 40; no += 1) {
      const totals = { acks: 15 * no, polls: 15 * no };
      queue.add({
        counts: { backlog: Math.min(no, 1), isComplete: true, hasConsumers: false, ...totals },
      });
    }
    expect([isStuck(queue.state()), queue.state().stuckShare]).toEqual([false, 0]);
  });

  it("does not take the acknowledgements during an outage of the management API for recent ones", () => {
    const queue = watch();
    const counts = { isComplete: true, hasConsumers: true };
    queue.add({ counts: { ...counts, backlog: 0, acks: 0 } });
    for (let no = 1; no <= 40; no += 1)
      queue.add({ counts: { ...counts, backlog: no, isComplete: false } });
    expect(isStuck(queue.state())).toBe(true);
    queue.add({ counts: { ...counts, backlog: 41, acks: 80 } });
    expect(isStuck(queue.state())).toBe(true);
  });

  it("is rarely stuck, and never for ten minutes, while a healthy backlog fluctuates for a day", () => {
    for (const max of [3, 40, 2_000]) {
      const queue = watch();
      let longestMs = 0;
      for (const backlog of fc.sample(fc.noBias(fc.nat(max)), {
        seed: 1,
        numRuns: DAY_MS / READ_MS,
      })) {
        queue.read(READ_MS, 1, () => backlog);
        longestMs = Math.max(longestMs, queue.state().reading?.stuckMs ?? 0);
      }
      expect(longestMs).toBeLessThan(10 * MINUTE_MS);
      expect(queue.state().stuckShare).toBeLessThan(0.02);
    }
  });

  it("is not stuck while a group keeps up with rising traffic", () => {
    const group = watch("kafka");
    let end = 0;
    for (let no = 1; no < 100; no += 1) {
      end += 30 * no;
      const counts = { backlog: 10 * no, isComplete: true, hasConsumers: true };
      group.add({ counts: { ...counts, offsets: { a: [end - 10 * no, end] } } });
      expect(isStuck(group.state())).toBe(false);
    }
    expect(whereIsMessage(group.state(), group.now() - MINUTE_MS)).toBe("consumed");
  });
});

const ACTS = [
  "send",
  "deliver",
  "ack",
  "join",
  "leave",
  "read",
  "read",
  "read",
  "fail",
  "sleep",
] as const;

/** A queue or partition that knows where each message is, and a worker that sees only the counts. */
function judge(
  kind: "amqp" | "management" | "kafka",
  acts: readonly (typeof ACTS)[number][],
  seen: Set<string>,
) {
  const worker = watch();
  const messages: { readonly atMs: number; place: "ready" | "held" | "gone" }[] = [];
  const at = (place: string) => messages.filter((one) => one.place === place);
  const move = (from: string, to: "ready" | "held" | "gone", count: number) => {
    for (const one of at(from).slice(0, count)) one.place = to;
  };
  let consumers = 0;
  let seenConsumerMs = 0;
  for (const act of acts) {
    worker.pass(act === "sleep" ? 5 * MINUTE_MS : 1_000);
    if (act === "send") messages.push({ atMs: worker.now(), place: "ready" });
    if (act === "deliver" && consumers > 0) move("ready", "held", 3);
    if (act === "ack") move("held", "gone", 2);
    if (act === "join") consumers = 1;
    if (act === "leave") consumers = 0;
    if (act === "leave") move("held", "ready", messages.length);
    if (act === "fail") worker.add({ problem: { reason: "unreachable" } });
    if (act === "sleep") seenConsumerMs = worker.now(); // there may have been one
    if (act !== "read") continue;
    const backlog = at("ready").length + (kind === "amqp" ? 0 : at("held").length);
    const offsets =
      kind === "kafka" ? { a: [at("gone").length, messages.length] as const } : undefined;
    worker.add({
      counts: { backlog, isComplete: kind !== "amqp", hasConsumers: consumers > 0, offsets },
    });
    if (consumers > 0) seenConsumerMs = worker.now();

    const { reading } = worker.state();
    expect(reading?.noConsumerMs === undefined).toBe(consumers > 0);
    expect(reading?.noConsumerMs ?? 0).toBeLessThanOrEqual(worker.now() - seenConsumerMs);
    for (const { atMs, place } of messages) {
      const said = whereIsMessage({ reading }, atMs);
      seen.add(said);
      if (said === "consumed") expect(place).toBe("gone");
      if (said === "delivered") expect(place).not.toBe("ready");
      if (said === "waiting") expect(at("ready").length + at("held").length).toBeGreaterThan(0);
    }
  }
}

describe.each([
  ["amqp", ["delivered", "unknown", "waiting"]],
  ["management", ["consumed", "unknown", "waiting"]],
  ["kafka", ["consumed", "unknown", "waiting"]],
] as const)("with the counts of %s", (kind, answers) => {
  it("nothing false is said of a consumer or a message", () => {
    const seen = new Set<string>();
    const acts = fc.array(fc.constantFrom(...ACTS), { minLength: 40, maxLength: 80 });
    fc.assert(
      fc.property(acts, (own) => judge(kind, own, seen)),
      { seed: 135, numRuns: 100 },
    );
    expect([...seen].sort()).toEqual(answers);
  });
});
