import { describe, expect, it } from "vitest";
import { createOutboxQueue } from "../../../packages/core/src/outbox/queue/outbox-queue.ts";
import { createOutboxRelay } from "../../../packages/core/src/outbox/relay/outbox-relay.ts";
import {
  type MortalOutbox,
  mortalOutbox,
} from "../../../packages/core/src/testing/fixtures/outbox/mortal-outbox.ts";
import {
  LEASE_MS,
  type OutboxContractOptions,
  outboxBench,
} from "../../../packages/core/src/testing/fixtures/outbox/outbox-contract-bench.ts";
import { manualClock } from "../../../packages/core/src/testing/kit/manual-clock.ts";

const POISON = "killer";
const DELIVERIES_MAX = 20;
/**
 * How many times the process is started. Every start ends in a crash, except one that delivers only the other messages,
 * and the last, which dead-letters the poison message.
 */
const RUNS = DELIVERIES_MAX + 2;

/** Runs a consumer process once: it handles due messages until none are left or a message crashes it. */
type RunProcess = (
  process: MortalOutbox,
  handle: (text: string) => Promise<void>,
) => Promise<unknown>;

/** Runs relays and queues against a store that holds a poison message. */
export function outboxCrashesContract(options: OutboxContractOptions): void {
  describe.each<[string, RunProcess]>([
    ["a relay", runAsRelay],
    ["a queue", runAsQueue],
    ["a queue of two subscribers", runAsTwoSubscribers],
  ])("a message that always crashes %s", (_name, runProcess) => {
    const bench = outboxBench(options);

    it("is the only message dead-lettered, while messages claimed with it and later messages are delivered", async () => {
      const { addTexts, storage, passTime, look } = bench();
      const [poisonId = ""] = await addTexts([POISON, "behind it"], { key: "k" });
      const neighbours = [...(await addTexts(["a", "b", "c", "d"]))];
      neighbours.push(...(await addTexts(["e1", "e2", "e3"], { key: "e" })));
      await addTexts(["f1", "f2"], { topic: "others" });
      const written = ["behind it", "a", "b", "c", "d", "e1", "e2", "e3", "f1", "f2"];
      const tries = new Map<string, number>();
      const delivered: string[] = [];
      let crashes = 0;
      for (let run = 1; run <= RUNS; run += 1) {
        const process = mortalOutbox(storage(), 0);
        const ended = runProcess(process, async (text) => {
          tries.set(text, (tries.get(text) ?? 0) + 1);
          await Promise.resolve(); // let other messages start concurrently
          if (text === POISON) process.kill();
          await process.alive(() => void delivered.push(text));
        });
        await Promise.race([ended, process.death]);
        if (process.isDead()) crashes += 1;
        await passTime(LEASE_MS);
        if (run < RUNS) written.push(`new ${run}`);
        if (run < RUNS) await addTexts([`new ${run}`]);
        // Two crashes make suspects of all, and the poison message is the first to run alone.
        if (crashes === 4) expect(delivered).toEqual(expect.arrayContaining(["a", "b", "c", "d"]));
      }

      expect(crashes).toBe(DELIVERIES_MAX);
      expect(tries.get(POISON)).toBe(DELIVERIES_MAX);
      expect(await look(poisonId)).toMatchObject({ state: "dead", attempts: 0 });
      expect(await bench().first.stats()).toMatchObject({ pending: 0, dead: 1 });
      expect([...new Set(delivered)].sort()).toEqual(written.sort());
      for (const [text, count] of tries) if (text !== POISON) expect(count).toBeLessThanOrEqual(3);
      for (const id of neighbours) expect((await look(id))?.state ?? "delivered").toBe("delivered");
    });
  });
}

async function runAsRelay(process: MortalOutbox, handle: (text: string) => Promise<void>) {
  const relay = createOutboxRelay<string>({
    storage: process.storage,
    ...frozenTime(),
    leaseMs: LEASE_MS,
    deliveriesMax: DELIVERIES_MAX,
    decode: (message) => message.json() as string,
    publish: ({ body }) => handle(body),
  });
  await relay.drain();
}

const runAsQueue: RunProcess = (process, handle) =>
  queueOf(process, handle, [["orders", "others"]]);
const runAsTwoSubscribers: RunProcess = (process, handle) =>
  queueOf(process, handle, [["others"], ["orders"]]);

async function queueOf(
  process: MortalOutbox,
  handle: (text: string) => Promise<void>,
  subscribers: readonly (readonly string[])[],
) {
  const queue = createOutboxQueue({ storage: process.storage, ...frozenTime() });
  for (const topics of subscribers) {
    queue.subscribe<string>(topics, ({ body }) => handle(body), {
      leaseMs: LEASE_MS,
      deliveriesMax: DELIVERIES_MAX,
      decode: (message) => message.json() as string,
    });
  }
  await queue.drain();
}

/** Timers and a clock that never advance, so that no time passes while the process runs. */
function frozenTime() {
  const clock = manualClock();
  return { timers: clock, nowMs: () => clock.now().getTime() };
}
