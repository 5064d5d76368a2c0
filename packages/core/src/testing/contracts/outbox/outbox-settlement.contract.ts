import { describe, expect, it } from "vitest";
import type { GivenUp } from "../../../outbox/outbox-storage.ts";
import {
  claimOf,
  LEASE_MS,
  type OutboxContractOptions,
  outboxBench,
  textsOf,
} from "../../fixtures/outbox/outbox-contract-bench.ts";

/** The ways to settle a claim, each of which requires its token. */
export function outboxSettlementContract(options: OutboxContractOptions): void {
  describe("settling claimed outbox messages", () => {
    const bench = outboxBench(options);
    const claimOne = async (text = "x") => {
      const { first, addTexts } = bench();
      const [id] = await addTexts([text]);
      const [row] = await first.claim(claimOf("a"));
      if (id === undefined || row === undefined) throw new Error("nothing claimed");
      return { id, row };
    };
    const letterOf = (receipt: GivenUp["receipt"]): GivenUp => ({
      receipt,
      reason: "max_attempts",
      error: "gave up",
      counts: true,
      isResolved: false,
    });

    it("returns 0 for an empty list [OBX-22]", async () => {
      const { first } = bench();
      const nothing = [
        ...[first.complete([]), first.handBack([], 1), first.retry([]), first.deadLetter([])],
      ];
      expect(await Promise.all(nothing)).toEqual([0, 0, 0, 0]);
      expect(await first.renew([], 1)).toEqual([]);
    });

    it("complete() prevents redelivery, and a second call has no effect [OBX-22] [RLY-01]", async () => {
      const { first, passTime, look } = bench();
      const { id, row } = await claimOne();
      expect(await first.complete([row])).toBe(1);
      expect(await first.complete([row])).toBe(0);
      await passTime(2 * LEASE_MS);
      expect(await first.claim(claimOf("a"))).toEqual([]);
      expect((await look(id))?.state ?? "delivered").toBe("delivered");
    });

    it("handBack() makes the message due again after the delay, without counting an attempt or delivery [ORD-07]", async () => {
      const { first, passTime } = bench();
      const { row } = await claimOne();
      expect(await first.handBack([row], 0)).toBe(1);
      const [again] = await first.claim(claimOf("a"));
      expect(again).toMatchObject({ deliveries: 1, attempts: 0 });
      if (again === undefined) throw new Error("nothing claimed");
      await first.handBack([again], 7_000);
      expect(await first.claim(claimOf("a"))).toEqual([]);
      await passTime(7_000);
      expect(await first.claim(claimOf("a"))).toMatchObject([{ deliveries: 1, attempts: 0 }]);
    });

    it("retry() counts an attempt, keeps the error, and reports how long the message has been failing [LEA-11] [RTY-10]", async () => {
      const { first, passTime, look } = bench();
      const { id, row } = await claimOne();
      const failure = { delayMs: 4_000, error: "RangeError: first", counts: true };
      expect(await first.retry([{ ...failure, receipt: row }])).toBe(1);
      expect(await look(id)).toMatchObject({
        state: "pending",
        attempts: 1,
        deliveries: 1,
        lastError: "RangeError: first",
      });
      expect(await first.claim(claimOf("a"))).toEqual([]);
      await passTime(4_000);
      const [again] = await first.claim(claimOf("a"));
      expect(again).toMatchObject({ attempts: 1, deliveries: 2 });
      expect(again?.failingForMs).toBeGreaterThanOrEqual(4_000);
      expect(again?.failingForMs).toBeLessThan(4_000 + LEASE_MS);
    });

    it("retry() after an outage counts neither an attempt nor a delivery", async () => {
      const { first } = bench();
      const { row } = await claimOne();
      await first.retry([{ receipt: row, delayMs: 0, error: "down", counts: false }]);
      expect(await first.claim(claimOf("a"))).toMatchObject([{ attempts: 0, deliveries: 1 }]);
    });

    it("deadLetter() removes the message and stores a dead letter with its error [RTY-12]", async () => {
      const { first, passTime, look } = bench();
      const { id, row } = await claimOne();
      expect(await first.deadLetter([letterOf(row)])).toBe(1);
      await passTime(2 * LEASE_MS);
      expect(await first.claim(claimOf("a"))).toEqual([]);
      expect(await look(id)).toMatchObject({ state: "dead", attempts: 1, lastError: "gave up" });
    });

    it("has no effect once another consumer has claimed the message [LEA-04] [LEA-08] [LEA-12]", async () => {
      const { first, second, passTime, look } = bench();
      const { id, row } = await claimOne();
      await passTime(LEASE_MS);
      const [stolen] = await second.claim(claimOf("b"));
      const failure = { receipt: row, delayMs: 0, error: "late", counts: true };

      expect(await first.complete([row])).toBe(0);
      expect(await first.handBack([row], 0)).toBe(0);
      expect(await first.retry([failure])).toBe(0);
      expect(await first.deadLetter([letterOf(row)])).toBe(0);
      expect(await first.renew([row], LEASE_MS)).toEqual([]);
      expect(await look(id)).toMatchObject({ state: "pending", attempts: 0, deliveries: 2 });
      expect(stolen && (await second.complete([stolen]))).toBe(1);
    });

    it("has no effect with the token of an earlier claim by the same owner [LEA-03] [LEA-08]", async () => {
      const { first, passTime } = bench();
      const { row: early } = await claimOne();
      await passTime(LEASE_MS);
      const [late] = await first.claim(claimOf("a"));
      expect(await first.complete([early])).toBe(0);
      expect(late && (await first.complete([late]))).toBe(1);
    });

    it("affects only the messages in a batch that the consumer still holds", async () => {
      const { first, second, addTexts, passTime } = bench();
      await addTexts(["x", "y", "z"]);
      const rows = await first.claim(claimOf("a"));
      await passTime(LEASE_MS);
      await second.claim(claimOf("b", { limit: 1 }));
      expect(await first.complete(rows)).toBe(2);
    });

    it("succeeds after the lease expired, unless another consumer has claimed the message", async () => {
      const { first, passTime } = bench();
      const { row } = await claimOne();
      await passTime(2 * LEASE_MS);
      expect(await first.complete([row])).toBe(1);
    });

    it("can be postponed by renewing the lease, and renew() returns the messages that are still held", async () => {
      const { first, second, addTexts, passTime } = bench();
      await addTexts(["x", "y"]);
      const rows = await first.claim(claimOf("a"));
      await passTime(LEASE_MS - 1_000);
      const [x, y] = rows;
      if (x === undefined || y === undefined) throw new Error("nothing claimed");
      expect(await first.renew([x], LEASE_MS)).toMatchObject([{ id: x.id }]);
      await passTime(2_000);
      expect(textsOf(await second.claim(claimOf("b")))).toEqual(["y"]);
      expect((await first.renew(rows, LEASE_MS)).map(({ id }) => id)).toEqual([x.id]);
    });
  });
}
