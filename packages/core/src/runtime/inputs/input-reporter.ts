import type { InputWatch } from "../../intake/input-watch.ts";
import { systemTimers } from "../../kernel/clock.ts";
import { every, type PeriodicTask } from "../../kernel/every.ts";
import type { Logger } from "../../kernel/logger.ts";
import { waitAtMost } from "../../kernel/wait.ts";

/** How long a report waits for its probes. A slower result goes into the next report. */
const PROBE_WAIT_MS = 1_000;

/**
 * Store the status of all inputs with one statement per interval. A healthy input is probed only on every other report.
 */
export function reportInputs(
  watches: readonly InputWatch[],
  options: {
    readonly store: () => Promise<void>;
    readonly intervalMs: number;
    readonly logger: Logger;
  },
): PeriodicTask {
  const { store, intervalMs, logger } = options;
  let turn = 0;
  const report = async (): Promise<void> => {
    const due = watches.filter(
      (watch) => turn % 2 === 0 || !["reading", "paused"].includes(watch.report().state),
    );
    turn += 1;
    await waitAtMost(PROBE_WAIT_MS, Promise.all(due.map((watch) => watch.probe())), systemTimers);
    await store();
  };
  return every(intervalMs, report, logger, "the status of sources and intakes could not be stored");
}
