// `npm run slowest [REPORT.json…]`: prints the 20 slowest test files of these reports, or of all reports in .reports/.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { fromRoot } from "./steps/paths.mjs";
import { listSlowestFiles } from "./steps/slowest-files.mjs";

const FOLDER = fromRoot(".reports");
const given = process.argv.slice(2);
const stored = (existsSync(FOLDER) ? readdirSync(FOLDER) : [])
  .filter((name) => name.endsWith(".json"))
  .map((name) => path.join(FOLDER, name));
const reports = (given.length > 0 ? given : stored).map((file) => [
  path.basename(file, ".json"),
  JSON.parse(readFileSync(file, "utf8")),
]);
if (reports.length === 0) console.log("no reports in .reports/: run the tests first");
else console.log(["slowest files:", ...listSlowestFiles(Object.fromEntries(reports))].join("\n"));
