/**
 * Compares the speed of a bulk replay with the engine's transitions per second; see bench/README.md. `DATABASE_URL=…
 * npx tsx bench/replay.ts`
 */
import { parseArgs } from "node:util";
import pg from "pg";
import { openDatabases } from "./comparison/databases.ts";
import { countOf } from "./comparison/options.ts";
import { spreadOf } from "./comparison/statistics.ts";
import { describeMachine, writeResults } from "./comparison/write-results.ts";
import { openContender } from "./contenders/sagascope.ts";
import { measureReplay, type ReplayTimings } from "./replaying/measure-replay.ts";
import { type Timing, timed } from "./replaying/timed.ts";
import { openServerCpu } from "./server-cpu.ts";

const { values } = parseArgs({
  options: {
    rounds: { type: "string", default: "3" },
    transitions: { type: "string", default: "20000" },
    replayed: { type: "string", default: "20000" },
    letters: { type: "string" },
    subjects: { type: "string", default: "2000" },
    parallel: { type: "string", default: "default,500" },
  },
});
const roundCount = countOf("rounds", values.rounds);
const transitionCount = countOf("transitions", values.transitions);
const replayed = countOf("replayed", values.replayed);
const letters = countOf("letters", values.letters ?? values.replayed);
if (letters < replayed) throw new Error(`--letters must be at least --replayed (${replayed})`);
const subjects = countOf("subjects", values.subjects);
const concurrencies = values.parallel.split(",").map((name) => ({
  name,
  parallel: name === "default" ? undefined : countOf("parallel", name),
}));

interface Round {
  readonly transitions: Timing;
  /** Keyed by the label of the concurrency setting. */
  readonly replays: Readonly<Record<string, ReplayTimings>>;
}

const serverUrl = process.env.DATABASE_URL;
if (serverUrl === undefined) throw new Error("set DATABASE_URL to a role that has CREATEDB");
const startedAt = new Date();
const machine = await describeMachine(serverUrl);
const probe = new pg.Pool({ connectionString: serverUrl });
const serverCpu = await openServerCpu(probe).finally(() => probe.end());
const databases = openDatabases(serverUrl);

async function inNewDatabase<Result>(run: (url: string) => Promise<Result>): Promise<Result> {
  const { name, url } = await databases.create();
  try {
    return await run(url);
  } finally {
    await databases.drop(name);
  }
}

async function measureTransitions(databaseUrl: string): Promise<Timing> {
  const others = { redisUrl: undefined, absurdSql: undefined, restateServer: undefined };
  const contender = await openContender({ databaseUrl, name: "replay", ...others });
  try {
    const work = await contender.transitions?.(transitionCount);
    if (work === undefined) throw new Error("the contender does not measure transitions");
    return (await timed(serverCpu, work))[0];
  } finally {
    await contender.close();
  }
}

const perSecond = (count: number, { seconds }: Timing) => Math.round(count / seconds);

function print(what: string, count: number, timing: Timing, more = ""): void {
  const each = (seconds: number) => `${((seconds * 1_000) / count).toFixed(3)} ms`;
  const { cpuSeconds, serverCpuSeconds: server } = timing;
  const cpu = `worker ${each(cpuSeconds)}${server === undefined ? "" : `, server ${each(server)}`}`;
  const rate = String(perSecond(count, timing)).padStart(6);
  console.log(`${what.padEnd(30)} ${rate}/s, CPU each: ${cpu}${more}`);
}

async function runRound(): Promise<Round> {
  const transitions = await inNewDatabase(measureTransitions);
  print("transitions", transitionCount, transitions);
  const replays: Record<string, ReplayTimings> = {};
  for (const { name, parallel } of concurrencies) {
    const task = { letters, replayed, subjects, parallel };
    const timings = await inNewDatabase((url) => measureReplay(url, task, serverCpu));
    const { freeze, start, replay } = timings;
    const before = `; preview ${freeze.seconds.toFixed(2)} s, start ${start.seconds.toFixed(2)} s`;
    print(`replays, --parallel ${name}`, replayed, replay, before);
    replays[name] = timings;
  }
  return { transitions, replays };
}

const rounds: Round[] = [];
try {
  await inNewDatabase(measureTransitions); // warm-up; a cold baseline would make the first round look better than it is
  while (rounds.length < roundCount) rounds.push(await runRound());
} finally {
  await databases.close();
}

const summary = concurrencies.map(({ name }) => {
  const pairs = rounds.flatMap(({ transitions, replays }) =>
    replays[name] === undefined
      ? []
      : [
          {
            engine: perSecond(transitionCount, transitions),
            replay: perSecond(replayed, replays[name].replay),
          },
        ],
  );
  return {
    parallel: name,
    transitionsPerSecond: spreadOf(pairs.map(({ engine }) => engine)),
    replaysPerSecond: spreadOf(pairs.map(({ replay }) => replay)),
    ratio: spreadOf(pairs.map(({ engine, replay }) => replay / engine)),
  };
});
console.log("\nreplays per transition, median of the rounds:");
for (const { parallel, ratio } of summary) {
  const range = `${ratio.min.toFixed(2)} to ${ratio.max.toFixed(2)}`;
  console.log(`--parallel ${parallel.padEnd(8)} ${ratio.median.toFixed(2)} (${range})`);
}
const results = {
  startedAt,
  machine,
  task: { transitions: transitionCount, letters, replayed, subjects },
  summary,
  rounds,
};
console.log(`\nwritten to ${writeResults(startedAt, "replay", results)}`);
