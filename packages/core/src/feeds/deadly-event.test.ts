import { describe, expect, it } from "vitest";
import { type FeedScene, feedScene } from "../testing/fixtures/stores/feed-scene.ts";

const LEASE_MS = 30_000;
const deadLetter = {
  onPoison: { kind: "dead_letter" as const, afterFailures: 3 },
  leaseMs: LEASE_MS,
};

/** Simulates a crash: the sink's call never returns, and the leader never renews its lease. */
const never = () => new Promise<void>(() => undefined);

interface CrashRun {
  readonly deaths: number;
  readonly taken: readonly number[];
  readonly scene: FeedScene;
}

/** Run successive leaders, each until a poison event crashes it, and stop when one reaches the end of the feed. */
async function leadUntilDone(
  scene: FeedScene,
  deadly: readonly number[],
  fields: object,
): Promise<CrashRun> {
  const taken: number[] = [];
  for (let deaths = 0; ; deaths += 1) {
    if (deaths > 12) throw new Error("they die for ever");
    let died: (() => void) | undefined;
    const death = new Promise<"died">((resolve) => {
      died = () => resolve("died");
    });
    const worker = feedScene({
      ...fields,
      beside: scene,
      workerId: `w-${deaths}`,
      onBatch: (numbers) => {
        if (!numbers.some((n) => deadly.includes(n))) return void taken.push(...numbers);
        died?.();
        return never();
      },
    });
    const end = await Promise.race([worker.cycle.runOnce(), death]);
    if (end !== "died") {
      await worker.cycle.release();
      return { deaths, taken, scene };
    }
    scene.clock.advance(LEASE_MS + 1);
  }
}

const run = async (events: number, deadly: readonly number[], fields: object = deadLetter) => {
  const scene = feedScene(fields);
  scene.publish(events);
  return leadUntilDone(scene, deadly, fields);
};

describe("a feed event that crashes the worker", () => {
  it("is dead-lettered after three crashes, and the feed continues with later events [DLQ-19]", async () => {
    const { deaths, taken, scene } = await run(5, [1]);

    expect(deaths).toBe(3);
    expect(taken).toEqual([2, 3, 4, 5]);
    expect(await scene.inspect.letters()).toMatchObject([
      { source: "feed", envelopeId: "s-1-1", errors: [{ name: "DeadlyEventError" }] },
    ]);
  });

  it("is the only event dead-lettered when it is in the middle of a batch", async () => {
    const { deaths, taken, scene } = await run(6, [4]);

    expect(deaths).toBeLessThanOrEqual(5);
    expect(taken).toEqual([1, 2, 3, 5, 6]);
    expect(await scene.inspect.letters()).toMatchObject([{ envelopeId: "s-4-4" }]);
  });

  it("is dead-lettered without affecting good events, even when the batch has several crashing events", async () => {
    const { taken, scene } = await run(6, [2, 5]);

    expect(taken).toEqual([1, 3, 4, 6]);
    expect((await scene.inspect.letters()).map(({ envelopeId }) => envelopeId)).toEqual([
      "s-2-2",
      "s-5-5",
    ]);
  });

  it("stops the feed instead of crashing more workers when onPoison is `block`", async () => {
    const fields = { onPoison: "block" as const, leaseMs: LEASE_MS };
    await expect(run(3, [1], fields)).rejects.toThrow("the event at position 1 crashes workers");
  });
});

describe("a feed leader crash that no event caused", () => {
  it("creates no dead letter, and the next leader delivers all events", async () => {
    const scene = feedScene(deadLetter);
    scene.publish(3);
    for (const workerId of ["idle-1", "idle-2", "idle-3", "idle-4"]) {
      const worker = feedScene({
        ...deadLetter,
        beside: scene,
        workerId,
        wrapStores: (stores) => ({
          ...stores,
          source: stores.source && { ...stores.source, readPage: () => never() as never },
        }),
      });
      void worker.cycle.runOnce(); // this worker becomes the leader, and crashes before delivering anything
      while (scene.leader() !== workerId) await new Promise(setImmediate);
      scene.clock.advance(LEASE_MS + 1);
    }
    const { deaths, taken } = await leadUntilDone(scene, [], deadLetter);
    expect(deaths).toBe(0);
    expect(taken).toEqual([1, 2, 3]);
    expect(await scene.inspect.letters()).toEqual([]);
  });
});

it("a feed continues once the leaders that lost their leases on an event turn out to have been slow", async () => {
  const fields = { onPoison: "block" as const, leaseMs: LEASE_MS };
  const scene = feedScene(fields);
  scene.publish(3);
  const resumes: (() => void)[] = [];
  const cycles: Promise<unknown>[] = [];
  for (const workerId of ["slow-1", "slow-2", "slow-3"]) {
    const onBatch = () => new Promise<void>((resume) => resumes.push(resume));
    cycles.push(feedScene({ ...fields, beside: scene, workerId, onBatch }).cycle.runOnce());
    while (resumes.length < cycles.length) await new Promise(setImmediate);
    scene.clock.advance(LEASE_MS + 1);
  }
  await expect(scene.cycle.runOnce()).rejects.toThrow("crashes workers");
  await scene.cycle.release();

  for (const resume of resumes) resume();
  await Promise.all(cycles);

  expect(await leadUntilDone(scene, [], fields)).toMatchObject({ deaths: 0, taken: [1, 2, 3] });
});
