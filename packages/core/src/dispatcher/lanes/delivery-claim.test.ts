import { describe, expect, it } from "vitest";
import { createDeliveryClaim } from "./delivery-claim.ts";

/** A store whose writes finish only when the test ends them. */
function slowStore() {
  const writes: { ids: readonly string[]; alone: boolean; end: () => void }[] = [];
  return {
    writes,
    holdDeliveries: (ids: readonly string[], alone: boolean) =>
      new Promise<void>((resolve) => writes.push({ ids, alone, end: resolve })),
  };
}

const soon = () => new Promise((resolve) => setImmediate(resolve));

describe("the record of which deliveries a worker is handling (its claim)", () => {
  it("is saved by one write at a time, and each write lists all deliveries in progress", async () => {
    const store = slowStore();
    const claim = createDeliveryClaim(store);
    const first = claim.begin(["1"]);
    await soon();
    const second = claim.begin(["2"]);
    const third = claim.begin(["3"]);
    await soon();
    expect(store.writes.map(({ ids }) => ids)).toEqual([["1"]]);

    store.writes[0]?.end();
    await first;
    await soon();
    expect(store.writes.map(({ ids }) => ids)).toEqual([["1"], ["1", "2", "3"]]);
    store.writes[1]?.end();
    await Promise.all([second, third]);
  });

  it("omits deliveries that have finished", async () => {
    const store = slowStore();
    const claim = createDeliveryClaim(store);
    void claim.begin(["1"]);
    await soon();
    store.writes[0]?.end();
    claim.end(["1"]);
    void claim.begin(["2"]);
    await soon();
    expect(store.writes.map(({ ids }) => ids)).toEqual([["1"], ["2"]]);
  });

  it("is written even if the previous write failed", async () => {
    const written: (readonly string[])[] = [];
    let isUp = false;
    const claim = createDeliveryClaim({
      holdDeliveries: async (ids) => {
        if (!isUp) throw new Error("down");
        written.push(ids);
      },
    });
    await expect(claim.begin(["1"])).rejects.toThrow("down");
    isUp = true;
    await claim.begin(["2"]);
    expect(written).toEqual([["1", "2"]]);
  });

  it("is not saved again if the query that read the deliveries already claimed them", async () => {
    const store = slowStore();
    const claim = createDeliveryClaim(store);
    const read = claim.beginRead();
    read.wrote(["1", "2"]);
    await claim.begin(["1", "2"]);
    expect(read.alsoIds).toEqual([]);
    expect(store.writes).toEqual([]);

    const next = claim.beginRead();
    expect(next.alsoIds).toEqual(["1", "2"]);
  });

  it("is saved again if a concurrent write may have overwritten the claim made by the read query", async () => {
    const store = slowStore();
    const claim = createDeliveryClaim(store);
    const read = claim.beginRead();
    void claim.begin(["1"]);
    await soon();
    store.writes[0]?.end();
    await soon();
    read.wrote(["2"]);
    void claim.begin(["2"]);
    await soon();
    expect(store.writes.map(({ ids }) => ids)).toEqual([["1"], ["1", "2"]]);
  });

  it("contains only the suspected poison message while that message is handled in isolation", async () => {
    const log: string[] = [];
    const claim = createDeliveryClaim({
      holdDeliveries: async (ids, alone) => void log.push(`${alone ? "alone" : "claim"} [${ids}]`),
    });
    await claim.alone("7", async () => void log.push("handled"));
    expect(log).toEqual(["alone [7]", "handled", "claim []"]);
  });
});
