import path from "node:path";
import { ROOT } from "./paths.mjs";

const FILES_MAX = 20;

/**
 * A table of the slowest test files, slowest first. A file's time is that of its tests, without its imports.
 *
 * @param {Record<string, object>} reports - JSON reports of Vitest or Playwright, by name
 * @returns {string[]} its lines
 */
export function listSlowestFiles(reports) {
  return Object.entries(reports)
    .flatMap(([name, report]) => timeFiles(report).map((timed) => ({ ...timed, name })))
    .sort((a, b) => b.ms - a.ms)
    .slice(0, FILES_MAX)
    .map(({ ms, file, name }) => `${(ms / 1000).toFixed(1).padStart(7)} s  ${file} (${name})`);
}

/** @returns {{ file: string, ms: number }[]} */
function timeFiles({ testResults = [], suites = [] }) {
  return [
    ...testResults.map(({ name, startTime, endTime }) => ({
      file: path.relative(ROOT, name),
      ms: endTime - startTime,
    })),
    ...suites.map((suite) => ({ file: `e2e/specs/${suite.file}`, ms: timeSuite(suite) })),
  ];
}

/** @returns {number} the milliseconds of a Playwright suite and the suites in it */
function timeSuite({ specs = [], suites = [] }) {
  const results = specs.flatMap(({ tests }) => tests).flatMap((test) => test.results);
  const times = [...results.map(({ duration }) => duration), ...suites.map(timeSuite)];
  return times.reduce((sum, ms) => sum + ms, 0);
}
