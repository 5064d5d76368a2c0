import { describe, expect, it } from "vitest";
import { StoreUnavailableError } from "../../kernel/errors.ts";
import { RETRY_MS, relayBench } from "../../testing/fixtures/outbox/relay-bench.ts";
import type { PublishMessage } from "./relay-round.ts";

const numbers = (count: number) => Array.from({ length: count }, (_n, at) => at);
const refuse: PublishMessage<unknown> = () => {
  throw new RangeError("broker down");
};

describe("a relay publishing claimed messages", () => {
  it("publishes batches in order, and completes each accepted message once [RLY-01] [RLY-13]", async () => {
    const { add, relay, published, outbox } = relayBench();
    add(numbers(7));
    const one = relay({ batchSize: 3 });
    const claimed: number[] = [];
    for (let round = 0; round < 4; round += 1) claimed.push((await one.runOnce()).claimed);

    expect(claimed).toEqual([3, 3, 1, 0]);
    expect(published).toEqual(["0", "1", "2", "3", "4", "5", "6"]);
    expect(outbox.rows().every(({ status }) => status === "delivered")).toBe(true);
  });

  it("publishes different keys concurrently, and each key's messages serially [ORD-06] [RLY-13]", async () => {
    const { add, relay } = relayBench();
    for (const n of numbers(4)) {
      for (const key of ["a", "b", "c"]) add([n], { key });
    }
    const open = new Set<string>();
    let most = 0;
    const seen: Record<string, number[]> = { a: [], b: [], c: [] };
    const publish: PublishMessage<unknown> = async ({ key = "", body }) => {
      expect(open.has(key)).toBe(false);
      open.add(key);
      most = Math.max(most, open.size);
      await Promise.resolve();
      seen[key]?.push(Number(body));
      open.delete(key);
    };
    await relay({ publish, concurrency: 10 }).runOnce();

    expect(most).toBe(3);
    expect(seen).toEqual({ a: [0, 1, 2, 3], b: [0, 1, 2, 3], c: [0, 1, 2, 3] });
  });

  it("has at most `concurrency` publishes in flight [RLY-13]", async () => {
    const { add, relay } = relayBench();
    add(numbers(10));
    let open = 0;
    let most = 0;
    const publish = async () => {
      open += 1;
      most = Math.max(most, open);
      await Promise.resolve();
      open -= 1;
    };
    await relay({ publish, concurrency: 2 }).runOnce();
    expect(most).toBe(2);
  });

  it("schedules a retry for a failed message, counts the attempt and keeps the error [RLY-05] [RLY-13]", async () => {
    const { add, relay, row, clock } = relayBench();
    const [id] = add(["x"]);
    const one = relay({ publish: refuse });

    expect(await one.runOnce()).toMatchObject({ claimed: 1, retried: 1, published: 0, failed: 1 });
    expect(row(id)).toMatchObject({
      status: "pending",
      attempts: 1,
      token: undefined,
      lastError: "RangeError: broker down",
    });
    expect((await one.runOnce()).claimed).toBe(0);
    clock.advance(RETRY_MS);
    expect((await one.runOnce()).claimed).toBe(1);
  });

  it("dead-letters a message after its last attempt, and continues with the later messages of its key [RTY-12] [ORD-09]", async () => {
    const { add, relay, clock, outbox, published, note } = relayBench();
    add(["head", "f1", "f2"], { key: "k" });
    let hasF1Failed = false;
    const publish: PublishMessage<unknown> = (message, call) => {
      if (message.body === "head") throw new Error("never");
      if (message.body === "f1" && !hasF1Failed) {
        hasF1Failed = true;
        throw new Error("once");
      }
      return note(message, call);
    };
    const one = relay({ publish, attemptsMax: 3 });
    for (let round = 0; round < 6; round += 1) {
      await one.runOnce();
      clock.advance(RETRY_MS);
    }

    expect(published).toEqual(["f1", "f2"]);
    expect(outbox.letters()).toMatchObject([
      { reason: "max_attempts", error: "Error: never", message: { attempts: 3 } },
    ]);
    expect(outbox.rows()).toMatchObject([
      { status: "delivered", attempts: 1 },
      { status: "delivered", attempts: 0, lastError: undefined },
    ]);
  });

  it("postpones a key's later messages until its failed message is retried, and continues with other keys [ORD-07] [RLY-13]", async () => {
    const { add, relay, row, published, note } = relayBench();
    const ids = add(["k1", "k2", "k3"], { key: "k" });
    add(["other"], { key: "other" });
    const blocked: (readonly (string | undefined)[])[] = [];
    const one = relay({
      publish: (message, call) =>
        message.body === "k1" ? refuse(message, call) : note(message, call),
      hooks: { onBlocked: (follower, head) => blocked.push([follower.id, head.id]) },
    });

    expect(await one.runOnce()).toMatchObject({ claimed: 4, published: 1, retried: 1, blocked: 2 });
    expect(published).toEqual(["other"]);
    const [head, ...followers] = ids.map(row);
    for (const follower of followers) {
      expect(follower).toMatchObject({ attempts: 0, deliveries: 0, lastError: undefined });
      expect(follower).toMatchObject({ token: undefined, availableAtMs: head?.availableAtMs });
    }
    expect(blocked).toEqual([
      [ids[1], ids[0]],
      [ids[2], ids[0]],
    ]);
  });

  it("times out a slow publish and aborts its signal [RLY-18]", async () => {
    const { add, relay, row, clock } = relayBench();
    const [id] = add(["x"]);
    let signal: AbortSignal | undefined;
    const publish: PublishMessage<unknown> = (_message, call) => {
      signal = call.signal;
      return new Promise(() => undefined);
    };
    const round = relay({ publish, publishTimeoutMs: 5_000 }).runOnce();
    await Promise.resolve();
    while (clock.waitingTimers() < 2) await Promise.resolve();
    clock.advance(5_000);

    expect(await round).toMatchObject({ retried: 1 });
    expect(signal?.aborted).toBe(true);
    expect(row(id)?.lastError).toMatch(/^TimeoutError: /);
  });

  it.each([
    [false, { retried: 1 }],
    [true, { deadLettered: 1 }],
  ])(
    "handles a timeout on the last attempt according to countsNetworkErrors (%s gives %o) [RLY-18]",
    async (countsNetworkErrors, result) => {
      const { add, relay, clock } = relayBench();
      add(["x"]);
      const publish = () => new Promise(() => undefined);
      const round = relay({
        publish,
        publishTimeoutMs: 5_000,
        attemptsMax: 1,
        countsNetworkErrors,
      }).runOnce();
      while (clock.waitingTimers() < 2) await Promise.resolve();
      clock.advance(5_000);
      expect(await round).toMatchObject(result);
    },
  );

  it("does not count a destination outage as an attempt", async () => {
    const { add, relay, row } = relayBench();
    const [id] = add(["x"]);
    const publish = () => {
      throw new StoreUnavailableError("publish");
    };
    const one = relay({ publish, attemptsMax: 1 });
    expect(await one.runOnce()).toMatchObject({ retried: 1, deadLettered: 0 });
    expect(row(id)).toMatchObject({ attempts: 0, deliveries: 0 });
  });
});
