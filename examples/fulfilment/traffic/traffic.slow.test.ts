import { describe, expect, it } from "vitest";
import type { CloudEvent } from "./order-events.ts";
import type { PostOutcome } from "./post-events.ts";
import { createTraffic, type TrafficSetup } from "./traffic.ts";

const event = (id: string) => ({
  specversion: "1.0" as const,
  id,
  type: "shop.order.place",
  source: "/shop/till",
  subject: "order-40",
  correlationid: "c",
  data: {},
});

/** A traffic generator with scripted responses and a manual clock. */
function trafficWith(setup: Partial<TrafficSetup>, answers: PostOutcome[] = []) {
  let nowMs = 0;
  let number = 40;
  const posts: string[][] = [];
  const traffic = createTraffic({
    rate: 1,
    orders: Number.POSITIVE_INFINITY,
    concurrency: 4,
    nextNumber: () => number++,
    eventsOf: (order) => [{ afterMs: 0, event: event(`place-${order}`) }],
    post: async (events: readonly CloudEvent[]) => {
      posts.push(events.map(({ id }) => id));
      return answers.shift() ?? { outcome: "accepted" };
    },
    random: () => 1,
    nowMs: () => nowMs,
    onRefused: () => {},
    ...setup,
  });
  const tickAfter = async (ms: number) => {
    nowMs += ms;
    traffic.tick();
    await new Promise((settled) => setImmediate(settled));
  };
  return { traffic, posts, tickAfter };
}

describe("the traffic generator", () => {
  it("places orders 40 to 42 immediately, then continues at the configured rate", async () => {
    const { traffic, posts, tickAfter } = trafficWith({ rate: 1 });
    await tickAfter(0);
    expect(posts).toEqual([["place-40", "place-41", "place-42"]]);
    for (let second = 0; second < 10; second += 1) await tickAfter(1_000);
    expect(traffic.counts()).toMatchObject({ orders: 13, accepted: 13, inFlight: 0 });
    expect(posts[1]).toEqual(["place-43"]);
  });

  it("batches up to 100 events per request at high rates", async () => {
    const { posts, tickAfter } = trafficWith({ rate: 1_000 });
    await tickAfter(0);
    await tickAfter(250);
    expect(posts.map(({ length }) => length)).toEqual([3, 100, 100, 50]);
  });

  it("finishes once the endpoint has accepted the configured number of orders", async () => {
    const { traffic, tickAfter } = trafficWith({ orders: 5 });
    await tickAfter(0);
    expect(traffic.isDone()).toBe(false);
    await tickAfter(60_000);
    expect(traffic.isDone()).toBe(true);
    expect(traffic.counts().orders).toBe(5);
  });

  it("resends the same event with exponential backoff while the endpoint is unavailable", async () => {
    const down: PostOutcome = { outcome: "unavailable", retryAfterMs: undefined };
    const { traffic, posts, tickAfter } = trafficWith({ orders: 1 }, [down, down]);
    await tickAfter(0);
    await tickAfter(249);
    expect(posts.length).toBe(1);
    await tickAfter(1);
    expect(posts.length).toBe(2);
    await tickAfter(499);
    expect(posts.length).toBe(2);
    await tickAfter(1);
    expect(posts).toEqual([["place-40"], ["place-40"], ["place-40"]]);
    expect(traffic.counts()).toMatchObject({ accepted: 1, retried: 2 });
    expect(traffic.isDone()).toBe(true);
  });

  it("respects the endpoint's Retry-After", async () => {
    const busy: PostOutcome = { outcome: "unavailable", retryAfterMs: 7_000 };
    const { posts, tickAfter } = trafficWith({ orders: 1 }, [busy]);
    await tickAfter(0);
    await tickAfter(6_999);
    expect(posts.length).toBe(1);
    await tickAfter(1);
    expect(posts.length).toBe(2);
  });

  it("sends an order's second event only after the first is accepted and the second's delay has passed", async () => {
    const down: PostOutcome = { outcome: "unavailable", retryAfterMs: undefined };
    const eventsOf = () => [
      { afterMs: 0, event: event("place") },
      { afterMs: 1_000, event: event("cancel") },
    ];
    const { traffic, posts, tickAfter } = trafficWith({ orders: 1, eventsOf }, [down]);
    await tickAfter(0);
    await tickAfter(250);
    await tickAfter(999);
    expect(posts).toEqual([["place"], ["place"]]);
    await tickAfter(1);
    expect(posts[2]).toEqual(["cancel"]);
    expect(traffic.isDone()).toBe(true);
  });

  it("stops placing orders while 2,000 are waiting to be sent", async () => {
    const post = async (): Promise<PostOutcome> => ({ outcome: "unavailable", retryAfterMs: 1e9 });
    const { traffic, tickAfter } = trafficWith({ rate: 10_000, post });
    for (let second = 0; second < 5; second += 1) await tickAfter(1_000);
    expect(traffic.counts()).toMatchObject({ orders: 2_000, waiting: 2_000 });
  });

  it("drops rejected events and reports the reason", async () => {
    const reasons: string[] = [];
    const { traffic, tickAfter } = trafficWith(
      { orders: 1, onRefused: (status, reason) => reasons.push(`${status} ${reason}`) },
      [{ outcome: "refused", status: 401, reason: "no such token" }],
    );
    await tickAfter(0);
    expect(reasons).toEqual(["401 no such token"]);
    expect(traffic.counts()).toMatchObject({ refused: 1, waiting: 0 });
  });
});
