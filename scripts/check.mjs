// `npm run check`: runs all static checks, and prints one line per check.
//   npm run check -- lint types      only these
await import("./steps/ready.mjs");
const { runChecks } = await import("./steps/run-checks.mjs");
process.exit((await runChecks(process.argv.slice(2))) ? 0 : 1);
