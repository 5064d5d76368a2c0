import { expect, it } from "vitest";
import { type FeedSceneOptions, feedScene } from "../testing/fixtures/stores/feed-scene.ts";
import { BatchRefusedError } from "./errors.ts";

const HTTP_500 = Object.assign(new Error("the CRM answered 500"), { status: 500 });
const POISON = { onPoison: { kind: "dead_letter", afterFailures: 3 } } as const;
const SINKS = ["says which event failed", "rejects whole batches"] as const;

/** A feed whose sink deduplicates by position, as the Redis sink does, and so drops an event that arrives after a later one. */
function open(kind: (typeof SINKS)[number], fails: (n: number) => boolean, own?: FeedSceneOptions) {
  const crm = { requests: 0, received: [] as number[] };
  const scene = feedScene({
    ...{ ...POISON, ...own },
    onBatch(numbers) {
      crm.requests += 1;
      const isNew = (n: number) => n > (crm.received.at(-1) ?? 0);
      const at = numbers.findIndex((n) => isNew(n) && fails(n));
      if (at >= 0 && kind === "rejects whole batches") throw HTTP_500;
      crm.received.push(...(at < 0 ? numbers : numbers.slice(0, at)).filter(isNew));
      if (at >= 0) throw new BatchRefusedError(at, HTTP_500);
    },
  });
  const run = async (cycles: number): Promise<void> => {
    for (let cycle = 0; cycle < cycles; cycle += 1)
      await scene.cycle.runOnce().catch((error: unknown) => expect(error).toBe(HTTP_500));
  };
  const skipped = async () => (await scene.inspect.letters()).map(({ subject }) => subject).sort();
  return { crm, scene, run, skipped };
}

it.each(SINKS.flatMap((kind) => [1, 3, 100].map((batchSize) => ({ kind, batchSize }))))(
  "skips exactly the broken events, in any pattern, if the sink $kind and batches have $batchSize",
  async ({ kind, batchSize }) => {
    const numbers = [1, 2, 3, 4, 5, 6, 7];
    for (let pattern = 0; pattern < 2 ** 6; pattern += 1) {
      const isBroken = (n: number) => ((pattern >> (n - 1)) & 1) === 1;
      const { crm, scene, run, skipped } = open(kind, isBroken, { batchSize });
      scene.publish(numbers.length);
      await run(15);
      expect([crm.received, await skipped()]).toEqual([
        numbers.filter((n) => !isBroken(n)),
        numbers.filter(isBroken).map((n) => `s-${n}`),
      ]);
    }
  },
);

it("skips nothing during an outage, and adds few requests per cycle", async () => {
  let isDown = true;
  const { crm, scene, run, skipped } = open(SINKS[0], () => isDown);
  scene.publish(5, "first");
  scene.publish(295);
  await run(400);
  expect(crm.requests).toBeLessThanOrEqual(4 * 400);
  isDown = false;
  await run(1);
  expect([crm.received.length, await skipped()]).toEqual([300, []]);
});

it("skips the events of at most two subjects if they arrive one at a time, and continues after the outage", async () => {
  let isDown = true;
  const { crm, scene, run, skipped } = open(SINKS[0], () => isDown);
  for (let count = 0; count < 5; count += 1) {
    scene.publish(1);
    await run(10);
  }
  isDown = false;
  await run(1);
  expect([crm.received, await skipped()]).toEqual([
    [3, 4, 5],
    ["s-1", "s-2"],
  ]);
});

it("does not look ahead after a leader's crash, which a following event may have caused", async () => {
  let hasCrashed = false;
  const scene = feedScene({
    ...{ onPoison: { kind: "dead_letter", afterFailures: 1 }, timeoutMs: 1_000 },
    onBatch([first]) {
      if (first === 1) throw new BatchRefusedError(0, HTTP_500);
      hasCrashed = true;
      return new Promise(() => undefined);
    },
  });
  scene.publish(3);
  void scene.cycle.runOnce().catch(() => undefined);
  await expect.poll(() => hasCrashed).toBe(true);
  const lettersAtSecondEvent: number[] = [];
  const next = feedScene({
    ...{ onPoison: { kind: "dead_letter", afterFailures: 1 }, beside: scene, workerId: "second" },
    async onBatch([first]) {
      if (first === 1) throw new BatchRefusedError(0, HTTP_500);
      lettersAtSecondEvent.push((await scene.inspect.letters()).length);
    },
  });
  scene.clock.advance(60_000);
  await next.cycle.runOnce();
  expect(lettersAtSecondEvent).toEqual([1]);
});
