/**
 * Measures Sagascope and its alternatives in one run; see bench/README.md. `DATABASE_URL=… REDIS_URL=… npx tsx
 * bench/compare.ts --rounds 4`
 */
import { openDatabases } from "./comparison/databases.ts";
import { formatSummary } from "./comparison/format-summary.ts";
import { matchesOf } from "./comparison/matches.ts";
import { parseOptions, requireKnown } from "./comparison/options.ts";
import { COMPARED, read } from "./comparison/readings.ts";
import { type Entrant, type Need, readRoster } from "./comparison/roster.ts";
import { runRounds } from "./comparison/run-rounds.ts";
import { summarize, type Trial } from "./comparison/summary.ts";
import { describeMachine, writeResults } from "./comparison/write-results.ts";

const { DATABASE_URL, REDIS_URL, ABSURD_SQL, RESTATE_SERVER, TEMPORAL_CLI } = process.env;
if (DATABASE_URL === undefined)
  throw new Error("set DATABASE_URL to a server on which databases can be created");
const options = parseOptions(process.argv.slice(2));
const given: Readonly<Record<Need, string | undefined>> = {
  REDIS_URL,
  ABSURD_SQL,
  RESTATE_SERVER,
  TEMPORAL_CLI,
};
const roster = readRoster();
requireKnown(
  options.only,
  roster.map(({ name }) => name),
);
const entrants = roster.filter(isEntered);

function isEntered({ name, need }: Entrant): boolean {
  const isChosenBy = (only: string): boolean =>
    roster.some((entrant) => entrant.name === only) ? name === only : name.startsWith(only);
  const isAsked = options.only.length === 0 || options.only.some(isChosenBy);
  if (!isAsked) return false;
  if (need === undefined || given[need] !== undefined) return true;
  console.error(`${name} is skipped: ${need} is not set`);
  return false;
}

function progressOf({ round, contender, task, outcome }: Trial): string {
  const { count } = outcome.kind === "failed" ? task : outcome.measurement;
  const what = `round ${round}/${options.rounds}  ${task.figure} ${count}  ${contender}`;
  if (outcome.kind === "failed") return `${what}: failed: ${outcome.problem}`;
  const readings = COMPARED[task.figure].map(
    (reading) => `${reading} ${read(reading, outcome.measurement)?.toFixed(1)}`,
  );
  return `${what}: ${readings.join(", ")}`;
}

/** A trial as stored in the results file, without its per-operation timings. */
function toRecord({ outcome, ...trial }: Trial) {
  if (outcome.kind === "failed") return { ...trial, outcome };
  const { timesMs, afterCommitMs, ...measured } = outcome.measurement;
  const readings = COMPARED[trial.task.figure].map((reading) => [
    reading,
    read(reading, outcome.measurement),
  ]);
  return { ...trial, ...measured, ...Object.fromEntries(readings) };
}

const startedAt = new Date();
const machine = await describeMachine(DATABASE_URL);
const databases = openDatabases(DATABASE_URL);
const interrupt = new AbortController();
for (const name of ["SIGINT", "SIGTERM"]) process.once(name, () => interrupt.abort());
const course = {
  databases,
  redisUrl: REDIS_URL,
  absurdSql: ABSURD_SQL,
  restateServer: RESTATE_SERVER,
  temporalCli: TEMPORAL_CLI,
  signal: interrupt.signal,
};

const trials: Trial[] = [];
for await (const trial of runRounds(course, options.rounds, options.tasks, entrants)) {
  trials.push(trial);
  console.error(progressOf(trial));
}
await databases.close();

const summaries = options.tasks.flatMap((task) => {
  const ofTask = trials.filter((trial) => trial.task === task);
  return matchesOf(ofTask, entrants).map((match) => ({
    match: match.title,
    ...summarize(task, match.trials),
  }));
});
for (const summary of summaries) console.log(`\n[${summary.match}] ${formatSummary(summary)}`);
const results = { startedAt, machine, summaries, trials: trials.map(toRecord) };
console.log(`\nwritten to ${writeResults(startedAt, options.what, results)}`);
if (trials.some(({ outcome }) => outcome.kind === "failed")) process.exitCode = 1;
