import { every, type PeriodicTask } from "../../kernel/every.ts";
import { readBytesOf } from "../../kernel/in-flight-bytes.ts";
import type { Logger } from "../../kernel/logger.ts";
import type { PlanEnvironment } from "../../planner/plan-environment.ts";
import type { UpkeepStore } from "../../ports/engine-stores.ts";
import type { Project } from "../../projects/define-project.ts";
import { machineIdOf } from "../../projects/machine-names.ts";
import type { LetterRetention } from "../../projects/project.ts";
import { type EngineRetention, purgeExpired } from "./retention-task.ts";

/** Interval for aggregating counts. Reads include the counts that are not aggregated yet. */
const FOLD_MS = 5_000;
/**
 * Interval for recording queue statistics. One sample is kept per minute; three attempts per minute let a delayed
 * worker still record it.
 */
const RECORD_MS = 20_000;
/**
 * Interval for aggregating dead-letter tallies. Reads add the changes since the last aggregation, a few thousand rows
 * at most.
 */
const TALLY_MS = 15_000;
/** How soon a changed searchable field is indexed. */
const FIELDS_MS = 1_000;
/** How soon a failed saga is assigned to its group, and its remaining effects are indexed. */
const FAILURES_MS = 2_000;
/** How soon an observed event is indexed. */
const ORDERS_MS = 2_000;
/** How soon stalled orders become an incident. */
const STALLS_MS = 5_000;
/** How soon a repair ends if its child saga stops again. */
const BLOCKED_MS = 5_000;

interface UpkeepOptions {
  readonly project: Project;
  readonly stores: { readonly upkeep: UpkeepStore };
  readonly env: Pick<PlanEnvironment, "machines">;
  readonly retention?: EngineRetention;
  readonly upkeepMs: number;
  readonly limits?: { readonly inFlightBytesMax?: number };
  readonly logger: Logger;
}

/** A maintenance task: its interval, its work, which returns true if more remains, and the log message of a failure. */
type UpkeepTask = readonly [
  intervalMs: number,
  run: () => Promise<unknown> | undefined,
  failure: string,
];

function tasksOf(options: UpkeepOptions, signal: AbortSignal): readonly UpkeepTask[] {
  const { project, env, retention, upkeepMs, logger } = options;
  const store = options.stores.upkeep;
  const bytesMax = readBytesOf(options.limits?.inFlightBytesMax);
  const hasFields = [...project.machines, ...project.observers].some(
    ({ searchable }) => searchable?.length,
  );
  const hasSagas = project.machines.some((machine) => {
    const lookup = env.machines.current(machineIdOf(machine));
    return lookup.kind === "found" && lookup.runtime.saga !== undefined;
  });
  return [
    [upkeepMs, () => doUpkeep(store, project.letterRetention, logger), "upkeep failed"],
    [FOLD_MS, () => store.foldCounts(), "counts could not be aggregated"],
    [TALLY_MS, () => store.foldTallies(), "tallies could not be aggregated"],
    [RECORD_MS, () => store.recordPipes(), "queue statistics could not be recorded"],
    [
      hasFields ? FIELDS_MS : TALLY_MS,
      () => store.indexFields(bytesMax),
      "searchable fields could not be indexed",
    ],
    [
      hasSagas ? FAILURES_MS : TALLY_MS,
      () => store.groupFailures(bytesMax),
      "failed sagas could not be grouped",
    ],
    [
      hasSagas ? FAILURES_MS : TALLY_MS,
      () => store.indexLeftEffects(bytesMax),
      "remaining effects could not be indexed",
    ],
    [
      project.observers.length > 0 ? ORDERS_MS : TALLY_MS,
      () => store.indexOrders(),
      "observed orders could not be indexed",
    ],
    [
      project.observers.length > 0 ? STALLS_MS : TALLY_MS,
      () => store.judgeStalls(),
      "stalled orders could not be judged",
    ],
    [TALLY_MS, () => store.tallyOutcomes(), "outcomes could not be tallied"],
    [BLOCKED_MS, () => store.endBlockedCommands(), "blocked commands could not be ended"],
    [upkeepMs, () => purgeExpired(retention, logger, signal), "retention failed"],
  ];
}

/** A worker's periodic maintenance of the store; the caller starts and stops the tasks. */
export function upkeepTasks(options: UpkeepOptions, stopped: AbortSignal): readonly PeriodicTask[] {
  return tasksOf(options, stopped).map(([intervalMs, run, failure]) => {
    const runAndRepeat = async (): Promise<void> => {
      if ((await run()) === true) task.runIn(0);
    };
    const task = every(intervalMs, runAndRepeat, options.logger, failure);
    return task;
  });
}

/** Run the same maintenance once. A failure is only logged, because a run's work is already committed. */
export async function maintainOnce(options: UpkeepOptions, timeUp: AbortSignal): Promise<void> {
  for (const [, run, failure] of tasksOf(options, timeUp)) {
    try {
      while ((await run()) === true && !timeUp.aborted);
    } catch (error) {
      options.logger.warn(failure, { error });
    }
  }
}

/**
 * Run the housekeeping tasks in sequence. A failure is logged and does not stop the others, so a role that may not
 * create partitions still deletes expired receipts.
 */
export async function doUpkeep(
  store: UpkeepStore,
  letterRetention: LetterRetention | undefined,
  logger: Logger,
): Promise<void> {
  const tasks: Readonly<Record<string, () => Promise<unknown>>> = {
    "create partitions": () => store.ensurePartitions(),
    "delete old counts": () => store.forgetOldCounts(),
    "record database size": () => store.recordSize(),
    "roll up tallies": () => store.rollUpTallies(),
    "delete expired receipts": () => store.forgetExpiredReceipts(),
    ...(letterRetention === undefined
      ? {}
      : { "purge dead letters": () => store.purgeLetters(letterRetention) }),
  };
  for (const [task, run] of Object.entries(tasks)) {
    await run().catch((error: unknown) => logger.warn("upkeep failed", { task, error }));
  }
}
