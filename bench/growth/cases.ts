import { setTimeout } from "node:timers/promises";
import type { JsonObject } from "@sagascope/core";
import type { BenchEngine } from "../contenders/bench-engine.ts";
import { COMMANDS } from "../contenders/bench-project.ts";
import { runInLoops } from "../contenders/closed-loops.ts";
import { seedTimers } from "./seed-timers.ts";

/** One measurement, by a new worker process. */
export interface Run {
  readonly name: string;
  /** Creates the backlog before the worker starts. Not measured. */
  readonly prepare?: (engine: BenchEngine, size: number) => Promise<void>;
  /** Starts the worker, and resolves when the work is committed. */
  readonly work: (engine: BenchEngine, size: number) => Promise<unknown>;
}

/** A group of measurements that share a database. The group runs at its usual size and again at ten times that size. */
export interface Case {
  readonly name: string;
  readonly size: number;
  readonly unit: string;
  /** The factor by which the work grows at ten times the size. */
  readonly workRatio: 1 | 10;
  /** Whether `size` is the delay added to each database round trip, rather than an amount of work. */
  readonly isDelayed?: true;
  /** The worker's `--max-old-space-size`. The run fails if it needs more. */
  readonly heapMb?: number;
  readonly seed?: (engine: BenchEngine, size: number) => Promise<void>;
  readonly runs: readonly Run[];
}

const IDLE_MS = 5_000;
const TRANSITIONS = 10_000;
const TRANSITION_SUBJECTS = 500;
const SAGAS = 1_000;
const SAGAS_AT_ONCE = 50;
/** Steps per saga: the START event and three service call results. */
const SAGA_STEPS = 4;
const HOT_PER_NEIGHBOUR = 40;

function publish(
  engine: BenchEngine,
  type: string,
  count: number,
  subjectOf: (index: number) => string,
  data: JsonObject = {},
): Promise<void> {
  const messages = Array.from({ length: count }, (_, n) => ({ type, subject: subjectOf(n), data }));
  return engine.publish(COMMANDS, messages);
}

async function commit(engine: BenchEngine, steps: number): Promise<void> {
  await Promise.all([engine.committed(steps), engine.start()]);
}

async function runSaga(engine: BenchEngine, subject: string): Promise<void> {
  await Promise.all([engine.ended(subject), publish(engine, "quick", 1, () => subject)]);
}

const oneSubject = (name: string, machine: string): Run => ({
  name,
  prepare: (engine, size) => publish(engine, machine, size, () => "only"),
  work: commit,
});

const transitions: Run = {
  name: `${TRANSITIONS} transitions`,
  prepare: (engine) =>
    publish(engine, "counter", TRANSITIONS, (n) => `account-${n % TRANSITION_SUBJECTS}`),
  work: (engine) => commit(engine, TRANSITIONS),
};

const STEPS = { size: 100, unit: "steps", workRatio: 10 } as const;

export const CASES: readonly Case[] = [
  { name: "context-constant", ...STEPS, runs: [oneSubject("50 kB", "constant")] },
  { name: "context-growing", ...STEPS, runs: [oneSubject("50 kB + 500 B per step", "growing")] },
  {
    name: "context-calls",
    ...STEPS,
    runs: [
      {
        name: "50 kB, a call per step",
        prepare: (engine, steps) => publish(engine, "caller", 1, () => "only", { steps }),
        work: (engine) => Promise.all([engine.ended("only"), engine.start()]),
      },
    ],
  },
  {
    name: "fan-out",
    size: 100,
    unit: "children",
    workRatio: 10,
    runs: [
      {
        name: "XState promises",
        prepare: (engine, size) => publish(engine, "fan-out", 1, () => "only", { size }),
        work: (engine) => Promise.all([engine.ended("only"), engine.start()]),
      },
    ],
  },
  {
    name: "hot-subject",
    size: 2_000,
    unit: "pending events",
    workRatio: 10,
    runs: [
      oneSubject("alone", "counter"),
      {
        ...oneSubject(`beside a saga per ${HOT_PER_NEIGHBOUR} events`, "counter"),
        work: (engine, size) => {
          const sagas = size / HOT_PER_NEIGHBOUR;
          return Promise.all([
            commit(engine, size + sagas * SAGA_STEPS),
            runInLoops(sagas, 1, (n) => runSaga(engine, `order-${n}`)),
          ]);
        },
      },
    ],
  },
  {
    name: "sleeping-timers",
    size: 100_000,
    unit: "timers",
    workRatio: 1,
    seed: (engine, size) => seedTimers(engine.pool, size),
    runs: [
      {
        name: `idle for ${IDLE_MS / 1_000} s`,
        work: (engine) => Promise.all([engine.start(), setTimeout(IDLE_MS)]),
      },
      transitions,
    ],
  },
  {
    name: "large-sagas",
    size: 200,
    unit: "sagas of 1 MB",
    workRatio: 10,
    heapMb: 512,
    runs: [
      {
        name: `start and sleep, ${SAGAS_AT_ONCE} at once`,
        work: async (engine, size) => {
          await engine.start();
          for (let from = 0; from < size; from += SAGAS_AT_ONCE) {
            const started = publish(engine, "large", SAGAS_AT_ONCE, (n) => `order-${from + n}`);
            await Promise.all([engine.committed(2 * SAGAS_AT_ONCE), started]);
          }
        },
      },
      {
        name: "all wake at once",
        prepare: async ({ pool }) =>
          void (await pool.query("UPDATE sagascope.timer SET due_at = now()")),
        work: (engine, size) => commit(engine, 2 * size),
      },
    ],
  },
  {
    name: "large-starts",
    size: 300,
    unit: "starts of 900 kB",
    workRatio: 10,
    heapMb: 512,
    runs: [
      {
        name: "all wait at once",
        prepare: async (engine, size) => {
          // The euro sign makes V8 store the text with two bytes per character.
          const lines = "Price: 5 €. ".padEnd(900_000, "Terms of sale. ");
          for (let n = 0; n < size; n += 1)
            await publish(engine, "largeStart", 1, () => `order-${n}`, { lines });
        },
        work: (engine, size) => commit(engine, 2 * size),
      },
    ],
  },
  {
    name: "slow-services",
    size: 2_000,
    unit: "sagas",
    workRatio: 10,
    runs: [
      {
        name: "3 calls of 100 ms",
        prepare: (engine, size) => publish(engine, "slow", size, (n) => `order-${n}`),
        work: (engine, size) => commit(engine, size * SAGA_STEPS),
      },
    ],
  },
  {
    name: "latency",
    size: 1,
    unit: "ms per round trip",
    workRatio: 1,
    isDelayed: true,
    runs: [
      transitions,
      {
        name: `${SAGAS} sagas, ${SAGAS_AT_ONCE} at once`,
        work: async (engine) => {
          await engine.start();
          await runInLoops(SAGAS, SAGAS_AT_ONCE, (n) => runSaga(engine, `order-${n}`));
        },
      },
    ],
  },
];
