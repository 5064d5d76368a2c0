import type { Project } from "@sagascope/core";
import {
  brokersOf,
  connectionChecksOf,
  intakesOfShare,
  preventsStart,
  projectOfShare,
} from "@sagascope/core/internal";
import type { Share } from "@sagascope/core/internal/share";
import { LIMITS } from "./check-brokers.ts";
import { nameOf } from "./error-facts.ts";
import { TIMED_OUT, within } from "./within.ts";

/** What the brokers say about a project's intakes, relays and dead-letter sources. */
export interface InputRefusals {
  /** The settings for which a worker would refuse to start. */
  readonly refusals: readonly string[];
  /** Those whose broker gave no answer. */
  readonly unchecked: readonly string[];
}

/** Run a starting worker's connection checks, then close the brokers. Creates and reads nothing. */
export async function findInputRefusals(
  project: Project,
  share: Share | undefined,
): Promise<InputRefusals> {
  const own = { ...projectOfShare(project, share), intakes: intakesOfShare(project, share) };
  const refusals: string[] = [];
  const unchecked: string[] = [];
  const checks = connectionChecksOf(own).filter(({ mustExist }) => mustExist);
  await Promise.all(
    checks.map(async ({ what, run }) => {
      try {
        if ((await within(run(), LIMITS.answerMs)) === TIMED_OUT)
          unchecked.push(`${what} could not be checked (no answer in time)`);
      } catch (error) {
        if (preventsStart(error)) refusals.push(`${what}: ${error.message}`);
        else unchecked.push(`${what} could not be checked (${nameOf(error)})`);
      }
    }),
  );
  const closing = brokersOf(project).map((broker) => broker.close({ drainMs: 0 }));
  await within(Promise.allSettled(closing), LIMITS.answerMs);
  return { refusals: refusals.sort(), unchecked: unchecked.sort() };
}
