import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import type { Actor } from "../access/actor.ts";
import { actorAs } from "../trpc/testing/caller-as.ts";
import { whileEntitled } from "./while-entitled.ts";

const EVERY_MS = 100;
const ADA: Actor = { ...actorAs("viewer"), sessionId: "s-1" };

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Open a stream for the test user `ADA`. `later` supplies the actor for each recheck. */
function stream(later: () => Promise<Actor | undefined>, request = new AbortController()) {
  const findActor = vi.fn(later);
  const { signal, end } = whileEntitled({ actor: ADA, findActor }, request.signal, EVERY_MS);
  return { signal, end, findActor, request };
}

describe("whileEntitled, which rechecks a user's access during a live stream,", () => {
  it.each<[string, Actor | undefined]>([
    ["the session has ended", undefined],
    ["the user has changed", { ...ADA, id: "user-bo" }],
    ["the session has changed", { ...ADA, sessionId: "s-2" }],
    ["the role has changed", { ...ADA, role: "responder" }],
    ["the role lost a permission", { ...ADA, permissions: [] }],
    ["the role is now limited to some machines", { ...ADA, machines: ["order"] }],
    ["a second factor must be set up", { ...ADA, mustEnrol: true }],
  ])("aborts the stream once %s", async (_what, actor) => {
    const { signal } = stream(async () => actor);
    await vi.advanceTimersByTimeAsync(EVERY_MS - 1);
    expect(signal.aborted).toBe(false);
    await vi.advanceTimersByTimeAsync(1);
    expect(signal.aborted).toBe(true);
  });

  it("keeps the stream open while the user's rights are unchanged, even if the user is renamed", async () => {
    const { signal } = stream(async () => ({ ...ADA, name: "Ada Lovelace" }));
    await vi.advanceTimersByTimeAsync(EVERY_MS * 10);
    expect(signal.aborted).toBe(false);
  });

  it("keeps the stream open while looking up the user fails, and retries the lookup", async () => {
    let isAway = true;
    const { signal } = stream(async () => {
      if (isAway) throw new Error("away");
      return undefined;
    });
    await vi.advanceTimersByTimeAsync(EVERY_MS * 3);
    expect(signal.aborted).toBe(false);
    isAway = false;
    await vi.advanceTimersByTimeAsync(EVERY_MS);
    expect(signal.aborted).toBe(true);
  });

  it("checks all streams at the same instants, regardless of when they were opened", async () => {
    const askedAt: number[] = [];
    const ask = async () => {
      askedAt.push(performance.now());
      return ADA;
    };
    for (let opened = 0; opened < 5; opened += 1) {
      stream(ask);
      await vi.advanceTimersByTimeAsync(EVERY_MS / 5 - 3);
    }
    await vi.advanceTimersByTimeAsync(EVERY_MS * 2);
    expect(askedAt.length).toBeGreaterThanOrEqual(10);
    expect(new Set(askedAt).size).toBe(2);
  });

  it("runs one check at a time, and none after end()", async () => {
    const { end, findActor } = stream(() => new Promise(() => undefined));
    await vi.advanceTimersByTimeAsync(EVERY_MS * 5);
    expect(findActor).toHaveBeenCalledTimes(1);
    end();
    expect(vi.getTimerCount()).toBe(0);
  });

  it("aborts the stream when the HTTP request is aborted", () => {
    const { signal, request } = stream(async () => ADA);
    request.abort();
    expect(signal.aborted).toBe(true);
  });
});
