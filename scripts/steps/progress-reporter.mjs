import { appendFileSync } from "node:fs";
import path from "node:path";
import { ROOT } from "./paths.mjs";

/** @typedef {{ location: { file: string } }} BrowserTest A Playwright test case. */

/**
 * A reporter for both Vitest and Playwright, which write their JSON reports only at the end. It appends the lines
 * `planned FILE`, `started FILE` and `ended FILE` to the file in SAGASCOPE_TEST_PROGRESS, so that `.ci/run` can name the
 * unfinished files of a stage that it had to stop.
 */
export default class ProgressReporter {
  /** @type {Set<BrowserTest>} */
  #unfinished = new Set();

  /** @param {readonly import("vitest/node").TestSpecification[]} specifications */
  onTestRunStart(specifications) {
    for (const { moduleId } of specifications) record("planned", moduleId);
  }

  /** @param {import("vitest/node").TestModule} module - about to be imported, which can hang too */
  onTestModuleQueued({ moduleId }) {
    record("started", moduleId);
  }

  /** @param {import("vitest/node").TestModule} module */
  onTestModuleEnd({ moduleId }) {
    record("ended", moduleId);
  }

  /** @param {{ allTests(): BrowserTest[] }} suite */
  onBegin(_config, suite) {
    this.#unfinished = new Set(suite.allTests());
    for (const file of new Set(suite.allTests().map(fileOf))) record("planned", file);
  }

  /** @param {BrowserTest} test */
  onTestBegin(test) {
    record("started", fileOf(test));
  }

  /** @param {BrowserTest} test */
  onTestEnd(test) {
    this.#unfinished.delete(test);
    if (![...this.#unfinished].map(fileOf).includes(fileOf(test))) record("ended", fileOf(test));
  }
}

/** @param {BrowserTest} test */
const fileOf = (test) => test.location.file;

/**
 * @param {"planned" | "started" | "ended"} event
 * @param {string} file
 */
function record(event, file) {
  appendFileSync(process.env.SAGASCOPE_TEST_PROGRESS, `${event} ${path.relative(ROOT, file)}\n`);
}
