import type { Pool } from "pg";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { notifierOf } from "./pool-notifier.ts";

const PAUSE_MS = 2;

/** A fake pool that records the payloads of each send. */
function listeningPool() {
  const sent: (readonly string[])[] = [];
  const pool = {
    query: async (_text: string, [, payloads]: readonly (readonly string[])[]) => {
      sent.push(payloads ?? []);
    },
  } as unknown as Pool;
  return { sent, pool };
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

describe("a pool's notifier", () => {
  it("is the same instance on every call", () => {
    const { pool } = listeningPool();
    expect(notifierOf(pool)).toBe(notifierOf(pool));
  });

  it("sends the first notification immediately, then batches and deduplicates those within the pause", async () => {
    const { sent, pool } = listeningPool();
    const { notify } = notifierOf(pool);
    notify("work", "a");
    await vi.advanceTimersByTimeAsync(0);
    for (const payload of ["b", "c", "b"]) notify("work", payload);
    expect(sent).toEqual([["a"]]);
    await vi.advanceTimersByTimeAsync(PAUSE_MS);
    expect(sent).toEqual([["a"], ["b", "c"]]);
  });

  it("pauses up to 8 ms under sustained load, and sends at once again after a gap", async () => {
    const { sent, pool } = listeningPool();
    const { notify } = notifierOf(pool);
    for (let ms = 0; ms < 22; ms += 1) {
      notify("work", String(ms));
      await vi.advanceTimersByTimeAsync(1);
    }
    expect(sent.map((payloads) => payloads.length)).toEqual([1, 1, 4, 8, 8]);
    await vi.advanceTimersByTimeAsync(8);
    notify("work", "after the gap");
    await vi.advanceTimersByTimeAsync(0);
    expect(sent.at(-1)).toEqual(["after the gap"]);
  });

  const commitOf = (ms: number) => () => new Promise((resolve) => setTimeout(resolve, ms));

  it("allows one notifying commit at a time, and the next only after nine times that commit's duration", async () => {
    const { ifQuiet } = notifierOf(listeningPool().pool);
    expect(ifQuiet(commitOf(10))).toBeDefined();
    expect(ifQuiet(commitOf(10))).toBeUndefined();
    await vi.advanceTimersByTimeAsync(99);
    expect(ifQuiet(commitOf(10))).toBeUndefined();
    await vi.advanceTimersByTimeAsync(1);
    expect(ifQuiet(commitOf(10))).toBeDefined();
  });

  it("allows a notifying commit after one has failed, but not while notifications are pending", async () => {
    const { ifQuiet, notify } = notifierOf(listeningPool().pool);
    await expect(ifQuiet(() => Promise.reject(new Error("refused")))).rejects.toThrow("refused");
    notify("work", "a");
    expect(ifQuiet(commitOf(1))).toBeUndefined();
    await vi.advanceTimersByTimeAsync(PAUSE_MS);
    expect(ifQuiet(commitOf(1))).toBeDefined();
  });
});
