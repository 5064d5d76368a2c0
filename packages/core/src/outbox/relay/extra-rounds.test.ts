import { setImmediate as tick } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { relayBench } from "../../testing/fixtures/outbox/relay-bench.ts";
import type { OutboxRelayOptions } from "./outbox-relay.ts";

const POLL = { minMs: 50, maxMs: 50, factor: 1 };

/** A started relay whose publishes of `slow…` bodies last until `release` is called. */
function busyRelay(options: Partial<OutboxRelayOptions<unknown>> = {}) {
  const bench = relayBench();
  const started: string[] = [];
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  const relay = bench.relay({
    poll: POLL,
    batchSize: 2,
    async publish({ body }) {
      started.push(String(body));
      if (String(body).startsWith("slow")) await released;
    },
    ...options,
  });
  const run = async (polls: number) => {
    relay.start();
    for (let poll = 0; poll < polls; poll += 1) {
      await tick();
      bench.clock.advance(POLL.minMs);
    }
    await tick();
  };
  return { ...bench, relay, started, release, run };
}

describe("a running relay with a busy key", () => {
  it("publishes other keys' messages, including later ones, and keeps the busy key in order", async () => {
    const { add, relay, started, release, run, outbox, lines } = busyRelay();
    add(["slow 1"], { key: "busy" });
    add(["a1"], { key: "a" });
    add(["slow 2", "slow 3"], { key: "busy" });
    add(["b1"], { key: "b" });
    await run(2);
    add(["a2"], { key: "a" });
    await run(2);
    expect(started).toEqual(["slow 1", "a1", "b1", "a2"]);

    release();
    await run(2);
    await relay.stop();
    expect(started.slice(4)).toEqual(["slow 2", "slow 3"]);
    expect(outbox.rows().map(({ status }) => status)).toEqual(Array(6).fill("delivered"));
    expect(lines).toEqual([]);
  });

  it("stays within its concurrency, and on stop waits for every round", async () => {
    const { add, relay, started, release, run, outbox } = busyRelay({
      batchSize: 1,
      concurrency: 3,
    });
    for (const key of ["a", "b", "c", "d"]) add([`slow ${key}`], { key });
    await run(5);
    expect(started).toEqual(["slow a", "slow b", "slow c"]);
    const stopped = relay.stop();
    release();
    await stopped;
    expect(await outbox.storage.stats()).toMatchObject({ pending: 1 });
  });

  it("runs a suspected poison message only when nothing else is in flight", async () => {
    const { add, relay, started, release, run, outbox } = busyRelay({ deliveriesMax: 2 });
    add(["suspect"]);
    await outbox.storage.claim({ owner: "crashed", limit: 1, leaseMs: 60, order: "strict" });
    add(["slow"], { key: "busy" });
    await run(4);
    expect(started).toEqual(["slow"]);
    expect(outbox.rows()[0]).toMatchObject({ deliveries: 1, token: undefined });
    release();
    await run(2);
    await relay.stop();
    expect(started).toEqual(["slow", "suspect"]);
  });

  it("does not claim its own messages in flight again with `reclaimsOwn`", async () => {
    const { add, relay, started, release, run } = busyRelay({ reclaimsOwn: true });
    add(["slow"], { key: "busy" });
    await run(3);
    release();
    await relay.stop();
    expect(started).toEqual(["slow"]);
  });
});
