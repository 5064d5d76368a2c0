// `npm test`: runs unit, component, integration and browser tests. Writes a JSON report per suite and tier to
// .reports/, and prints the totals on the last line.
//   npm test                     the quick tier: a sample of each kind of test; see scripts/vitest/test-tier.ts
//   npm test -- int              any of: unit, int, e2e, sql or rabbitmq (the int tests that depend on that server's version)
//   npm test -- versions         the few files of sql and rabbitmq that CI repeats on the other server versions
//   npm test -- clients          the adapters' tests with the newest version of each client
//   … --tier slow                another tier: slow or soak; `npm run test:full` runs all three
//   … --soak                     every sweep and random test at full size, with a fresh seed: `npm run test:soak`
//   … --part worker              a part of the soak, with a fresh seed; see scripts/steps/soak-parts.mjs
//   … --tenth 3                  a tenth of the soak tier, as in CI; see scripts/steps/soak-tenths.mjs
//   … --no-skips                 count a skipped test as a failure; the default when CI is set
const { requireNode } = await import("./steps/node-version.mjs");
requireNode(process.versions.node);
const { ensureInstalled } = await import("./steps/install.mjs");
const { ensurePrismaClient } = await import("./steps/prisma-client.mjs");
const { parseArgs } = await import("node:util");

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    tier: { type: "string", multiple: true, default: ["quick"] },
    soak: { type: "boolean" },
    part: { type: "string" },
    tenth: { type: "string" },
    "no-skips": { type: "boolean", default: Boolean(process.env.CI) },
  },
});
const { getPart } = await import("./steps/soak-parts.mjs");
const { getTenth } = await import("./steps/soak-tenths.mjs");
const part = values.part === undefined ? undefined : { name: values.part, ...getPart(values.part) };
const group =
  values.tenth === undefined ? part : { name: "tenth", ...getTenth(Number(values.tenth)) };
if (values.soak || part?.files) process.env.SAGASCOPE_SOAK = "1";
if (values.soak || part) {
  process.env.SAGASCOPE_TEST_SEED ||= String(Date.now());
  console.log(`seed: SAGASCOPE_TEST_SEED=${process.env.SAGASCOPE_TEST_SEED}`);
  Object.assign(process.env, part?.env(Number(process.env.SAGASCOPE_TEST_SEED)));
}
await ensureInstalled();
ensurePrismaClient();

const { runSuites } = await import("./steps/run-suites.mjs");
const totals = await runSuites(part?.suite ? [part.suite] : positionals, {
  tiers: values.tier,
  group,
  noSkips: values["no-skips"],
});
if (!group && values.tier.join() === "quick" && !positionals.includes("versions"))
  console.log(
    "not run: the slow tier, with most tests on PostgreSQL, brokers and the browser, and all on Kafka (npm run test:full)",
  );
const skipped = totals.skipped > 0 ? `, ${totals.skipped} skipped` : "";
console.log(`${totals.passed} passed, ${totals.failed} failed${skipped}`);
process.exit(totals.failed === 0 ? 0 : 1);
