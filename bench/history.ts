/**
 * Compares the speed of `project check --history` with the engine's transitions per second; see bench/README.md.
 * `DATABASE_URL=… npx tsx bench/history.ts`
 */
import { parseArgs } from "node:util";
import { postgresPreviewSource, preparePreview, previewHistory } from "@sagascope/core/internal";
import { fromPgPool, openPool } from "@sagascope/core/postgres";
import pg from "pg";
import { openDatabases } from "./comparison/databases.ts";
import { countOf } from "./comparison/options.ts";
import { spreadOf } from "./comparison/statistics.ts";
import { describeMachine, writeResults } from "./comparison/write-results.ts";
import { type BenchEngine, openBenchEngine } from "./contenders/bench-engine.ts";
import {
  benchProject,
  COMMANDS,
  COUNT_AND_PUBLISH,
  START_SAGA,
} from "./contenders/bench-project.ts";
import { type Timing, timed } from "./replaying/timed.ts";
import { openServerCpu } from "./server-cpu.ts";

const SUBJECTS = 2_000;
/** Steps per saga: the start event and three service call results. */
const STEPS_PER_SAGA = 4;
const RATIO_GOAL = 0.5;

const { values } = parseArgs({
  options: {
    rounds: { type: "string", default: "3" },
    steps: { type: "string", default: "20000" },
  },
});
const roundCount = countOf("rounds", values.rounds);
const sagas = Math.ceil(countOf("steps", values.steps) / STEPS_PER_SAGA);
const steps = sagas * STEPS_PER_SAGA;

const serverUrl = process.env.DATABASE_URL;
if (serverUrl === undefined) throw new Error("set DATABASE_URL to a role that has CREATEDB");
const startedAt = new Date();
const machine = await describeMachine(serverUrl);
const probe = new pg.Pool({ connectionString: serverUrl });
const serverCpu = await openServerCpu(probe).finally(() => probe.end());
const databases = openDatabases(serverUrl);
const project = benchProject(async () => {});

const publish = (engine: BenchEngine, type: string, count: number, subjects: number) =>
  engine.publish(
    COMMANDS,
    Array.from({ length: count }, (_event, at) => ({
      type,
      subject: `subject-${at % subjects}`,
      data: {},
    })),
  );

const WORKLOADS = {
  transitions: (engine: BenchEngine) => publish(engine, COUNT_AND_PUBLISH, steps, SUBJECTS),
  sagas: (engine: BenchEngine) => publish(engine, START_SAGA, sagas, sagas),
};

async function record(url: string, workload: keyof typeof WORKLOADS): Promise<Timing> {
  const engine = await openBenchEngine(url, project);
  try {
    await WORKLOADS[workload](engine);
    const [timing] = await timed(serverCpu, () =>
      Promise.all([engine.committed(steps), engine.start()]),
    );
    await engine.pool.query("ANALYZE");
    return timing;
  } finally {
    await engine.close();
  }
}

/**
 * Time the history preview, with a connection pool like the CLI's. Checks that the steps were reproduced, because the
 * time would otherwise be meaningless.
 */
async function preview(url: string): Promise<Timing> {
  const pool = openPool(url, { max: 2 });
  try {
    const source = postgresPreviewSource(fromPgPool(pool), project.name);
    const [timing, { report }] = await timed(serverCpu, async () =>
      previewHistory(await preparePreview(project, source), { periodMs: 86_400_000 }),
    );
    if (report.steps.reproduced !== steps)
      throw new Error(`expected ${steps} reproduced steps: ${JSON.stringify(report)}`);
    return timing;
  } finally {
    await pool.end();
  }
}

async function measure(workload: keyof typeof WORKLOADS) {
  const { name, url } = await databases.create();
  try {
    const timings = { engine: await record(url, workload), preview: await preview(url) };
    for (const [what, { seconds, cpuSeconds, serverCpuSeconds = 0 }] of Object.entries(timings)) {
      const [own, server] = [cpuSeconds, serverCpuSeconds].map((cpu) =>
        Math.round((cpu * 1e6) / steps),
      );
      const rate = String(Math.round(steps / seconds)).padStart(6);
      console.log(
        `${`${workload}, ${what}`.padEnd(22)} ${rate} steps/s, CPU each: ${own} µs, server ${server} µs`,
      );
    }
    return timings;
  } finally {
    await databases.drop(name);
  }
}

const rounds: Record<keyof typeof WORKLOADS, Awaited<ReturnType<typeof measure>>>[] = [];
try {
  await measure("transitions"); // warm-up; a cold baseline would make the first round look better than it is
  while (rounds.length < roundCount)
    rounds.push({ transitions: await measure("transitions"), sagas: await measure("sagas") });
} finally {
  await databases.close();
}

console.log(
  `\npreviewed steps per transition of the engine (goal: ${RATIO_GOAL}), median of the rounds:`,
);
const summary = (["transitions", "sagas"] as const).map((workload) => {
  const ratio = spreadOf(
    rounds.map((round) => round.transitions.engine.seconds / round[workload].preview.seconds),
  );
  console.log(
    `${workload.padEnd(12)} ${ratio.median.toFixed(2)} (${ratio.min.toFixed(2)} to ${ratio.max.toFixed(2)})`,
  );
  return {
    workload,
    ratio,
    stepsPerSecond: spreadOf(rounds.map((round) => steps / round[workload].preview.seconds)),
  };
});
console.log(
  `\nwritten to ${writeResults(startedAt, "history", { startedAt, machine, task: { steps }, summary, rounds })}`,
);
