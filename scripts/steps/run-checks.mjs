import { toOneLine } from "./one-line.mjs";
import { fromRoot } from "./paths.mjs";
import { runQuietly } from "./run-node.mjs";

const bin = (name) => fromRoot("node_modules", name);
/** TypeScript 7 checks five times as fast as 6. The scripts that use the compiler's JavaScript API still need 6. */
const TSC = [bin("typescript-7/bin/tsc"), "--noEmit", "--incremental", "--tsBuildInfoFile"];
const CRUISE = [
  bin("dependency-cruiser/bin/dependency-cruise.mjs"),
  "--output-type",
  "err",
  "--config",
];
const CACHE = fromRoot("node_modules/.cache");

/** Each check: Node programs with their arguments, which must all succeed. */
const CHECKS = {
  lint: () => [[bin("@biomejs/biome/bin/biome"), "check", "--error-on-warnings"]],
  types: () => [
    [...TSC, `${CACHE}/root.tsbuildinfo`, "-p", "tsconfig.json"],
    ...nextTypes(),
    [...TSC, `${CACHE}/web.tsbuildinfo`, "-p", "apps/web/tsconfig.json"],
  ],
  imports: () => [
    [
      ...[...CRUISE, "dependency-cruiser.config.cjs"],
      ...["packages", "apps", "prisma/src", "examples", "scripts", "tests", "e2e"],
    ],
    [...CRUISE, "dependency-cruiser.runtime.cjs", "packages/sagascope/src/client-postgres.ts"],
  ],
  docs: () => [[fromRoot("scripts/docs.mjs"), "--check"]],
  unused: () => [[bin("knip/bin/knip.js"), "--no-progress"]],
};

/** Run the named checks, or all of them if none is named, two at a time. Resolves to whether all passed. */
export async function runChecks(names) {
  const unknown = names.find((name) => !(name in CHECKS));
  if (unknown) throw new Error(`check '${unknown}' does not exist`);
  const queue = (names.length > 0 ? names : Object.keys(CHECKS)).values();
  let good = true;
  const drain = async () => {
    for (const name of queue) if (!(await runCheck(name))) good = false;
  };
  await Promise.all([drain(), drain()]);
  return good;
}

async function runCheck(name) {
  const startedMs = performance.now();
  const failures = [];
  for (const command of CHECKS[name]()) {
    const { code, stdout, stderr } = await runQuietly(process.execPath, command);
    if (code !== 0) failures.push(`${stdout}${stderr}`.trim());
  }
  const seconds = ((performance.now() - startedMs) / 1000).toFixed(1);
  console.log(`${name.padEnd(8)} ${failures.length === 0 ? "ok" : "FAILED"} (${seconds} s)`);
  for (const output of failures) console.log(output);
  if (process.env.CI && failures.length > 0)
    console.log(`failed: ${name}: ${toOneLine(failures.join("\n"))}`);
  return failures.length === 0;
}

/**
 * The command that generates Next.js's types for its imports and routes. These types change with the pages, and are not
 * in git.
 */
function nextTypes() {
  return [[bin("next/dist/bin/next"), "typegen", "apps/web"]];
}
