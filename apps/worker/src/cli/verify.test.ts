import path from "node:path";
import { describe, expect, it, vi } from "vitest";
import { main } from "./main.ts";
import project from "./testing/unverified-project.ts";

const PROJECT = path.join(import.meta.dirname, "testing/unverified-project.ts");

/** Run `verify` with no database configured, because the command needs none. */
async function verify(...args: readonly string[]) {
  const stdout: string[] = [];
  const stderr: string[] = [];
  const code = await main({
    argv: ["verify", "--project", PROJECT, ...args],
    variables: {},
    cwd: import.meta.dirname,
    signal: new AbortController().signal,
    print: (line) => stdout.push(line),
    warn: (line) => stderr.push(line),
  });
  return { code, stdout: stdout.join("\n"), stderr: stderr.join("\n") };
}

describe("sagascope verify", () => {
  it("exits with 1 and prints the steps that lead to a failure, if no dead letter would report that failure", async () => {
    const { code, stdout, stderr } = await verify();

    expect(code).toBe(1);
    expect(stdout).toContain("[silent] 'charge' has no compensation");
    expect(stdout).toContain("[silent]: in production, no dead letter would report it");
    expect(stdout).toContain("raise the saga's 'version'");
    expect(stdout).toContain("3. 'ship' fails with a non-retryable error -> failed");
    expect(stderr).toContain("1 finding to fix or accept");
  });

  it("passes a machine whose possible failures all produce dead letters, unless --fail-on is dead-letter", async () => {
    const passed = await verify("careful", "--json");

    expect(passed.code).toBe(0);
    expect(JSON.parse(passed.stdout)).toMatchObject({
      project: project.name,
      passed: true,
      complete: true,
      machines: [
        {
          machine: "careful",
          findings: [
            { id: "effect_left:charge", severity: "dead_letter" },
            { id: "cannot_finish:charge", severity: "dead_letter" },
          ],
        },
      ],
    });
    expect((await verify("careful", "--fail-on", "dead-letter")).code).toBe(1);
  });

  it("prints two lines for a sound saga, and lists its dead letters only on request", async () => {
    expect((await verify("careful")).stdout.split("\n")).toEqual([
      expect.stringMatching(/^careful: complete search of \d+ states$/),
      "0 silent, 0 warnings, 2 ending in a dead letter (list with --all)",
    ]);
    for (const flag of ["--all", "--paths", "--fail-on=dead-letter"])
      expect((await verify("careful", flag)).stdout).toContain("(effect_left:charge)");
  });

  it("passes a finding that rests on an assumption, and ends with what it did not establish", async () => {
    const { code, stdout } = await verify("stopping");

    expect(code).toBe(0);
    expect(stdout).toMatch(/not established: that 'stopping' is free of cannot_finish:expired$/);
  });

  it("asks for a review of the failing findings of a machine that is not a saga, and still exits with 1", async () => {
    const { code, stdout } = await verify("--fail-on", "warning");

    expect(code).toBe(1);
    expect(stdout).toContain("[silent] 'charge' has no compensation");
    expect(stdout.match(/^review: '\w+' is not a saga/gm)).toEqual([
      "review: 'stopping' is not a saga",
    ]);
    expect((await verify("stopping")).stdout).not.toContain("review:");
  });

  it("prints the progress of a long search to stderr", async () => {
    let nowMs = 0;
    const now = vi.spyOn(performance, "now").mockImplementation(() => (nowMs += 1_000));

    const { stdout, stderr } = await verify("careful", "--json").finally(() => now.mockRestore());

    expect(stderr).toMatch(/^verifying 'careful': \d+ states after \d+ s$/m);
    expect(JSON.parse(stdout)).toMatchObject({ passed: true });
  });

  it("fails if the search hits its state limit, and with --allow-bounded passes but still reports the limit", async () => {
    const allowed = await verify("careful", "--states-max", "3", "--allow-bounded");

    expect([allowed.code, allowed.stdout]).toEqual([0, expect.stringContaining("BOUNDED")]);
    expect((await verify("careful", "--states-max", "3")).code).toBe(1);
  });

  it.each([
    [["carefull"], "its machines: 'careful', 'careless'"],
    [["--fail-on", "all"], "dead-letter"],
  ])("rejects the arguments %j with exit code 2", async (args, message) => {
    expect(await verify(...args)).toMatchObject({
      code: 2,
      stderr: expect.stringContaining(message),
    });
  });
});
