import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { mortalOutbox } from "../../testing/fixtures/outbox/mortal-outbox.ts";
import { queueBench } from "../../testing/fixtures/outbox/queue-bench.ts";
import { sized } from "../../testing/fixtures/soak.ts";
import { manualClock } from "../../testing/kit/manual-clock.ts";

const LEASE_MS = 30_000;
const SLOTS = 4;
/** The key of each message in a backlog, and the position of one of them. */
const backlogs = fc
  .array(fc.integer({ min: 0, max: 7 }), { minLength: 2, maxLength: 30, size: "max" })
  .chain((keys) => fc.tuple(fc.constant(keys), fc.nat(keys.length - 1)));

describe.each(["relay", "queue"])("after a crash of a %s", (kind) => {
  /** A backlog of numbered messages, and processes that consume it until it is empty or they crash. */
  function setUp(keys: readonly number[], settings: object) {
    const bench = queueBench();
    for (const [body, key] of keys.entries()) bench.add([body], { key: `key-${key}` });
    const received: number[] = [];
    const runProcess = async (isFatal: (body: number) => boolean) => {
      const process = mortalOutbox(bench.outbox.storage, 0);
      let [inFlight, inFlightMax] = [0, 0];
      const handle = async ({ body }: { readonly body: unknown }) => {
        inFlight += 1;
        inFlightMax = Math.max(inFlightMax, inFlight);
        await new Promise(setImmediate);
        if (isFatal(Number(body))) process.kill();
        await process.alive(() => received.push(Number(body)));
        inFlight -= 1;
      };
      const own = { storage: process.storage, timers: manualClock(), nowMs: () => 0 };
      const all = { leaseMs: LEASE_MS, concurrency: SLOTS, ...settings };
      const queue = bench.queue(own);
      queue.subscribe(["orders"], handle, { ...all, fetchBatchSize: 100 });
      const consumer = kind === "queue" ? queue : bench.relay({ ...own, ...all, publish: handle });
      await Promise.race([consumer.drain(), process.death]);
      bench.clock.advance(LEASE_MS);
      return inFlightMax;
    };
    return { ...bench, received, runProcess };
  }

  it("the next process uses a slot for each key that has messages left", async () => {
    await fc.assert(
      fc.asyncProperty(backlogs, async ([keys, killedAt]) => {
        const { outbox, runProcess } = setUp(keys, {});
        await runProcess((body) => body === killedAt);
        const left = outbox.rows().filter(({ status }) => status === "pending");
        const keysLeft = new Set(left.map(({ key }) => key)).size;
        expect(await runProcess(() => false)).toBe(Math.min(SLOTS, keysLeft));
        expect(await outbox.storage.stats()).toMatchObject({ pending: 0, dead: 0 });
      }),
      { numRuns: sized(25, 1_000) },
    );
  });

  it("only a message that keeps crashing is dead-lettered, and the others arrive in order", async () => {
    const limits = fc.integer({ min: 2, max: 5 });
    await fc.assert(
      fc.asyncProperty(backlogs, limits, async ([keys, poison], deliveriesMax) => {
        const { outbox, received, runProcess } = setUp(keys, { deliveriesMax });
        for (let run = 0; run < deliveriesMax + 4; run += 1)
          await runProcess((body) => body === poison);
        expect(outbox.letters()).toMatchObject([{ reason: "max_deliveries" }]);
        for (const key of new Set(keys)) {
          const sent = [...keys.keys()].filter((body) => keys[body] === key && body !== poison);
          expect([...new Set(received)].filter((body) => keys[body] === key)).toEqual(sent);
        }
      }),
      { numRuns: sized(25, 1_000) },
    );
  });

  it("a message that keeps crashing is no longer run with onPoison block, and its key waits", async () => {
    const { outbox, received, runProcess } = setUp([0, 0, 1], {
      deliveriesMax: 3,
      onPoison: "block",
    });
    let crashes = 0;
    for (let run = 0; run < 10; run += 1) await runProcess((body) => body === 0 && ++crashes > 0);
    expect({ crashes, received }).toEqual({ crashes: 3, received: [2] });
    expect(await outbox.storage.stats()).toMatchObject({ pending: 2, dead: 0 });
  });
});
