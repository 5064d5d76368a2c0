import { describe, expect, it } from "vitest";
import { UnknownFeedError } from "../../../packages/core/src/feeds/errors.ts";
import {
  type FeedContractOptions,
  feedBench,
  feedProject,
  partitionOf,
  partsOf,
} from "../../../packages/core/src/testing/fixtures/stores/feed-contract-stores.ts";

const LEASE_MS = 30_000;

/** The guarantees of every `FeedLeaseStore`. */
export function feedLeasesContract(options: FeedContractOptions): void {
  describe("a feed partition's lease", () => {
    const bench = feedBench(options);
    const all = partitionOf("all");
    const acquire = (workerId: string, partition = all) =>
      partsOf(bench().under.storesOf(workerId)).leases.acquire(partition, LEASE_MS);

    it("goes to exactly one of many concurrent workers", async () => {
      const names = Array.from({ length: 12 }, (_name, index) => `w-${index}`);
      const fences = await Promise.all(names.map((name) => acquire(name)));
      expect(fences.filter((fence) => fence !== undefined)).toHaveLength(1);
    });

    it("does not affect other feeds on the same topic [LEA-14]", async () => {
      await bench().under.register(feedProject({ name: "all" }, { name: "other" }));
      expect(await acquire("first")).toBeDefined();
      expect(await acquire("second")).toBeUndefined();
      expect(await acquire("second", partitionOf("other"))).toBeDefined();
    });

    it("does not affect other partitions of the same feed", async () => {
      await bench().under.register(feedProject({ name: "all", partitions: 2 }));
      const two = (partition: number) => partitionOf("all", { partition, partitions: 2 });
      expect(await acquire("first", two(0))).toBeDefined();
      expect(await acquire("second", two(1))).toBeDefined();
    });

    it("expires unless renewed, and passes to another worker with a new token [LEA-18]", async () => {
      const { under, leases } = bench();
      const first = await acquire("first");
      await under.passTime(LEASE_MS - 1_000);
      expect(await acquire("second")).toBeUndefined();
      await under.passTime(1_001);
      const second = await acquire("second");

      expect(second).toBeDefined();
      expect(second?.token).not.toBe(first?.token);
      expect(first && (await leases.renew(all, first, LEASE_MS))).toBe(false);
    });

    it("stays with its holder while renewed, and can be renewed after expiry if no other worker took it", async () => {
      const { under, leases } = bench();
      const fence = await acquire("first");
      await under.passTime(LEASE_MS - 1_000);
      expect(fence && (await leases.renew(all, fence, LEASE_MS))).toBe(true);
      await under.passTime(LEASE_MS - 1_000);
      expect(await acquire("second")).toBeUndefined();
      await under.passTime(LEASE_MS);
      expect(fence && (await leases.renew(all, fence, LEASE_MS))).toBe(true);
      expect(await acquire("second")).toBeUndefined();
    });

    it("is available immediately after a release, and a repeated release does not affect the new leader [LEA-18]", async () => {
      const { leases } = bench();
      const first = await acquire("first");
      if (first === undefined) throw new Error("the lease was refused although it had no holder");
      await leases.release(all, first);
      const second = await acquire("second");
      await leases.release(all, first);

      expect(second).toBeDefined();
      expect(await acquire("third")).toBeUndefined();
      expect(await leases.renew(all, first, LEASE_MS)).toBe(false);
    });

    it("tells the next leader, in suspectTries, that the previous leader crashed and how many attempts were made since", async () => {
      const { under, leases, cursors } = bench();
      const lapse = () => under.passTime(LEASE_MS + 1);
      const first = await acquire("first");
      expect(first?.suspectTries).toBeUndefined();
      if (first !== undefined) await leases.release(all, first);
      const second = await acquire("second");
      expect(second?.suspectTries).toBeUndefined(); // released cleanly
      await lapse();
      const third = await acquire("third");
      expect(third?.suspectTries).toBe(0);
      if (third === undefined || second === undefined)
        throw new Error("no worker acquired the lease");
      const attempt = { after: 0n, tries: 1 };
      expect(await cursors.noteTry(all, { ...attempt, fence: second })).toBe("fenced");
      expect(await cursors.noteTry(all, { ...attempt, fence: third })).toBe("noted");
      await lapse();
      const fourth = await acquire("fourth");
      expect(fourth?.suspectTries).toBe(1);
      await cursors.advance(all, { position: 1n, fence: fourth });
      await lapse();
      const fifth = await acquire("fifth");
      expect(fifth?.suspectTries).toBe(0); // the count restarts at the new position
      if (fifth !== undefined) await leases.release(all, fifth);
      expect((await acquire("sixth"))?.suspectTries).toBe(0); // 0, not undefined: the next event is still a suspected poison message
    });

    it("resets suspectTries (the crash count) when the leader survives to record a delivery failure", async () => {
      const { under, cursors } = bench();
      await acquire("first");
      await under.passTime(LEASE_MS + 1);
      const fence = await acquire("second");
      if (fence === undefined) throw new Error("no worker acquired the lease");
      await cursors.noteTry(all, { after: 0n, tries: 1, fence });
      const error = { name: "Error", message: "no", at: "2026-01-01T00:00:00Z", attempt: 1 };
      await cursors.noteFailure(all, { after: 0n, error, counts: true, fence });
      await under.passTime(LEASE_MS + 1);
      expect((await acquire("third"))?.suspectTries).toBe(0);
    });

    it("resets suspectTries when a former leader survived its attempt at the same position", async () => {
      const { under, cursors } = bench();
      const fence = await acquire("first");
      if (fence === undefined) throw new Error("no worker acquired the lease");
      await cursors.noteTry(all, { after: 0n, tries: 2, fence });
      for (const [after, tries] of [
        [7n, 2],
        [0n, 0],
      ] as const) {
        await cursors.clearTries(all, after);
        await under.passTime(LEASE_MS + 1);
        expect((await acquire("second"))?.suspectTries).toBe(tries);
      }
    });

    it("is denied to a worker configured with a different partition count, and cannot be requested for an unknown feed", async () => {
      expect(await acquire("old", partitionOf("all", { partitions: 2 }))).toBeUndefined();
      await expect(acquire("first", partitionOf("nobody"))).rejects.toThrow(UnknownFeedError);
    });

    it("is limited per worker to a fair share: the partition count divided by the live workers, rounded up [LIM-18]", async () => {
      const { under, leases } = bench();
      await under.register(feedProject({ name: "all", partitions: 5 }));
      expect(await leases.fairShare("all")).toBe(5);
      await under.join("first");
      await under.join("second");
      expect(await leases.fairShare("all")).toBe(3);
    });
  });
}
