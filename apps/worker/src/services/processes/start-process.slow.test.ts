import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import os from "node:os";
import path from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { findExitReasonLine, type RunningProcess, startProcess } from "./start-process.ts";

const IGNORES_SIGTERM =
  "process.on('SIGTERM', () => {}); setInterval(() => {}, 1e6); console.log('deaf')";

describe("findExitReasonLine", () => {
  it("returns the last line that mentions an error, or else the last line", () => {
    expect(findExitReasonLine("ready\nError: no build\n    at frame\n")).toBe("Error: no build");
    expect(findExitReasonLine("ready\n  bye  \n")).toBe("bye");
    expect(findExitReasonLine("")).toBe("");
  });
});

describe("startProcess", () => {
  let dir: string;
  beforeEach(async () => {
    dir = await mkdtemp(path.join(os.tmpdir(), "sagascope-process-"));
  });
  afterEach(() => rm(dir, { recursive: true }));

  const run = (script: string, stopMs?: number): RunningProcess =>
    startProcess({
      args: ["-e", script],
      cwd: dir,
      env: {},
      logFile: path.join(dir, "log"),
      ...(stopMs === undefined ? {} : { stopMs }),
    });

  it("reports a program's exit code with a line of its output", async () => {
    const program = run("console.log('one'); console.error('no such table'); process.exit(3)");

    expect(await program.ended).toBe("exit code 3: no such table");
  });

  it("stops a program and waits for it to exit, even if called twice", async () => {
    const program = run("setInterval(() => {}, 1e6)");
    await program.stop();
    await program.stop();

    expect(await program.ended).toBe("signal SIGTERM");
  });

  it("kills a program that ignores SIGTERM", async () => {
    const program = run(IGNORES_SIGTERM, 1);
    await expect.poll(() => readFile(path.join(dir, "log"), "utf8")).toBe("deaf\n");
    await program.stop();

    expect(await program.ended).toBe("signal SIGKILL: deaf");
  });

  it("runs a program's SIGTERM handler on Windows when the parent asks for it in an IPC message", async () => {
    const windows =
      "data:text/javascript,Object.defineProperty(process,'platform',{value:'win32'})";
    const script =
      "process.on('SIGTERM', () => process.exit(7)); setInterval(() => {}, 1e6); process.send('ready')";
    const program = startProcess({
      args: ["-e", script],
      cwd: dir,
      env: { NODE_OPTIONS: `--import=${windows}` },
      onMessage: async () => ({ raise: "SIGTERM" }),
    });

    expect(await program.ended).toBe("exit code 7");
  });

  it("lets a program fork its own child process, which runs to completion", async () => {
    const child = "if (process.argv[2]) setTimeout(() => process.exit(7), 50)";
    await writeFile(path.join(dir, "child.js"), child);
    const fork = `require("node:child_process").fork("./child.js", ["x"])`;
    const program = run(`${fork}.once("exit", (code) => process.exit(code))`);

    expect(await program.ended).toBe("exit code 7");
  });

  it("lets an idle program exit by itself", async () => {
    expect(await run("").ended).toBe("exit code 0");
  });

  it("reports a program that cannot be run instead of throwing", async () => {
    const program = startProcess({
      args: [],
      cwd: path.join(dir, "nowhere"),
      env: {},
      logFile: path.join(dir, "log"),
    });

    expect(await program.ended).toMatch(/ENOENT/);
    await program.stop();
  });
});
