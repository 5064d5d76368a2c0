import type { Pool } from "pg";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { notifierOf } from "./pool-notifier.ts";

const PAUSE_MS = 2;

/** A pool that writes down the payloads of each sending. */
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

describe("the notifier of a pool", () => {
  it("is one, however often it is asked for", () => {
    const { pool } = listeningPool();
    expect(notifierOf(pool)).toBe(notifierOf(pool));
  });

  it("sends the first at once, and what comes within the pause together, each different thing once", async () => {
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

  it("lets one commit at a time notify by itself, and rests nine times as long as that took", async () => {
    const { ifQuiet } = notifierOf(listeningPool().pool);
    expect(ifQuiet(commitOf(10))).toBeDefined();
    expect(ifQuiet(commitOf(10))).toBeUndefined();
    await vi.advanceTimersByTimeAsync(99);
    expect(ifQuiet(commitOf(10))).toBeUndefined();
    await vi.advanceTimersByTimeAsync(1);
    expect(ifQuiet(commitOf(10))).toBeDefined();
  });

  it("is quiet again after a commit that failed, and not while it has something to say", async () => {
    const { ifQuiet, notify } = notifierOf(listeningPool().pool);
    await expect(ifQuiet(() => Promise.reject(new Error("refused")))).rejects.toThrow("refused");
    notify("work", "a");
    expect(ifQuiet(commitOf(1))).toBeUndefined();
    await vi.advanceTimersByTimeAsync(PAUSE_MS);
    expect(ifQuiet(commitOf(1))).toBeDefined();
  });
});
