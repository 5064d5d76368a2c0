import { describe, expect, it } from "vitest";
import { type Logger, silentLogger } from "../kernel/logger.ts";
import type { FeedRecord } from "../projects/feed.ts";
import { memoryFeedStores } from "../stores/memory/feeds/memory-feed-stores.ts";
import { createMemoryDatabase } from "../stores/memory/memory-database.ts";
import { insertEvents } from "../stores/memory/outbox/publish-events.ts";
import { registerProject } from "../stores/memory/projects/register-project.ts";
import { memoryWorkerStore } from "../stores/memory/workers/memory-worker-store.ts";
import { feedProject, numbered } from "../testing/fixtures/stores/feed-contract-stores.ts";
import { manualClock } from "../testing/kit/manual-clock.ts";
import { createFeedRunner, type FeedNotifications } from "./feed-runner.ts";

const POLL_MS = 1_000;
const STOP_MS = 10_000;

/** A project's workers, sharing one in-memory database. */
function setup(project: ReturnType<typeof feedProject>) {
  const clock = manualClock();
  const db = createMemoryDatabase({ clock });
  registerProject(db, project);
  const lines: string[] = [];
  const line: Logger["info"] = (message) => void lines.push(message);
  return {
    clock,
    db,
    lines,
    publish: (...envelopes: ReturnType<typeof numbered>[]) =>
      insertEvents(
        db,
        envelopes.map((envelope) => ({ topic: "events", envelope })),
        "received",
      ),
    leaders: () => db.feedCursors.rows().map(({ owner }) => owner),
    async worker(workerId: string, hints?: FeedNotifications) {
      const worker = { project: project.name, workerId, leaseMs: 60_000, effectLeaseMs: 1 };
      await memoryWorkerStore(db, worker).register({
        host: "h",
        pid: 1,
        version: "1",
        machines: [],
      });
      return createFeedRunner({
        project,
        clock,
        timers: clock,
        stores: memoryFeedStores(db, worker),
        keys: undefined,
        logger: { ...silentLogger, info: line, warn: line },
        nowMs: () => clock.now().getTime(),
        ...(hints === undefined ? {} : { hints }),
      });
    },
  };
}

/** Flush pending microtasks. */
async function settle(): Promise<void> {
  for (let turns = 0; turns < 500; turns += 1) await Promise.resolve();
}

describe("a project's feed runner", () => {
  it("runs one cycle of each feed on `runOnce`, and releases the leases afterwards [RLY-32]", async () => {
    const taken: string[] = [];
    const sink = async (batch: readonly FeedRecord[]) => void taken.push(...batch.map((r) => r.id));
    const { publish, worker, leaders } = setup(
      feedProject({ name: "good", sink }, { name: "idle" }),
    );
    publish(numbered("a", 1));
    const runner = await worker("first");

    expect(await runner.runOnce()).toMatchObject([
      { feed: "good", partition: 0, kind: "ran", result: { delivered: 1, cursor: 1n } },
      { feed: "idle", partition: 0, kind: "ran", result: { delivered: 1, cursor: 1n } },
    ]);
    expect(taken).toEqual(["a-1"]);
    expect(leaders()).toEqual([undefined, undefined]);
  });

  it("runs the other feeds when one feed fails", async () => {
    const bad = async () => {
      throw new Error("refused");
    };
    const { publish, worker } = setup(feedProject({ name: "bad", sink: bad }, { name: "good" }));
    publish(numbered("a", 1));
    expect(await (await worker("first")).runOnce()).toMatchObject([
      { feed: "bad", kind: "failed", error: { message: "refused" } },
      { feed: "good", kind: "ran" },
    ]);
  });

  it("rebalances a feed's partitions as workers join and leave [LIM-18]", async () => {
    const scene = setup(feedProject({ name: "split", partitions: 4, pollMs: POLL_MS }));
    const poll = async () => {
      scene.clock.advance(POLL_MS);
      await settle();
    };
    const count = (owner: string) => scene.leaders().filter((leader) => leader === owner).length;
    const first = await scene.worker("first");
    await first.start();
    await settle();
    expect(count("first")).toBe(4);

    const second = await scene.worker("second");
    await second.start();
    for (let polls = 0; polls < 3; polls += 1) await poll();
    expect([count("first"), count("second")]).toEqual([2, 2]);

    await first.stop(STOP_MS);
    scene.db.workers.put("first", {
      ...(scene.db.workers.get("first") as NonNullable<ReturnType<typeof scene.db.workers.get>>),
      stopped: true,
    });
    for (let polls = 0; polls < 3; polls += 1) await poll();
    expect(count("second")).toBe(4);
    await second.stop(STOP_MS);
  });

  it("delivers as soon as a notification arrives for the feed's topic, and stops listening when stopped [RLY-28] [RLY-30]", async () => {
    let notify: ((topic?: string) => void) | undefined;
    const scene = setup(feedProject({ name: "all", pollMs: 20_000, retryMaxMs: 5_000 }));
    const runner = await scene.worker("first", {
      listen: async (onHint) => {
        notify = onHint;
        return {
          close: async () => {
            notify = undefined;
          },
        };
      },
    });
    await runner.start();
    await settle();
    scene.publish(numbered("a", 1));
    notify?.("other");
    await settle();
    expect(scene.db.feedCursors.rows()).toMatchObject([{ position: undefined }]);
    notify?.("events");
    await settle();
    expect(scene.db.feedCursors.rows()).toMatchObject([{ position: 1n }]);

    await runner.stop(STOP_MS);
    expect(notify).toBeUndefined();
  });

  it("falls back to polling for good when it cannot listen for notifications [RLY-30] [OPS-10] [EXA-16]", async () => {
    const scene = setup(feedProject({ name: "all", pollMs: POLL_MS }));
    let listenCalls = 0;
    const pollingRunner = await scene.worker("first", {
      listen: async () => {
        listenCalls += 1;
        throw new Error("no connection");
      },
    });
    await pollingRunner.start();
    await settle();
    scene.publish(numbered("a", 1));
    await settle();
    expect(scene.db.feedCursors.rows()).toMatchObject([{ position: undefined }]);
    scene.clock.advance(POLL_MS);
    await settle();
    expect(scene.db.feedCursors.rows()).toMatchObject([{ position: 1n }]);
    expect(listenCalls).toBe(1);
    expect(scene.lines).toEqual([
      "feeds cannot listen for new-event notifications; falling back to polling",
    ]);
    await pollingRunner.stop(STOP_MS);
  });

  it("logs only once that it has no notification source, and that a feed runs without a lease [OPS-10] [LEA-15]", async () => {
    const scene = setup(feedProject({ name: "all", requireLease: false }));
    const runner = await scene.worker("first");
    await runner.start();
    await settle();
    scene.clock.advance(10 * POLL_MS);
    await settle();
    expect(scene.lines).toEqual([
      "a feed runs without a lease: two workers would deliver duplicates",
      "feeds have no notification source; polling for new events",
    ]);
    await runner.stop(STOP_MS);
  });
});
