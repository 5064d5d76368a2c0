import path from "node:path";
import { toOneLine } from "../steps/one-line.mjs";
import { readResults, record } from "./results.mjs";

const { journal, ...job } = JSON.parse(process.env.SAGASCOPE_TEST_JOB);

/** @type {(file: string) => string} */
const relative = (file) => path.relative(".", file).replaceAll("\\", "/");
/** @type {(file: string, result: object) => void} */
const note = (file, result) => record(journal, { ...job, ...result, file: relative(file) });

/** @type {(file: string, ms: number, tests: { title: string, state: string, errors?: { message: string }[] }[]) => void} */
function end(file, ms, tests) {
  const explain = ({ title, errors }) =>
    [title, ...(errors ?? []).map(({ message }) => toOneLine(message))].join(": ");
  const passed = tests.filter(({ state }) => state === "passed").length;
  const skipped = tests.filter(({ state }) => state === "skipped").map(({ title }) => title);
  const failed = tests.filter(({ state }) => !["passed", "skipped"].includes(state)).map(explain);
  note(file, { state: "ended", ms, passed, skipped, failed });
}

/** A reporter for Vitest and Playwright. It records each file as it ends, so that a stopped run can continue. */
export default class Reporter {
  /** @param {import("vitest/node").TestModule} module */
  onTestModuleQueued({ moduleId }) {
    note(moduleId, { state: "started" });
  }

  /** @param {import("vitest/node").TestModule} module */
  onTestModuleEnd(module) {
    // Vitest reports the tests that this pattern leaves out as skipped.
    const pattern = module.project.globalConfig.testNamePattern ?? /^/;
    const tests = [...module.children.allTests()]
      .filter(({ fullName }) => pattern.test(fullName))
      .map((test) => ({ title: test.fullName, ...test.result() }));
    const errors = [module, ...module.children.allSuites()].flatMap((suite) => suite.errors());
    if (errors.length > 0) tests.push({ title: "outside a test", state: "failed", errors });
    const { duration, collectDuration } = module.diagnostic();
    end(module.moduleId, duration + collectDuration, tests);
  }

  /** @param {{ message: string, VITEST_TEST_PATH?: string }[]} errors */
  onTestRunEnd(_modules, errors) {
    for (const { message, VITEST_TEST_PATH: file = "" } of errors) {
      const result = readResults(journal).find(job.name, relative(file));
      result?.failed.push(`unhandled: ${toOneLine(message)}`);
      if (result) note(file, result);
    }
  }

  /** @param {{ parent: object }} test - a test case of Playwright */
  onTestEnd(test) {
    let suite = test.parent;
    while (suite.type !== "file") suite = suite.parent;
    const all = suite.allTests();
    const isCut = all.some(
      ({ results }) => (results[0]?.status ?? "interrupted") === "interrupted",
    );
    if (isCut) return note(suite.location.file, { state: "started" });
    const tests = all.map(({ title, results: [result], annotations }) => {
      const pages = annotations.filter(({ type }) => type === "page");
      const shown = pages.map(({ description }) => ({ message: description }));
      return { title, state: result.status, errors: [...result.errors, ...shown] };
    });
    const ms = all.reduce((sum, { results }) => sum + results[0].duration, 0);
    end(suite.location.file, ms, tests);
  }
}
