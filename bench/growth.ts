/**
 * Measures how time, worker memory and storage grow at ten times the size; see bench/README.md. `DATABASE_URL=… npx tsx
 * bench/growth.ts [--usual] [CASE…]`, where a case's name may be abbreviated. `--usual` omits the tenfold size.
 */
import { parseArgs } from "node:util";
import { openDatabases } from "./comparison/databases.ts";
import { describeMachine, writeResults } from "./comparison/write-results.ts";
import { CASES, type Case } from "./growth/cases.ts";
import { formatGrowth, ratiosOf } from "./growth/format-growth.ts";
import { measureCase, type Readings } from "./growth/measure-case.ts";

const { DATABASE_URL } = process.env;
if (DATABASE_URL === undefined)
  throw new Error("set DATABASE_URL to a server on which databases can be created");
const { values, positionals: asked } = parseArgs({
  options: { usual: { type: "boolean" } },
  allowPositionals: true,
});
const unknown = asked.find((start) => !CASES.some(({ name }) => name.startsWith(start)));
if (unknown !== undefined) {
  throw new Error(`there is no case '${unknown}'; use ${CASES.map(({ name }) => name).join(", ")}`);
}
const cases = CASES.filter(
  ({ name }) => asked.length === 0 || asked.some((start) => name.startsWith(start)),
);

const startedAt = new Date();
const machine = await describeMachine(DATABASE_URL);
const databases = openDatabases(DATABASE_URL);
const interrupt = new AbortController();
for (const name of ["SIGINT", "SIGTERM"]) process.once(name, () => interrupt.abort());

async function measureAt(measured: Case, size: number): Promise<readonly Readings[]> {
  const database = await databases.create();
  try {
    return await measureCase(database.url, measured, size, interrupt.signal);
  } finally {
    await databases.drop(database.name);
  }
}

const results: object[] = [];
try {
  for (const measured of cases) {
    const { name, unit, workRatio, size, runs } = measured;
    const sizes = [size, size * 10] as const;
    const usuals = await measureAt(measured, sizes[0]);
    const tenfolds = values.usual ? [] : await measureAt(measured, sizes[1]);
    for (const [at, run] of runs.entries()) {
      const [usual, tenfold] = [usuals[at], tenfolds[at]];
      if (usual === undefined) continue;
      if (tenfold === undefined) {
        results.push({ case: name, run: run.name, unit, size, usual });
        console.log(`${name}: ${run.name}, ${size} ${unit}`, usual);
        continue;
      }
      const growth = { case: name, run: run.name, unit, workRatio, sizes, usual, tenfold };
      results.push({ ...growth, ratios: ratiosOf(growth) });
      console.log(`${formatGrowth(growth)}\n`);
    }
  }
} finally {
  await databases.close();
}

const what = ["growth", ...asked].join("-");
console.log(`written to ${writeResults(startedAt, what, { startedAt, machine, results })}`);
