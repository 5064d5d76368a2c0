// `npm test -- [SUITE…] [--tier TIER]… [--failed] [--changed COMMIT] [--no-skips]`; see tests/README.md.
await import("./steps/ready.mjs");
const { parseArgs } = await import("node:util");
const { existsSync, readdirSync, rmSync } = await import("node:fs");
const { listAffected, listChanged } = await import("./queue/changes.mjs");
const { planTests } = await import("./queue/plan.mjs");
const { hasPassed, JOURNAL, readResults, summarize } = await import("./queue/results.mjs");
const { runQueue } = await import("./queue/run-queue.mjs");

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    tier: { type: "string", multiple: true, default: ["quick"] },
    failed: { type: "boolean" },
    changed: { type: "string" },
    "no-skips": { type: "boolean", default: Boolean(process.env.CI) },
  },
});
const suites = positionals.length > 0 ? [...new Set(positionals)] : ["e2e", "unit", "int"];
const earlier = readResults(JOURNAL);
const affected = values.changed ? await listAffected(listChanged(values.changed)) : [];
const isWhole = !values.failed && !values.changed;
const isWanted = (name, file) =>
  isWhole || affected.includes(file) || (values.failed && !hasPassed(earlier.find(name, file)));
const jobs = planTests(suites, values.tier, isWanted);
for (const old of isWhole && existsSync(".reports") ? readdirSync(".reports") : [])
  if (suites.some((suite) => old.startsWith(suite))) rmSync(`.reports/${old}`, { recursive: true });
await runQueue(jobs, JOURNAL);

const { find } = readResults(JOURNAL);
const results = jobs.flatMap(({ name, files }) => files.map((file) => find(name, file)));
const { text, isGood } = summarize(results, values["no-skips"]);
if (values.tier.join() === "quick")
  console.log("not run: most tests on PostgreSQL, brokers and the browser (npm run test:full)");
console.log(text);
process.exitCode = isGood ? 0 : 1;
