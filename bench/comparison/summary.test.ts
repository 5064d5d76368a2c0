import { describe, expect, it } from "vitest";
import { formatSummary } from "./format-summary.ts";
import type { Task } from "./measurement.ts";
import { summarize, type Trial } from "./summary.ts";

const DRAIN: Task = { figure: "drain", count: 1_000, atOnce: 50 };
const IDLE: Task = { figure: "idle", count: 3, atOnce: 50 };

function trial(contender: string, round: number, measured: object, task = DRAIN): Trial {
  const measurement = {
    count: task.count,
    seconds: 1,
    clientCpuSeconds: 0.5,
    timesMs: [],
    ...measured,
  };
  return {
    contender,
    isOurs: contender === "ours",
    task,
    round,
    loadBefore: 0,
    outcome: { kind: "measured", measurement },
  };
}

function failure(contender: string, round: number, problem: string): Trial {
  return { ...trial(contender, round, {}), outcome: { kind: "failed", problem } };
}

describe("summarize", () => {
  it("reports the median, minimum and maximum across repeated benchmark rounds", () => {
    const trials = [1, 4, 2].map((seconds, index) => trial("ours", index + 1, { seconds }));
    const [ours] = summarize(DRAIN, trials).contenders;
    expect(ours?.readings.perSecond).toEqual({ median: 500, min: 250, max: 1_000 });
    expect(ours?.readings.cpuHereUs?.median).toBe(500);
  });

  it("computes Sagascope's throughput ratio to the fastest competitor, separately for each round", () => {
    const trials = [
      trial("ours", 1, { seconds: 1 }),
      trial("slow", 1, { seconds: 4 }),
      trial("fast", 1, { seconds: 2 }),
      trial("ours", 2, { seconds: 2 }),
      trial("slow", 2, { seconds: 8 }),
      trial("fast", 2, { seconds: 8 }),
    ];
    const { ratios } = summarize(DRAIN, trials);
    expect(ratios).toEqual([
      { reading: "perSecond", peer: "fast", spread: { median: 3, min: 2, max: 4 } },
    ]);
  });

  it("compares with a competitor's better rate in each round, if it ran two counts", () => {
    const trials = [
      trial("ours", 1, {}),
      trial("peer", 1, { seconds: 4 }),
      trial("peer", 1, { count: 100, seconds: 0.2, storedBytes: 200_000 }),
      trial("ours", 2, {}),
      trial("peer", 2, { seconds: 4, storedBytes: 3_000_000 }),
      trial("peer", 2, { count: 100, seconds: 0.8 }),
    ];
    const { contenders, ratios } = summarize(DRAIN, trials);
    expect(ratios[0]?.spread).toEqual({ median: 3, min: 2, max: 4 });
    expect(contenders[1]?.readings).toMatchObject({
      perSecond: { min: 250, max: 500 },
      storedKb: { min: 2, max: 3 },
    });
  });

  it("computes Sagascope's latency ratio to the competitor with the lowest latency", () => {
    const trials = [
      trial("ours", 1, { timesMs: [1, 2, 3] }, IDLE),
      trial("quick", 1, { timesMs: [2, 4, 6] }, IDLE),
      trial("slow", 1, { timesMs: [20, 40, 60] }, IDLE),
    ];
    const [p50] = summarize(IDLE, trials).ratios;
    expect(p50).toMatchObject({ reading: "p50Ms", peer: "quick", spread: { median: 0.5 } });
  });

  it("leaves a competitor out of the ratio if it does not store completed work durably", () => {
    const trials = [
      trial("ours", 1, {}),
      trial("forgetful", 1, { seconds: 0.1, notDurable: "it writes nothing" }),
      trial("peer", 1, { seconds: 2 }),
    ];
    expect(summarize(DRAIN, trials).ratios.map(({ peer }) => peer)).toEqual(["peer"]);
  });

  it("excludes a failed benchmark round from the results, and reports its error", () => {
    const trials = [
      trial("ours", 1, {}),
      trial("peer", 1, { seconds: 2 }),
      trial("ours", 2, {}),
      failure("peer", 2, "connection refused"),
    ];
    const { contenders, ratios } = summarize(DRAIN, trials);
    expect(contenders[1]).toMatchObject({ problems: ["connection refused"] });
    expect(contenders[1]?.readings.perSecond).toEqual({ median: 500, min: 500, max: 500 });
    expect(ratios[0]?.spread).toEqual({ median: 2, min: 2, max: 2 });
  });

  it("returns no ratio if no competitor ran the benchmark", () => {
    expect(summarize(DRAIN, [trial("ours", 1, {})]).ratios).toEqual([]);
  });

  it("has no server CPU reading if it could not be measured", () => {
    const [ours] = summarize(DRAIN, [trial("ours", 1, {})]).contenders;
    expect(ours?.readings.cpuServerUs).toBeUndefined();
  });
});

describe("formatSummary", () => {
  it("prints the results table, the ratio to the best competitor, and then notes on excluded or failed competitors", () => {
    const trials = [
      trial("ours", 1, { serverCpuSeconds: 0.25 }),
      trial("peer", 1, { seconds: 2 }),
      trial("forgetful", 1, { notDurable: "it writes nothing" }),
      failure("broken", 1, "no such host"),
    ];
    expect(formatSummary(summarize(DRAIN, trials)).split("\n")).toEqual([
      "drain: 1,000 pending messages, each handled by a no-op and durably completed",
      "                    per second             client CPU, µs each  server CPU, µs each",
      "ours                1,000 (1,000 – 1,000)  500                  250",
      "peer                500 (500 – 500)        500                  –",
      "forgetful           1,000 (1,000 – 1,000)  500                  –",
      "broken              –                      –                    –",
      "ratio to best peer  2.00 (2.00 – 2.00)",
      "best peer           peer",
      "  forgetful is not compared: not durable, it writes nothing",
      "  broken failed: no such host",
    ]);
  });
});
