import { every, type PeriodicTask } from "../kernel/every.ts";
import type { Logger } from "../kernel/logger.ts";
import type { UpkeepStore } from "../ports/engine-stores.ts";
import type { Project } from "../projects/define-project.ts";
import type { LetterRetention } from "../projects/project.ts";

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
/** How soon a failed saga is assigned to its group. */
const FAILURES_MS = 2_000;

/** Whether any of a project's machines was built with `sagaBuilder`. */
function hasSagas({ machines }: Pick<Project, "machines">): boolean {
  return machines.some(({ logic }) => logic.actions?.sagaRecord !== undefined);
}

/** A worker's periodic maintenance of the store; the caller starts and stops the tasks. */
export function upkeepTasks(
  store: UpkeepStore,
  { machines, letterRetention }: Project,
  upkeepMs: number,
  logger: Logger,
): readonly PeriodicTask[] {
  const fields: PeriodicTask = every(
    machines.some(({ searchable }) => searchable?.length) ? FIELDS_MS : TALLY_MS,
    async () => {
      if (await store.indexFields?.()) fields.runIn(0);
    },
    logger,
    "searchable fields could not be indexed",
  );
  const failures: PeriodicTask = every(
    hasSagas({ machines }) ? FAILURES_MS : TALLY_MS,
    async () => {
      if (await store.groupFailures?.()) failures.runIn(0);
    },
    logger,
    "failed sagas could not be grouped",
  );
  return [
    fields,
    failures,
    every(TALLY_MS, () => store.foldTallies(), logger, "tallies could not be aggregated"),
    every(upkeepMs, () => doUpkeep(store, letterRetention, logger), logger, "upkeep failed"),
    every(FOLD_MS, () => store.foldCounts(), logger, "counts could not be aggregated"),
    every(RECORD_MS, () => store.recordPipes(), logger, "queue statistics could not be recorded"),
  ];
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
