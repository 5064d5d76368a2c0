import { randomUUID } from "node:crypto";
import { loadavg } from "node:os";
import type { Arena } from "../contenders/contender.ts";
import type { Databases } from "./databases.ts";
import type { Task } from "./measurement.ts";
import type { Entrant } from "./roster.ts";
import { runTrial } from "./run-trial.ts";
import { fastestOf, type Trial } from "./summary.ts";

/** The fraction of a task, or of its short count, that is run as a warm-up. */
const WARM_UP_SHARE = 0.1;

/** Settings shared by all trials of a comparison. */
export interface Course extends Omit<Arena, "databaseUrl" | "name"> {
  readonly databases: Databases;
  /** Aborts the comparison. Measurements taken so far are kept. */
  readonly signal: AbortSignal;
}

/**
 * In each round, measure every task with every contender that supports it. Even rounds reverse the order, so that drift
 * in the machine's speed favours no contender.
 */
export async function* runRounds(
  course: Course,
  rounds: number,
  tasks: readonly Task[],
  entrants: readonly Entrant[],
): AsyncGenerator<Trial> {
  const trials: Trial[] = [];
  for (let round = 1; round <= rounds; round += 1) {
    for (const task of tasks) {
      const able = entrants.filter(({ figures }) => figures.includes(task.figure));
      for (const entrant of round % 2 === 1 ? able : able.reverse()) {
        const earlier = trials.filter((one) => one.task === task && one.contender === entrant.name);
        for (const count of countsOf(task, entrant, earlier)) {
          if (course.signal.aborted) return;
          const trial = await tryOnce(course, round, task, count, entrant);
          trials.push(trial);
          yield trial;
        }
      }
    }
  }
}

/** A peer runs both of a task's counts in the first round, and then only the one at which it was faster. */
function countsOf(
  { count, shortCount }: Task,
  { isOurs }: Entrant,
  earlier: readonly Trial[],
): readonly number[] {
  if (isOurs || shortCount === undefined) return [count];
  const fastest = fastestOf(earlier);
  return fastest === undefined ? [count, shortCount] : [fastest.count];
}

async function tryOnce(
  course: Course,
  round: number,
  task: Task,
  count: number,
  entrant: Entrant,
): Promise<Trial> {
  const { name: contender, isOurs, module } = entrant;
  const [loadBefore = 0] = loadavg();
  const trial = { contender, isOurs, task, round, loadBefore };
  try {
    const measurement = await withArena(course, (arena) =>
      withArena(course, (warmUpArena) => {
        const warmUp = { task: warmUpOf(task), arena: warmUpArena };
        return runTrial({ module, task: { ...task, count }, warmUp, arena }, course.signal);
      }),
    );
    return { ...trial, outcome: { kind: "measured", measurement } };
  } catch (error) {
    const problem = error instanceof Error ? error.message : String(error);
    return { ...trial, outcome: { kind: "failed", problem } };
  }
}

function warmUpOf(task: Task): Task {
  return { ...task, count: Math.ceil((task.shortCount ?? task.count) * WARM_UP_SHARE) };
}

async function withArena<Result>(
  { databases, signal: _signal, ...peers }: Course,
  use: (arena: Arena) => Promise<Result>,
): Promise<Result> {
  const database = await databases.create();
  try {
    const name = `sagascope-bench-${randomUUID()}`;
    return await use({ databaseUrl: database.url, name, ...peers });
  } finally {
    await databases.drop(database.name);
  }
}
