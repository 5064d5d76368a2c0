import { mkdtempSync, rmSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { beforeEach, expect, it, vi } from "vitest";
import { hashTree } from "./changes.mjs";
import { hasPassed, readResults, record, summarize } from "./results.mjs";
import { runQueue } from "./run-queue.mjs";

let journal;
beforeEach(() => {
  const folder = mkdtempSync(path.join(os.tmpdir(), "sagascope-queue-"));
  journal = path.join(folder, "results.jsonl");
  vi.spyOn(console, "log")
    .mockImplementation(() => {})
    .mockClear();
  return () => rmSync(folder, { recursive: true });
});

const job = (suite, file) => ({ name: suite, suite, files: [file] });
const totals = (noSkips) => summarize(readResults(journal).all, noSkips).text.split("\n").at(-1);
const ending =
  (result, code = 0) =>
  async ({ files: [file] }, _report, { SAGASCOPE_TEST_JOB }) => {
    record(journal, { ...JSON.parse(SAGASCOPE_TEST_JOB), file, state: "ended", ...result });
    return { code };
  };

it("runs two jobs at a time, but never two in a browser", async () => {
  const [running, seen] = [new Set(), []];
  const jobs = [job("e2e", "a"), job("e2e", "b"), job("int", "c"), job("int", "d")];
  await runQueue(jobs, journal, Infinity, async ({ files: [file] }) => {
    seen.push([...running.add(file)].join(""));
    await new Promise(setImmediate);
    running.delete(file);
    return { code: 0 };
  });
  expect(seen).toEqual(["a", "ac", "cb", "bd"]);
});

it("starts no job after its time, and trusts no earlier pass of a file that it did not reach", async () => {
  await runQueue([job("unit", "a")], journal, Infinity, ending({ passed: 2 }));
  expect(totals()).toBe("2 passed, 0 failed");
  await runQueue([job("unit", "a")], journal, 0, ending({ passed: 2 }));
  expect(totals()).toBe("0 passed, 1 failed");
  expect(hasPassed(readResults(journal).find("unit", "a"))).toBe(false);
});

it("fails a job whose runner fails although its tests have passed", async () => {
  await runQueue([job("unit", "a")], journal, Infinity, ending({ passed: 2 }, 1));
  expect(summarize(readResults(journal).all, false).isGood).toBe(false);
});

it("counts a skipped job as a failure only where skips are not allowed", async () => {
  await runQueue([job("e2e", "a")], journal, Infinity, async () => ({ skipped: "no browser" }));
  expect([totals(false), totals(true)]).toEqual([
    "0 passed, 0 failed, 1 skipped",
    "0 passed, 1 failed",
  ]);
});

it("names a file as flaky if git shows that it has failed on the same code", async () => {
  await runQueue([job("unit", "a")], journal, Infinity, ending({ failed: ["why"] }, 1));
  await runQueue(
    [job("unit", "b")],
    journal,
    Infinity,
    ending({ failed: ["why"], tree: "older" }, 1),
  );
  await runQueue([job("unit", "a"), job("unit", "b")], journal, Infinity, ending({ passed: 1 }));
  expect(console.log.mock.calls.flat().filter((line) => line.startsWith("flaky"))).toEqual(
    hashTree() ? ["flaky: a passed, but failed on the same code: why"] : [],
  );
});
