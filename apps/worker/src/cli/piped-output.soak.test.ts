import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { text } from "node:stream/consumers";
import { afterAll, expect, it } from "vitest";
import { BUNDLED_CLI } from "./testing/bundled-programs.ts";
import { runHere } from "./testing/run-here.ts";

const dir = mkdtempSync(path.join(os.tmpdir(), "sagascope-pipe-"));
const chart = path.join(dir, "chart.json");
const on = Object.fromEntries(Array.from({ length: 600 }, (_event, n) => [`EVENT_${n}`, "idle"]));
writeFileSync(chart, JSON.stringify({ id: "wide", initial: "idle", states: { idle: { on } } }));
afterAll(() => rmSync(dir, { recursive: true }));

const start = () => spawn(process.execPath, [BUNDLED_CLI, "asyncapi", chart], { cwd: dir });

it("the CLI writes all of its output even if it exceeds the pipe's buffer", async () => {
  const { stdout: expected } = await runHere({}, ["asyncapi", chart], dir);
  expect(expected.length).toBeGreaterThan(500_000);
  const child = start();
  const [stdout, [code]] = await Promise.all([text(child.stdout), once(child, "close")]);
  expect({ code, length: stdout.length }).toEqual({ code: 0, length: expected.length + 1 });
});

it("the CLI exits silently when the reader closes the pipe", async () => {
  const child = start();
  child.stdout.once("data", () => child.stdout.destroy());
  const [stderr, [code]] = await Promise.all([text(child.stderr), once(child, "close")]);
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
});
