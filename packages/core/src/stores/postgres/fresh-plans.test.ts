import type { PoolClient } from "pg";
import { describe, expect, it, vi } from "vitest";
import { keepPlansFresh, noteBusy } from "./fresh-plans.ts";

describe("a session's cached query plans", () => {
  it("are discarded once they are old and the session has been busy, and not before", async () => {
    const query = vi.fn();
    const client = { connection: {}, query } as unknown as PoolClient;
    const discardsAt = async (nowMs: number, busyMs: number): Promise<number> => {
      noteBusy(client, busyMs);
      await keepPlansFresh(client, nowMs);
      return query.mock.calls.length;
    };
    expect(await discardsAt(0, 0)).toBe(0);
    expect(await discardsAt(10_000, 199)).toBe(0);
    expect(await discardsAt(10_001, 1)).toBe(1);
    expect(await discardsAt(10_500, 400)).toBe(1);
    expect(await discardsAt(10_501, 0)).toBe(2);
    expect(await discardsAt(90_000, 10)).toBe(2);
  });
});
