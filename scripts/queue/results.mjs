import { appendFileSync, existsSync, mkdirSync, readFileSync } from "node:fs";
import path from "node:path";

/**
 * A line of a results file, which is written when a test file is queued, when it starts and when it ends.
 * `name` is its job's, and `tree` identifies the code that ran.
 * @typedef {{ name: string, file: string, tree?: string, state: "queued" | "started" | "ended",
 *   passed: number, failed: string[], skipped: string[], ms: number }} Result
 */

export const JOURNAL = ".reports/results.jsonl";

/** @type {(journal: string, result: Partial<Result>) => void} */
export function record(journal, result) {
  mkdirSync(path.dirname(journal), { recursive: true });
  const line = JSON.stringify({ passed: 0, failed: [], skipped: [], ms: 0, ...result });
  appendFileSync(journal, `${line}\n`);
}

/** @type {(journal: string) => { all: Result[], find: (name: string, file: string) => Result | undefined }} */
export function readResults(journal) {
  const lines = existsSync(journal) ? readFileSync(journal, "utf8").split("\n").slice(0, -1) : [];
  const parsed = lines.map((line) => JSON.parse(line));
  const latest = new Map(parsed.map((result) => [`${result.name} ${result.file}`, result]));
  return { all: [...latest.values()], find: (name, file) => latest.get(`${name} ${file}`) };
}

/** @type {(result: Result | undefined) => boolean} */
export const hasPassed = (result) =>
  result?.state === "ended" && result.failed.length + result.skipped.length === 0;

/**
 * Each problem on one line, and then the totals. A file that has not ended counts as one failure.
 * @type {(results: Result[], noSkips: boolean) => { text: string, isGood: boolean }}
 */
export function summarize(results, noSkips) {
  const list = (word) =>
    results.flatMap(({ [word]: all, file, name }) =>
      all.map((why) => `${word}: ${file} (${name}): ${why}`),
    );
  const [failures, skips] = [list("failed"), list("skipped")];
  for (const { state, file, name } of results)
    if (state !== "ended") failures.push(`failed: ${file} (${name}): ${state}, but not finished`);
  const passed = results.reduce((sum, each) => sum + each.passed, 0);
  const failed = failures.length + (noSkips ? skips.length : 0);
  const skipped = noSkips || skips.length === 0 ? "" : `, ${skips.length} skipped`;
  const totals = `${passed} passed, ${failed} failed${skipped}`;
  return { text: [...skips, ...failures, totals].join("\n"), isGood: failed === 0 };
}
