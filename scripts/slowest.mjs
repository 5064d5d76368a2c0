// `npm run slowest`: prints the 20 slowest test files, as they last ran.
import { JOURNAL, readResults } from "./queue/results.mjs";

const slowest = readResults(JOURNAL).all.sort((a, b) => b.ms - a.ms);
if (slowest.length === 0) console.log("no results in .reports: run the tests first");
for (const { ms, file, name } of slowest.slice(0, 20))
  console.log(`${(ms / 1000).toFixed(1).padStart(7)} s  ${file} (${name})`);
