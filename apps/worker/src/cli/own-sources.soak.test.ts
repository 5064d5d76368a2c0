import { execFile } from "node:child_process";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import path from "node:path";
import { promisify } from "node:util";
import { afterEach, beforeEach, expect, it } from "vitest";

const BIN = new URL("../../bin/", import.meta.url);
const SOURCES = new URL("../", import.meta.url);
const run = promisify(execFile);

let folder = "";
beforeEach(async () => {
  folder = await mkdtemp(path.join(import.meta.dirname, "../../own-sources-"));
});
afterEach(() => rm(folder, { recursive: true }));

/** Run a program in Node with our loaders, and parse its output as JSON. */
async function print(program: string): Promise<unknown> {
  const file = path.join(folder, "program.ts");
  await writeFile(file, program);
  const { stdout } = await run(process.execPath, [
    "--import",
    new URL("typescript.mjs", BIN).href,
    file,
  ]);
  return JSON.parse(stdout);
}

it("the TypeScript loader compiles Sagascope's own sources without the __name wrapper that tsx adds to functions", async () => {
  const output = await print(`
    import { createEngine } from "@sagascope/core";
    import { main } from ${JSON.stringify(new URL("cli/main.ts", SOURCES).href)};
    const own = (): string => { const named = () => 1; return String(named); };
    console.log(JSON.stringify({
      engine: /__name\\(/.test(String(createEngine)), main: /__name\\(/.test(String(main)), tsx: /__name\\(/.test(String(own)),
    }));`);
  expect(output).toEqual({ engine: false, main: false, tsx: true });
});

it("the TypeScript loader loads @sagascope/core only once for the CLI and the project, and keeps line numbers in stack traces", async () => {
  const output = await print(`
    import { parseChart } from "@sagascope/core/charts";
    const again = await import(${JSON.stringify(new URL("../../../packages/core/src/charts/index.ts", SOURCES).href)});
    let stack = "";
    try { parseChart(null as never); } catch (error) { stack = (error as Error).stack ?? ""; }
    console.log(JSON.stringify({ same: again.parseChart === parseChart, stack }));`);
  expect(output).toMatchObject({ same: true });
  const { stack } = output as { readonly stack: string };
  expect(stack).toMatch(/packages\/core\/src\/charts\/[\w-]+\.ts:\d+:\d+/);
});
