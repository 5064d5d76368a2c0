import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { fromRoot } from "../steps/paths.mjs";
import { runQuietly } from "../steps/run-node.mjs";
import { readResults } from "./results.mjs";

/** Run a real runner on these files, and return the recorded results by file name. */
async function report(args, files) {
  const folder = mkdtempSync(path.join(os.tmpdir(), "sagascope-reporter-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  symlinkSync(fromRoot("node_modules"), path.join(folder, "node_modules"), "junction");
  for (const [name, text] of Object.entries(files))
    writeFileSync(path.join(folder, `${name}.test.mjs`), text);
  const journal = path.join(folder, "results.jsonl");
  await runQuietly(
    process.execPath,
    [...args(folder), `--reporter=${fromRoot("scripts/queue/reporter.mjs")}`],
    {
      SAGASCOPE_TEST_JOB: JSON.stringify({ journal, name: "job" }),
    },
  );
  return Object.fromEntries(
    readResults(journal).all.map((each) => [path.basename(each.file, ".test.mjs"), each]),
  );
}

it("records Vitest's passed, failed and skipped tests, and errors outside a test", async () => {
  const args = (folder) => [
    "node_modules/vitest/vitest.mjs",
    "run",
    `--root=${folder}`,
    "--globals",
    "--no-cache",
    "-t=chosen",
  ];
  const results = await report(args, {
    mixed: `it("chosen 1", () => {}); it("chosen 2", () => { throw new Error("wrong"); }); it.skip("chosen 3"); it("other", () => {});`,
    broken: `throw new Error("cannot load");`,
    hook: `describe("group", () => { it("chosen", () => {}); afterAll(() => { throw new Error("in a hook"); }); });`,
    unhandled: `it("chosen", () => { Promise.reject(new Error("lost")); return new Promise(setImmediate); });`,
  });
  expect(results).toMatchObject({
    mixed: { state: "ended", passed: 1, failed: ["chosen 2: wrong"], skipped: ["chosen 3"] },
    broken: { failed: ["outside a test: cannot load"] },
    hook: { failed: ["outside a test: in a hook"] },
    unhandled: { passed: 1, failed: ["unhandled: lost"] },
  });
});

it("records Playwright's nested tests, with the state of a failed test's page", async () => {
  const args = (folder) => [
    "node_modules/@playwright/test/cli.js",
    "test",
    `--config=${folder}`,
    `--output=${folder}/out`,
  ];
  const { mixed } = await report(args, {
    mixed: `import { test } from "@playwright/test";
      test("good", () => {});
      test.describe.serial("group", () => {
        test("bad", () => {
          test.info().annotations.push({ type: "page", description: "at /x" }, { type: "note", description: "no" });
          throw new Error("wrong");
        });
        test("after", () => {});
      });`,
  });
  expect(mixed).toMatchObject({
    state: "ended",
    passed: 1,
    failed: ["bad: Error: wrong: at /x"],
    skipped: ["after"],
  });
});
