import { describe, expect, it } from "vitest";
import { createIngestRateReservation } from "./rate-reservation.ts";

/** A fake of the database's shared counter for one window. */
function sharedCount(max: number) {
  let used = 0;
  let asked = 0;
  return {
    asked: () => asked,
    fetch: async (_key: string, count: number) => {
      asked += 1;
      const granted = Math.min(count, max - used);
      used += granted;
      return { granted, leftMs: 60_000 };
    },
  };
}

describe("createIngestRateReservation", () => {
  it("queries the shared rate-limit counter once per batch of permits, not once per request", async () => {
    const count = sharedCount(100);
    const reservation = createIngestRateReservation(count.fetch, 10, () => 0);
    for (let each = 0; each < 10; each += 1)
      expect(await reservation.take("k")).toEqual({ refusedMs: 0 });
    expect(count.asked()).toBe(1);
  });

  it("keeps two processes within their shared limit", async () => {
    const count = sharedCount(25);
    const reservations = [0, 1].map(() => createIngestRateReservation(count.fetch, 10, () => 0));
    const takes = await Promise.all(
      Array.from({ length: 100 }, (_each, at) =>
        (reservations[at % 2] as (typeof reservations)[0]).take("k"),
      ),
    );
    expect(takes.filter(({ refusedMs }) => refusedMs === 0)).toHaveLength(25);
  });

  it("refuses requests without querying the shared counter once the limit is reached, until the window ends", async () => {
    let now = 0;
    const count = sharedCount(1);
    const reservation = createIngestRateReservation(count.fetch, 10, () => now);
    await reservation.take("k");
    expect(await reservation.take("k")).toEqual({ refusedMs: 60_000 });
    now = 20_000;
    expect(await reservation.take("k")).toEqual({ refusedMs: 40_000 });
    expect(count.asked()).toBe(2);
    now = 60_001;
    await reservation.take("k");
    expect(count.asked()).toBe(3);
  });

  it("does not carry unused permits into the next window", async () => {
    let now = 0;
    const count = sharedCount(5);
    const reservation = createIngestRateReservation(count.fetch, 5, () => now);
    await reservation.take("k");
    now = 60_001;
    expect((await reservation.take("k")).refusedMs).toBeGreaterThan(0);
  });

  it("counts each key separately", async () => {
    const reservation = createIngestRateReservation(
      async () => ({ granted: 1, leftMs: 1_000 }),
      1,
      () => 0,
    );
    expect(await reservation.take("a")).toEqual({ refusedMs: 0 });
    expect(await reservation.take("b")).toEqual({ refusedMs: 0 });
  });
});
