// `npm run soak -- [PATH…] [--minutes N] [--failed] [--fresh]`; see "The soak" in tests/README.md.
await import("./steps/ready.mjs");
const { parseArgs } = await import("node:util");
const { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } = await import("node:fs");
const { planSoak } = await import("./queue/plan.mjs");
const { hasPassed, readResults, summarize } = await import("./queue/results.mjs");
const { runQueue } = await import("./queue/run-queue.mjs");

const { values, positionals: paths } = parseArgs({
  allowPositionals: true,
  options: { minutes: { type: "string" }, failed: { type: "boolean" }, fresh: { type: "boolean" } },
});
const minutes = Number(values.minutes ?? "Infinity");
if (!(minutes > 0)) throw new Error(`--minutes must be a positive number, not '${values.minutes}'`);
const isNamed = (file) => paths.length === 0 || paths.some((part) => file.includes(part));
const named = planSoak((_name, file) => isNamed(file));
if (named.length === 0) throw new Error(`no file of the soak matches: ${paths.join(", ")}`);

const SEED = ".reports/soak/seed";
mkdirSync(".reports/soak", { recursive: true });
if (values.fresh || !existsSync(SEED)) writeFileSync(SEED, String(Math.floor(Date.now() / 1000)));
const seed = process.env.SAGASCOPE_TEST_SEED || readFileSync(SEED, "utf8");
const journal = `.reports/soak/${seed}/results.jsonl`;
if (values.fresh) rmSync(journal, { force: true });
Object.assign(process.env, { SAGASCOPE_SOAK: "1", SAGASCOPE_TEST_SEED: seed });
console.log(`seed: SAGASCOPE_TEST_SEED=${seed}`);

const earlier = readResults(journal);
const hasEnded = (result) => result?.state === "ended";
const isDue = (last) => (values.failed ? hasEnded(last) && !hasPassed(last) : !hasEnded(last));
const jobs = planSoak((name, file) => isNamed(file) && isDue(earlier.find(name, file)));
await runQueue(jobs, journal, minutes);

const { find } = readResults(journal);
const results = named.flatMap(({ name, files }) => files.map((file) => find(name, file)));
const { text, isGood } = summarize(results.filter(hasEnded), Boolean(process.env.CI));
const left = results.filter((result) => !hasEnded(result)).length;
console.log(`${left} of ${results.length} files and slices remain; --fresh starts again\n${text}`);
process.exitCode = isGood ? 0 : 1;
