import { describe, expect, it, onTestFinished, vi } from "vitest";
import { withCommitRetries } from "./commit-retries.ts";

/** The times at which commits are sent, if one is due every 20 ms for three seconds and none is retried. */
async function timesOfCommits(codeAt: (ms: number) => number | undefined) {
  const now = vi.spyOn(performance, "now");
  onTestFinished(() => now.mockRestore());
  const times: number[] = [];
  const commit = withCommitRetries({
    async commit() {
      times.push(performance.now());
      const code = codeAt(performance.now());
      if (code !== undefined) throw Object.assign(new Error("refused"), { code });
    },
    isAssigned: () => true,
    isLeaving: () => false,
    timeoutMs: -1,
    handoverMs: -1,
  });
  for (let ms = 0; ms < 3_000; ms += 20) {
    now.mockReturnValue(ms);
    await commit(new Map([[0, ms]])).catch(() => undefined);
  }
  return times;
}

describe("Kafka commits", () => {
  it.each([
    ["an unknown member", 25],
    ["a stale member epoch", 113],
  ])("leave ever more time for a heartbeat after %s", async (_, code) => {
    expect(await timesOfCommits(() => code)).toEqual([0, 20, 60, 140, 300, 620, 1_260, 2_540]);
  });

  it("start their backoff again after a success", async () => {
    const times = await timesOfCommits((ms) => (ms === 2_540 ? undefined : 25));
    expect(times.filter((ms) => ms > 2_540)).toEqual([2_560, 2_580, 2_620, 2_700, 2_860]);
  });

  it("do not back off while other members rebalance", async () => {
    expect(await timesOfCommits(() => 27)).toHaveLength(150);
  });
});
