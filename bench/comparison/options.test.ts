import { describe, expect, it } from "vitest";
import { parseOptions, requireKnown } from "./options.ts";

describe("parseOptions", () => {
  it("defaults to running every benchmark for four rounds", () => {
    const { rounds, tasks, only, what } = parseOptions([]);
    expect({ rounds, only, what }).toEqual({ rounds: 4, only: [], what: "peers" });
    expect(tasks.map(({ figure, count }) => `${figure} ${count}`)).toEqual([
      "drain 20000",
      "idle 200",
      "workflows 2000",
      "alone 40",
      "transitions 20000",
    ]);
  });

  it("creates one benchmark task for each count in a comma-separated --messages list", () => {
    const { tasks } = parseOptions(["--figures", "drain", "--messages", "20000,100000"]);
    expect(tasks.map(({ count }) => count)).toEqual([20_000, 100_000]);
  });

  it("lets a shape in --sagas have its own concurrency", () => {
    const { tasks } = parseOptions(["--figures", "workflows", "--sagas", "3x0:9,12x300:700@500"]);
    expect(tasks.map(({ count, atOnce }) => `${count}@${atOnce}`)).toEqual(["9@50", "700@500"]);
  });

  it("lets a shape in --sagas have a short count", () => {
    const { tasks } = parseOptions(["--figures", "workflows", "--sagas", "3x0:90/9@5,3x0:9"]);
    expect(tasks).toMatchObject([
      { count: 90, shortCount: 9, atOnce: 5 },
      { count: 9, shortCount: undefined, atOnce: 50 },
    ]);
  });

  it("lets a shape in --sagas read its results", () => {
    const { tasks } = parseOptions(["--figures", "workflows", "--sagas", "3x900r:9,3x900:9"]);
    expect(tasks.map(({ shape }) => shape)).toEqual([
      { steps: 3, resultBytes: 900, isRead: true },
      { steps: 3, resultBytes: 900 },
    ]);
  });

  it("rejects an unknown benchmark name in --figures", () => {
    expect(() => parseOptions(["--figures", "drain,speed"])).toThrow("got 'speed'");
  });

  it.each(["0", "1.5", "many"])("rejects %s as the value of --rounds", (count) => {
    expect(() => parseOptions(["--rounds", count])).toThrow(
      `--rounds must be an integer of at least 1, got '${count}'`,
    );
  });

  it("rejects an unknown option", () => {
    expect(() => parseOptions(["--speed", "9"])).toThrow("--speed");
  });
});

it("requireKnown rejects an --only prefix that matches no contender, and lists the contenders", () => {
  const names = ["sagascope 0.1.0", "pg-boss 12"];
  expect(() => requireKnown(["saga", "pg-boss"], names)).not.toThrow();
  expect(() => requireKnown(["saga", "pgboss"], names)).toThrow(
    "--only 'pgboss' matches no contender; use sagascope 0.1.0, pg-boss 12",
  );
});
