import { describe, expect, it } from "vitest";
import {
  feedProject,
  numbered,
  partitionOf,
  partsOf,
} from "../../../packages/core/src/testing/fixtures/stores/feed-contract-stores.ts";
import { makeMemoryFeedStores } from "../../../packages/core/src/testing/fixtures/stores/memory-feed-contract.ts";
import { feedStoresContract } from "../contracts/feed-stores.contract.ts";

describe("memoryFeedStores", () => {
  feedStoresContract({ makeStores: makeMemoryFeedStores });

  it("keeps no cursors or leases across a restart, so feeds deliver everything again [OBX-52] [LIM-16]", async () => {
    const run = async () => {
      const under = await makeMemoryFeedStores();
      await under.register(feedProject({ name: "all" }));
      await under.publish("events", numbered("a", 1));
      const { source, cursors, leases } = partsOf(under.storesOf("first"));
      await source.advance("events");
      const fence = await leases.acquire(partitionOf("all"), 30_000);
      const before = await cursors.read(partitionOf("all"), fence);
      await cursors.advance(partitionOf("all"), { position: 1n, fence });
      return { before, leads: fence !== undefined };
    };
    expect([await run(), await run()]).toEqual([
      { before: undefined, leads: true },
      { before: undefined, leads: true },
    ]);
  });
});
