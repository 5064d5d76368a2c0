import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { unseal } from "../kernel/seal/seal.ts";
import { TEST_SEAL_KEYS } from "../testing/fixtures/postgres/test-engine.ts";
import { feedScene } from "../testing/fixtures/stores/feed-scene.ts";
import { BatchRefusedError } from "./errors.ts";
import { WebhookRefusedError, WebhookUnavailableError } from "./sinks/webhook/errors.ts";

const skipAfter = (afterFailures: number) => ({ kind: "skip" as const, afterFailures });
const deadLetterAfter = (afterFailures: number) => ({
  kind: "dead_letter" as const,
  afterFailures,
});

const refuse = (bad: readonly number[]) => (numbers: readonly number[]) => {
  if (numbers.some((n) => bad.includes(n))) throw new Error("schema 17 is not known here");
};

describe("a batch that the sink rejects", () => {
  it("blocks the feed indefinitely by default [DLQ-19]", async () => {
    const scene = feedScene({ onBatch: refuse([1]) });
    scene.publish(2);
    for (let cycles = 0; cycles < 3; cycles += 1) {
      await expect(scene.cycle.runOnce()).rejects.toThrow("schema 17");
    }
    expect(scene.db.feedCursors.rows()).toMatchObject([{ position: undefined, failures: 3 }]);
    expect(await scene.inspect.letters()).toEqual([]);
  });

  it("is skipped after the configured consecutive failures, with a dead letter per event [DLQ-19] [LIM-19]", async () => {
    const scene = feedScene({ onPoison: skipAfter(2), onBatch: refuse([1, 2]) });
    scene.publish(2);

    await expect(scene.cycle.runOnce()).rejects.toThrow();
    expect(await scene.cycle.runOnce()).toMatchObject({
      outcome: "completed",
      delivered: 0,
      skipped: 2,
      cursor: 2n,
    });
    expect(scene.cycle.state().lastSkippedError).toMatchObject({
      message: expect.stringMatching(/schema 17/),
    });
    expect(await scene.inspect.letters()).toMatchObject([
      { source: "feed", consumer: "test", envelopeId: "s-1-1", resolution: "skipped" },
      { source: "feed", consumer: "test", envelopeId: "s-2-2", resolution: "skipped" },
    ]);
  });

  it("keeps its failure count when the retried batch also includes newer events [DLQ-19]", async () => {
    const scene = feedScene({ onPoison: skipAfter(2), onBatch: refuse([1, 2]) });
    scene.publish(1);
    await expect(scene.cycle.runOnce()).rejects.toThrow();
    scene.publish(1);
    expect(await scene.cycle.runOnce()).toMatchObject({ skipped: 2, cursor: 2n });
  });

  it("is bisected so that only the bad event is dead-lettered, and the other events keep their order [DLQ-19] [LIM-19]", async () => {
    const scene = feedScene({ onPoison: deadLetterAfter(1), onBatch: refuse([5]) });
    scene.publish(8, "one");

    expect(await scene.cycle.runOnce()).toMatchObject({ delivered: 7, skipped: 1, cursor: 8n });

    expect(scene.batches.flat()).toEqual([1, 2, 3, 4, 6, 7, 8]);
    expect(await scene.inspect.letters()).toMatchObject([
      { reason: "max_attempts", envelopeId: "one-5", attempts: 1, resolution: undefined },
    ]);
  });

  it("has only its bad events dead-lettered, whatever their positions and the batch size", async () => {
    await fc.assert(
      fc.asyncProperty(
        fc.integer({ min: 1, max: 24 }),
        fc.uniqueArray(fc.integer({ min: 1, max: 24 })),
        fc.integer({ min: 1, max: 9 }),
        fc.boolean(),
        async (count, bad, batchSize, says) => {
          const scene = feedScene({
            batchSize,
            onPoison: deadLetterAfter(1),
            onBatch: (numbers) => {
              const at = numbers.findIndex((n) => bad.includes(n));
              if (at < 0) return;
              taken.push(...(says ? numbers.slice(0, at) : []));
              throw says ? new BatchRefusedError(at, new Error("bad")) : new Error("bad");
            },
          });
          const taken: number[] = [];
          scene.publish(count, "one");
          await scene.cycle.runOnce();

          const all = Array.from({ length: count }, (_n, index) => index + 1);
          const good = all.filter((n) => !bad.includes(n));
          const given = [...taken, ...scene.batches.flat()].sort((one, other) => one - other);
          const left = (await scene.inspect.letters()).map(({ envelopeId }) => envelopeId).sort();
          expect(given).toEqual(good);
          expect(left).toEqual(
            all
              .filter((n) => bad.includes(n))
              .map((n) => `one-${n}`)
              .sort(),
          );
        },
      ),
      { numRuns: 60 },
    );
  }, 60_000);

  it("is not bisected when the sink identifies the bad event", async () => {
    const offered: (readonly number[])[] = [];
    const scene = feedScene({
      onPoison: deadLetterAfter(1),
      onBatch: (numbers) => {
        offered.push(numbers);
        if (numbers.includes(3)) throw new BatchRefusedError(numbers.indexOf(3), new Error("bad"));
      },
    });
    scene.publish(5);
    expect(await scene.cycle.runOnce()).toMatchObject({ delivered: 4, skipped: 1, cursor: 5n });
    expect(offered).toEqual([
      [1, 2, 3, 4, 5],
      [4, 5],
    ]);
  });

  it("is retried instead of skipped while the sink is unavailable, even with a skip policy", async () => {
    const scene = feedScene({
      onPoison: skipAfter(1),
      onBatch: () => {
        throw new WebhookUnavailableError("answered 503");
      },
    });
    scene.publish(2);
    for (let cycles = 0; cycles < 3; cycles += 1) {
      await expect(scene.cycle.runOnce()).rejects.toThrow("503");
    }
    expect(scene.db.feedCursors.rows()).toMatchObject([{ position: undefined, failures: 0 }]);
  });

  it("is not dead-lettered when an outage starts during bisection", async () => {
    let offers = 0;
    const scene = feedScene({
      onPoison: deadLetterAfter(1),
      onBatch: () => {
        offers += 1;
        throw offers === 1 ? new WebhookRefusedError(422) : new WebhookUnavailableError("gone");
      },
    });
    scene.publish(4);
    await expect(scene.cycle.runOnce()).rejects.toThrow("gone");
    expect(await scene.inspect.letters()).toEqual([]);
  });

  it("produces a dead letter that holds the encrypted original event, and logs an error [OPS-10]", async () => {
    const scene = feedScene({ onPoison: deadLetterAfter(1), onBatch: refuse([1]) });
    scene.publish(1);
    await scene.cycle.runOnce();

    const [letter] = scene.db.letters.rows();

    expect(letter).toMatchObject({ topic: "events", eventType: "counted", subject: "s-1" });
    const original = unseal(TEST_SEAL_KEYS, letter?.sealed ?? new Uint8Array(), letter?.id ?? "");
    expect(JSON.parse(original.toString("utf8"))).toMatchObject({ id: "s-1-1", data: { n: 1 } });
    expect(scene.log).toMatchObject([
      { level: "error", message: "a feed skipped an event", fields: { letterId: letter?.id } },
    ]);
  });

  it("increments its existing dead letter's occurrence count when it fails again after the cursor is rewound", async () => {
    const scene = feedScene({ onPoison: deadLetterAfter(1), onBatch: refuse([1]) });
    scene.publish(1);
    await scene.cycle.runOnce();
    const { moveFeedCursor } = await import("../stores/memory/feeds/move-feed-cursor.ts");
    const operation = { project: "contract", feed: "test", reason: "again", actor: "ada" };
    moveFeedCursor(scene.db, { ...operation, to: "earliest" });
    expect(await scene.cycle.runOnce()).toMatchObject({ outcome: "completed", skipped: 1 });
    expect(await scene.inspect.letters()).toMatchObject([{ envelopeId: "s-1-1", occurrences: 2 }]);
  });
});
