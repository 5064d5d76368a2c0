import { describe, expect, it } from "vitest";
import { RECEIPT_REVIEW_MS } from "../../../packages/core/src/inbox/receipt.ts";
import { inboxScope } from "../../../packages/core/src/inbox/scope.ts";
import { CommitConflictError } from "../../../packages/core/src/ports/errors.ts";
import {
  commitOf,
  instanceWrite,
  receiptOf,
} from "../../../packages/core/src/testing/fixtures/stores/commit-makers.ts";
import {
  contractBench,
  type EngineContractOptions,
} from "../../../packages/core/src/testing/fixtures/stores/contract-stores.ts";

const TTL_MS = 60_000;

/** The contract for receipts and their expiry. */
export function receiptsContract(options: EngineContractOptions): void {
  describe("inbox receipts", () => {
    const bench = contractBench(options);
    const key = { scope: "/contract/order/o-1", key: "e-1" };
    const find = async () => (await bench().stores.lanes.load([], [key])).receipt(key);
    const write = (fingerprint: string, ttlMs: number | null = TTL_MS) =>
      bench().stores.lanes.commit([
        commitOf("o-1", [], { receipt: receiptOf("e-1", { fingerprint, ttlMs }) }),
      ]);

    it("are found until they expire [INB-09] [INB-10]", async () => {
      await write("first");
      await bench().under.passTime(TTL_MS - 5_000);
      expect(await find()).toMatchObject({ fingerprint: "first" });
      await bench().under.passTime(5_000);
      expect(await find()).toBeUndefined();
    });

    it("never expire and are never deleted if they have no time to live [INB-10]", async () => {
      await write("first", null);
      await bench().under.passTime(1_000 * TTL_MS);
      expect(await bench().stores.upkeep.forgetExpiredReceipts()).toBe(0);
      expect(await find()).toMatchObject({ fingerprint: "first" });
      await expect(write("second")).rejects.toThrow(CommitConflictError);
    });

    it("can last while their instance runs or has failed, and are deleted after it ends [INB-10]", async () => {
      const { stores, under, chartId } = bench();
      const subject = "o/1%2F";
      const lasting = { scope: inboxScope("/shop", "order", subject), key: "e-1" };
      const receipt = receiptOf("e-1", { ...lasting, ttlMs: TTL_MS, lastsWithInstance: true });
      const lives = [
        { status: "active", phase: "running", isKept: true },
        { status: "done", phase: "failed", isKept: true },
        { status: "done", phase: "completed", isKept: false },
      ] as const;
      for (const [at, { isKept, ...life }] of lives.entries()) {
        const instance = instanceWrite(chartId, at + 1, life);
        await stores.lanes.commit([
          commitOf(subject, [], { instance, ...(at === 0 && { receipt }) }),
        ]);
        await under.passTime(RECEIPT_REVIEW_MS);
        expect(await stores.upkeep.forgetExpiredReceipts()).toBe(isKept ? 0 : 1);
        expect((await stores.lanes.load([], [lasting])).receipt(lasting) !== undefined).toBe(
          isKept,
        );
      }
    });

    it("can be overwritten once they have expired", async () => {
      await write("first");
      await bench().under.passTime(TTL_MS);
      await write("second");
      expect(await find()).toMatchObject({ fingerprint: "second" });
    });

    it("are found by their event, newest first, within their scope and until they expire", async () => {
      const { lanes } = bench().stores;
      for (const [id, event] of [
        ["e-1", "PAID"],
        ["e-2", "NOTE"],
        ["e-3", "PAID"],
        ["e-4", undefined],
      ] as const) {
        const result = { revision: 1, states: [], event };
        const receipt = receiptOf(id, { fingerprint: id, ttlMs: TTL_MS, result });
        await lanes.commit([commitOf("o-1", [], { receipt })]);
      }
      const found = await lanes.findRecentReceipts(key.scope, "PAID");
      expect(found).toMatchObject([
        { fingerprint: "e-3", result: { event: "PAID" } },
        { fingerprint: "e-1" },
      ]);
      expect(await lanes.findRecentReceipts("other", "PAID")).toEqual([]);
      await bench().under.passTime(TTL_MS);
      expect(await lanes.findRecentReceipts(key.scope, "PAID")).toEqual([]);
    });

    it("are separate per scope and key", async () => {
      await write("first");
      const others = [
        { scope: "/contract/order/o-2", key: "e-1" },
        { scope: "/contract/order/o-1", key: "e-2" },
      ];
      const loaded = await bench().stores.lanes.load([], others);
      expect(others.map((other) => loaded.receipt(other))).toEqual([undefined, undefined]);
    });

    it("are deleted by maintenance only after they expire [INB-09]", async () => {
      await write("first");
      expect(await bench().stores.upkeep.forgetExpiredReceipts()).toBe(0);
      await bench().under.passTime(TTL_MS);
      expect(await bench().stores.upkeep.forgetExpiredReceipts()).toBe(1);
      expect(await bench().stores.upkeep.forgetExpiredReceipts()).toBe(0);
    });

    it("ensurePartitions can be called repeatedly", async () => {
      await bench().stores.upkeep.ensurePartitions();
      await expect(bench().stores.upkeep.ensurePartitions()).resolves.toBeUndefined();
    });
  });
}
