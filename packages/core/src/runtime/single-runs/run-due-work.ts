import { setTimeout as delay } from "node:timers/promises";
import { createFeedRunner } from "../../feeds/feed-runner.ts";
import { every } from "../../kernel/every.ts";
import { readBytesOf } from "../../kernel/in-flight-bytes.ts";
import { nextAdmissionMs } from "../calls/next-admission.ts";
import { DEFAULT_TIMINGS, type EngineOptions } from "../engine.ts";
import { createSealGuard } from "../inputs/seal-guard.ts";
import { maintainOnce } from "../upkeep/upkeep.ts";
import { createRegistration } from "../upkeep/worker-registration.ts";
import type { RoundContext } from "./round.ts";
import { assembleOnceRunner, DEFAULT_ROUNDS_MAX, type OnceRunner } from "./run-once.ts";
import { isQuiet } from "./run-result.ts";

/** The longest sleep while waiting for a rate limit window, so that other work is still polled. */
const WAIT_MAX_MS = 1_000;

/** The result of one scheduled run. */
export interface DueWorkResult {
  /** Events that were handled. */
  readonly processed: number;
  /** Events that became dead letters. */
  readonly deadLettered: number;
  /** The number of attempts to handle an event that failed or could not run yet. A later run retries those events. */
  readonly retried: number;
  /** Steps caused by results of service calls, timers and operator commands. */
  readonly steps: number;
  /** Feeds that could not deliver their backlog. The log has the errors. */
  readonly failedFeeds: readonly string[];
  /**
   * Whether work may remain: a limit ended the run before it found that nothing else was due, or calls are still queued
   * behind a service's limit.
   */
  readonly hasMore: boolean;
}

/**
 * Act as a worker until nothing is due: register, run rounds, deliver feeds, do the upkeep and deregister. Leases are
 * renewed meanwhile, so that no other worker takes over a slow service call.
 *
 * @param timeUp - once aborted, no further round starts; the first always runs
 * @param waitUntilMs - the `performance.now()` deadline for waiting on calls that are queued behind service limits
 */
export async function runDueWork(
  options: EngineOptions,
  timeUp: AbortSignal,
  waitUntilMs = 0,
): Promise<DueWorkResult> {
  const { project, stores, logger } = options;
  const { balanceMs, upkeepMs } = { ...DEFAULT_TIMINGS, ...options.timings };
  if (project.intakes?.length || project.deadLetterSources?.length) {
    logger.warn("runOnce does not read intakes or dead-letter sources; they need a running worker");
  }
  const registration = createRegistration(stores.workers, { ...options, isSingleRun: true });
  const { runner, context } = assembleOnceRunner({
    ...options,
    concurrency: options.effectConcurrency,
    onMissingVersion: registration.reportMissing,
  });
  const renew = async (): Promise<void> => {
    await stores.workers.balance({ release: [] });
    await context.effects.renew(context.lanes.heldEffectIds());
  };
  const renewals = every(balanceMs, renew, logger, "leases could not be renewed");
  await registration.register();
  renewals.start();
  try {
    // Check the seal key as if there were no dead-letter sources. They do not import in a scheduled run, so a wrong key
    // should only be a warning.
    const withoutSources = { ...options, project: { ...project, deadLetterSources: [] } };
    await createSealGuard(withoutSources, context.parts.env.capture).check();
    const counts = await runRounds(runner, context, timeUp, waitUntilMs);
    const failedFeeds = await deliverFeeds(options);
    await maintainOnce({ ...options, env: context.parts.env, upkeepMs }, timeUp);
    return { ...counts, failedFeeds };
  } finally {
    await context.effects.stop(0);
    await renewals.stop();
    await stores.workers.leave();
  }
}

async function runRounds(
  runner: OnceRunner,
  { stores, limits }: RoundContext,
  timeUp: AbortSignal,
  waitUntilMs: number,
) {
  const counts = { processed: 0, deadLettered: 0, retried: 0, steps: 0, hasMore: true };
  let rounds = 0;
  do {
    const result = await runner.runOnce();
    counts.processed += result.processed;
    counts.deadLettered += result.deadLettered;
    counts.retried += result.retried;
    counts.steps += result.steps;
    rounds += 1;
    if (!isQuiet(result)) continue;
    const waitMs = await nextAdmissionMs(stores.effects, limits);
    counts.hasMore = waitMs !== undefined;
    if (waitMs === undefined || performance.now() + waitMs >= waitUntilMs) break;
    await delay(Math.min(waitMs, WAIT_MAX_MS));
    rounds = 0; // reset the round limit, which guards against endless work; waiting is bounded by time instead
  } while (rounds < DEFAULT_ROUNDS_MAX && !timeUp.aborted);
  return counts;
}

/** @returns the names of the feeds that failed */
async function deliverFeeds({ project, feeds: stores, keys, logger, limits }: EngineOptions) {
  if (stores === undefined || !project.feeds?.length) return [];
  const bytesMax = readBytesOf(limits?.inFlightBytesMax);
  const feeds = createFeedRunner({ project, stores, keys, logger, bytesMax });
  const runs = await feeds.runOnce().finally(() => feeds.stop(0));
  const failed = runs.filter((run) => run.kind === "failed");
  for (const { feed, partition, error } of failed) {
    logger.error("a feed failed", { feed, partition, error });
  }
  return [...new Set(failed.map(({ feed }) => feed))];
}
