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
  it("is shared by all callers that use the same pool", () => {
    const { pool } = listeningPool();
    expect(notifierOf(pool)).toBe(notifierOf(pool));
  });

  it("sends the first notification immediately, then batches and deduplicates those that follow within 2 ms", async () => {
    const { sent, pool } = listeningPool();
    const { notify } = notifierOf(pool);
    notify("work", "a");
    await vi.advanceTimersByTimeAsync(0);
    for (const payload of ["b", "c", "b"]) notify("work", payload);
    expect(sent).toEqual([["a"]]);
    await vi.advanceTimersByTimeAsync(PAUSE_MS);
    expect(sent).toEqual([["a"], ["b", "c"]]);
  });

  it("lengthens its batching interval up to 8 ms under sustained load, and sends immediately again after an idle gap", async () => {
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

  it("lets one commit at a time include a NOTIFY, and then waits nine times that commit's duration before allowing another", async () => {
    const { ifQuiet } = notifierOf(listeningPool().pool);
    expect(ifQuiet(commitOf(10))).toBeDefined();
    expect(ifQuiet(commitOf(10))).toBeUndefined();
    await vi.advanceTimersByTimeAsync(99);
    expect(ifQuiet(commitOf(10))).toBeUndefined();
    await vi.advanceTimersByTimeAsync(1);
    expect(ifQuiet(commitOf(10))).toBeDefined();
  });

  it("lets a commit include a NOTIFY after the previous one failed, but not while batched notifications are pending", async () => {
    const { ifQuiet, notify } = notifierOf(listeningPool().pool);
    await expect(ifQuiet(() => Promise.reject(new Error("refused")))).rejects.toThrow("refused");
    notify("work", "a");
    expect(ifQuiet(commitOf(1))).toBeUndefined();
    await vi.advanceTimersByTimeAsync(PAUSE_MS);
    expect(ifQuiet(commitOf(1))).toBeDefined();
  });
});
