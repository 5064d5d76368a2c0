import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { parseChart } from "@sagascope/core";
import { structureHashOf } from "@sagascope/core/internal";
import { describe, expect, it, onTestFinished } from "vitest";
import { main } from "./main.ts";

const SAMPLES = path.join(import.meta.dirname, "testing/charts");

/** Run `chart check` with no database configured, because the command needs none. */
async function check(...args: readonly string[]) {
  const stdout: string[] = [];
  const stderr: string[] = [];
  const code = await main({
    argv: ["chart", "check", ...args],
    variables: {},
    cwd: SAMPLES,
    signal: new AbortController().signal,
    print: (line) => stdout.push(line),
    warn: (line) => stderr.push(line),
  });
  return { code, stdout: stdout.join("\n"), stderr };
}

describe("sagascope chart check", () => {
  it("reads a chart in XState v4 syntax", async () => {
    const { code, stdout, stderr } = await check("heater-v4.json", "--json");

    expect([code, stderr]).toEqual([0, []]);
    expect(JSON.parse(stdout)).toEqual({
      id: "heater",
      version: "0.0.0",
      states: [
        ...["idle", "igniting", "burning", "burning.low", "burning.high", "burning.cooled"],
        ...["burning.last", "locked"],
      ],
      hash: expect.stringMatching(/^sha256:/),
    });
  });

  it("gives v4 syntax the same hash as the equivalent v5 syntax", async () => {
    const { stdout } = await check("heater-v4.json", "--json");
    const old = JSON.parse(readFileSync(path.join(SAMPLES, "heater-v4.json"), "utf8"));
    const { burning, idle, igniting, locked } = old.states;
    const { last: _last, ...regions } = burning.states;
    const newer = {
      id: "heater",
      initial: "idle",
      context: old.context,
      states: {
        idle: {
          ...idle,
          on: {
            MEASURED: [
              { guard: "isCold", target: "igniting", actions: ["remember"] },
              { guard: "isWarm", actions: ["remember"] },
            ],
          },
        },
        igniting: {
          invoke: {
            id: "ignite",
            src: "igniteBurner",
            onDone: "burning",
            onError: igniting.on["error.platform.ignite"],
          },
          after: {
            8000: { target: "idle", actions: "countFailure" },
            gasTimeout: { guard: "hasFailedOften", target: "locked" },
          },
        },
        burning: {
          initial: "low",
          onDone: "idle",
          on: { STOP: { target: ".cooled", reenter: true } },
          states: {
            ...regions,
            low: { on: { MEASURED: { target: "high", guard: "isCold" } } },
            high: {
              always: { target: "low", guard: "isWarm" },
              on: { MEASURED: { actions: ["remember"] } },
            },
            last: { type: "history" },
          },
        },
        locked,
      },
    };

    expect(JSON.parse(stdout).hash).toBe(structureHashOf(parseChart(newer)));
  });

  it("reports the path of every problem", async () => {
    const { code, stdout, stderr } = await check("heater-broken.json");

    expect([code, stdout]).toEqual([1, ""]);
    const places = stderr.slice(0, -1).map((line) => line.split(": ")[0]);
    expect(places).toEqual([
      "states.idle.on.MEASURED[0].cond",
      'states.idle.on["done.invoke.ignite"]',
      "states.idle.after[0]",
      "states.igniting.invoke[0].service",
      "states.igniting.invoke[0].src",
      'states.igniting.on["error.platform.ignite"][0].action',
      'states.igniting.on["error.platform.ignite"]',
      "states.burning.type",
      "initial",
    ]);
    expect(stderr.at(-1)).toMatch(/^sagascope: heater-broken\.json: chart 'heater' is invalid: /);
  });

  it("gives the line of every problem, or of the object that lacks a key", async () => {
    const { stderr } = await check("heater-broken.json");
    const lines = stderr.slice(0, -1).map((line) => Number(/\(line (\d+)\)$/.exec(line)?.[1]));
    expect(lines).toEqual([7, 8, 10, 13, 13, 14, 14, 16, 3]);
  });

  it.each([
    ['{\n  "id": "a",\n  "tags": ["x",]\n}', "line 3, column 16"],
    ['{\r\n  "id": "a"\r\n  "initial": "b"\r\n}', "line 3, column 3"],
    ['{\n  "id": "a",\n', "line 3, column 1"],
    ['{ "id": "a" }\n}', "line 2, column 1"],
    ["{\n  id: 'a'\n}", "line 2, column 3"],
  ])("gives the place of the syntax error in %j", async (text, place) => {
    const folder = mkdtempSync(path.join(tmpdir(), "sagascope-chart-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const file = path.join(folder, "chart.json");
    writeFileSync(file, text);
    const { code, stderr } = await check(file);
    expect([code, stderr]).toEqual([
      1,
      [`sagascope: ${file}: is not JSON: syntax error at ${place}`],
    ]);
  });
});
