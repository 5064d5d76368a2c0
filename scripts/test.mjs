// `npm test`: runs unit, component, integration and browser tests. Writes a JSON report per suite and tier to
// .reports/, and prints the totals on the last line.
//   npm test                     the quick tier: a sample of each kind of test; see scripts/vitest/test-tier.ts
//   npm test -- int              any of: unit, int, e2e, sql or rabbitmq (the int tests that depend on that server's version)
//   npm test -- versions         the few files of sql and rabbitmq that CI repeats on the other server versions
//   npm test -- clients          the adapters' tests with the newest version of each client; part of the soak
//   … --tier slow                the other files; `npm run test:full` runs both tiers
//   … --soak                     every sweep and random test at full size, with a fresh seed: `npm run test:soak`
//   … --suffix pg15              add a suffix to the report names: int-quick-pg15.json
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
    suffix: { type: "string" },
    "no-skips": { type: "boolean", default: Boolean(process.env.CI) },
  },
});
if (values.soak) {
  process.env.SAGASCOPE_SOAK = "1";
  process.env.SAGASCOPE_TEST_SEED ||= String(Date.now());
  console.log(`seed: SAGASCOPE_TEST_SEED=${process.env.SAGASCOPE_TEST_SEED}`);
}
await ensureInstalled();
ensurePrismaClient();

const { runSuites } = await import("./steps/run-suites.mjs");
const totals = await runSuites(positionals, {
  tiers: values.tier,
  suffix: values.suffix ? `-${values.suffix}` : "",
  noSkips: values["no-skips"],
});
if (!values.tier.includes("slow") && !positionals.includes("versions"))
  console.log(
    "not run: the slow tier, with most tests on PostgreSQL, brokers and the browser, and all on Kafka (npm run test:full)",
  );
const skipped = totals.skipped > 0 ? `, ${totals.skipped} skipped` : "";
console.log(`${totals.passed} passed, ${totals.failed} failed${skipped}`);
process.exit(totals.failed === 0 ? 0 : 1);
