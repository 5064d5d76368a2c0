// `npm run audit`: reports high and critical vulnerabilities in the installed packages, except those justified in
// audit-exceptions.json:
//   [{"url": "https://github.com/advisories/…", "why": "…", "until": "2027-01-31"}]
//
// Exits with 0 if there are none, 1 if there are any, and 3 if the registry did not respond, which leaves the result
// unknown.

import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { npmCommand } from "./steps/install.mjs";
import { judgeAudit } from "./steps/judge-audit.mjs";
import { fromRoot } from "./steps/paths.mjs";

const UNANSWERED = 3;

const { stdout } = spawnSync(
  ...npmCommand(["audit", "--json"], {
    cwd: fromRoot("."),
    encoding: "utf8",
    maxBuffer: 64 * 1_048_576, // a truncated report would be mistaken for no response
  }),
);
const exceptions = JSON.parse(readFileSync(fromRoot("scripts/audit-exceptions.json"), "utf8"));
const verdict = judgeAudit(parse(stdout), exceptions, new Date().toISOString().slice(0, 10));

if (verdict.kind === "unanswered") {
  console.error("audit    the registry did not answer: no audit result");
  process.exit(UNANSWERED);
}
for (const { url } of verdict.stale) console.log(`an unused exception: ${url}`);
for (const { package: name, severity, title, url } of verdict.unargued) {
  console.log(`${severity}: ${name}: ${title} ${url}`);
}
console.log(
  `audit    ${verdict.unargued.length} without an exception, ${verdict.serious.length} of high severity or above`,
);
process.exit(verdict.unargued.length === 0 ? 0 : 1);

function parse(text) {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
