import { EventEmitter, once } from "node:events";
import { describe, expect, it } from "vitest";
import type { DeliveryRequest } from "../../ports/engine-store.ts";
import type { DeliveryRecord } from "../../ports/records.ts";
import type { ShardFence } from "../../ports/step-commit.ts";
import { createInstanceCache } from "../batches/instance-cache.ts";
import { createDeliveryClaim } from "./delivery-claim.ts";
import { createLaneReader } from "./lane-reader.ts";
import { createLanes } from "./lanes.ts";

const soon = () => new Promise((resolve) => setImmediate(resolve));
const fence = (shard: number, token = "1"): ShardFence => ({ shard, token });

/** A reader over a fake store of delivery ids by shard, with one subject per shard. */
function readerOver(rows: Map<number, number[]>, limits = { heldMax: 100, readMax: 10 }) {
  const lanes = createLanes();
  let rowsRead = 0;
  let pause: Promise<unknown> | undefined;
  const store = {
    dueTimers: async () => ({ timers: [], cutAt: undefined }),
    readDeliveries: async (request: DeliveryRequest) => {
      const { kind = "except", names = [] } = request.lanes ?? {};
      const isAsked = (shard: number) =>
        names.some(({ subject }) => subject === `s${shard}`) === (kind === "only");
      const found = request.shards.flatMap(({ shard, token }) =>
        (isAsked(shard) ? (rows.get(shard) ?? []) : [])
          .filter((id) => !request.exceptIds.includes(String(id)))
          .map((id) => toDelivery(id, shard, token)),
      );
      await pause;
      rowsRead += Math.min(found.length, request.limit);
      return found.sort((a, b) => Number(a.id) - Number(b.id)).slice(0, request.limit);
    },
  };
  const reader = createLaneReader({
    store,
    lanes,
    claim: createDeliveryClaim({ holdDeliveries: async () => undefined }),
    cache: createInstanceCache(),
    limits,
    nowMs: () => 0,
    onRead: () => undefined,
    onOutage: (error) => {
      throw error;
    },
  });
  /** Finish all buffered deliveries and delete them from the store. Returns their ids in processing order. */
  const work = (): string[] => {
    const done: string[] = [];
    for (;;) {
      const [taken] = lanes.takeReady(1, 0);
      if (taken?.kind !== "delivery") return done;
      const { id, fence } = taken.delivery;
      rows.set(
        fence.shard,
        (rows.get(fence.shard) ?? []).filter((row) => row !== Number(id)),
      );
      done.push(id);
      lanes.finish(taken);
    }
  };
  /** Blocks reads until the returned function is called. */
  const hold = (): (() => void) => {
    const gate = new EventEmitter();
    pause = once(gate, "open");
    return () => {
      pause = undefined;
      gate.emit("open");
    };
  };
  return { reader, lanes, work, hold, rowsRead: () => rowsRead };
}

const toDelivery = (id: number, shard: number, token: string): DeliveryRecord => ({
  id: String(id),
  fence: { shard, token },
  kind: "queue",
  sink: "m",
  subject: `s${shard}`,
  topic: "t",
  envelope: "{}",
  deliveries: 0,
  attempts: 0,
  errors: [],
  dueInMs: 0,
});

describe("the lane reader", () => {
  it("reads page by page until the buffer is full", async () => {
    const rows = new Map([0, 1, 2].map((shard) => [shard, [1, 4, 7, 10].map((id) => id + shard)]));
    const { reader, lanes, work } = readerOver(rows, { heldMax: 8, readMax: 3 });
    reader.setShards([fence(0), fence(1), fence(2)], true);
    await soon();
    expect(lanes.heldDeliveries()).toBe(8);
    work();
    expect(reader.needsRefill()).toBe(true);
    reader.read(false);
    await soon();
    expect(lanes.heldDeliveryIds()).toEqual(["9", "10", "11", "12"]);
  });

  it("reads a newly gained shard's backlog before its new deliveries", async () => {
    const rows = new Map([
      [0, [50]],
      [1, Array.from({ length: 25 }, (_row, at) => at + 1)],
    ]);
    const { reader, work, hold } = readerOver(rows);
    reader.setShards([fence(0)], true);
    await soon();
    expect(work()).toEqual(["50"]);

    const release = hold();
    reader.read(false); // this read is in flight when the shard is gained
    rows.set(1, [...(rows.get(1) ?? []), 51]);
    reader.setShards([fence(0), fence(1)], true);
    release();
    await soon();
    expect(work().map(Number)).toEqual([...Array.from({ length: 25 }, (_row, at) => at + 1), 51]);
  });

  it("reads one subject's long backlog in order while more deliveries arrive", async () => {
    const rows = new Map([[0, Array.from({ length: 130 }, (_row, at) => at + 1)]]);
    const { reader, work } = readerOver(rows);
    reader.setShards([fence(0)], true);
    await soon();
    const done = work();
    rows.get(0)?.push(131);
    for (let turn = 0; turn < 10; turn += 1) {
      reader.read(turn % 2 === 0);
      await soon();
      done.push(...work());
    }
    expect(done.map(Number)).toEqual(Array.from({ length: 131 }, (_row, at) => at + 1));
  });

  it("reads fewer than twice as many rows as it processes for a subject with a long backlog", async () => {
    const rows = new Map([[0, Array.from({ length: 2_000 }, (_row, at) => at + 1)]]);
    const { reader, work, rowsRead } = readerOver(rows, { heldMax: 2_000, readMax: 1_000 });
    reader.setShards([fence(0)], true);
    await soon();
    while (work().length > 0) {
      reader.read(false);
      await soon();
    }
    expect(rows.get(0)).toEqual([]);
    expect(rowsRead()).toBeLessThan(2 * 2_000);
  });

  it("picks up a lower-id delivery whose transaction committed late, and processes it before newer deliveries", async () => {
    const rows = new Map([
      [0, [1]],
      [1, [5]],
    ]);
    const { reader, work } = readerOver(rows);
    reader.setShards([fence(0), fence(1)], true);
    await soon();
    work();
    rows.get(0)?.push(3, 7); // 3 was uncommitted when 5 was read; 7 was inserted later
    reader.read(false);
    await soon();
    expect(work()).toEqual(["3", "7"]);
  });
});
