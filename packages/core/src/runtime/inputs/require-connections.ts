import { isAddressMissing } from "../../brokers/errors.ts";
import { missingSealKey } from "../../dead-letters/imported-letter.ts";
import { InvalidConfigError } from "../../kernel/errors.ts";
import type { Logger } from "../../kernel/logger.ts";
import type { SealKeyRing } from "../../kernel/seal/seal-key-ring.ts";
import {
  type ConnectionCheck,
  connectionChecksOf,
  preventsStart,
} from "../../projects/connection-checks.ts";
import type { Project } from "../../projects/define-project.ts";
import type { IntakeDefinition } from "../../projects/intake.ts";

/**
 * Projects that already passed the check and are not checked again. A worker starts a new engine after a database
 * failover, and a queue deleted in the meantime must not prevent that.
 */
const passed = new WeakSet<Project>();

/**
 * Check that the broker resources named by a project exist. An unreachable broker passes, because its consumers report
 * it and retry.
 *
 * @param intakes - the project's intakes as this worker's share runs them
 * @param startGroup - called for each reachable intake once all checks have passed, so that its consumer group gets every
 *   message that is sent after the worker's start
 * @throws {InvalidConfigError} if a resource does not exist, a group needs a start position, or a source would import without a seal key
 */
export async function requireConnections(
  project: Project,
  keys: SealKeyRing | undefined,
  logger: Logger,
  intakes: Project["intakes"] = project.intakes,
  startGroup?: (intake: IntakeDefinition) => Promise<void>,
): Promise<void> {
  if (keys === undefined && project.deadLetterSources?.some(({ paused }) => !paused))
    throw missingSealKey();
  if (passed.has(project)) return;
  const reached: ConnectionCheck[] = [];
  const run = async (check: ConnectionCheck): Promise<readonly Failure[]> => {
    const { what, mustExist, source } = check;
    try {
      const checked = await check.run();
      if (checked === undefined) return [];
      reached.push(check);
      const { leftovers = [], warnings = [], ...result } = checked;
      const warning = source
        ? "an optional dead-letter source is missing"
        : "a topic has the name of an existing queue or stream";
      if (result.advice !== undefined) logger.warn(warning, { what, ...result });
      else logger.info("connection checked", { what, ...result });
      for (const leftover of leftovers)
        logger.warn("a dead-letter source has left a queue behind", { what, ...leftover });
      for (const one of warnings)
        logger.warn("a connection's setup needs a change", { what, ...one });
    } catch (error) {
      if (mustExist) return failuresOf(check, error);
    }
    return [];
  };
  const checks = connectionChecksOf({ ...project, intakes });
  for (const check of checks) if (!check.mustExist) void run(check);
  const failures = await Promise.all(checks.filter(({ mustExist }) => mustExist).map(run));
  requireNone(failures.flat());
  const refused = await Promise.all(
    reached.map(async (check) => {
      try {
        if (check.intake) await startGroup?.(check.intake);
        return [];
      } catch (error) {
        return failuresOf(check, error);
      }
    }),
  );
  requireNone(refused.flat());
  passed.add(project);
}

function failuresOf(check: ConnectionCheck, error: unknown): readonly Failure[] {
  return preventsStart(error) ? [{ ...check, error }] : [];
}

type Failure = ConnectionCheck & { readonly error: Error };

/** Throw a single error that lists all failures, if there are any, so that they can be fixed in one deploy. */
function requireNone(failures: readonly Failure[]): void {
  const [first, ...others] = failures;
  if (first === undefined) return;
  const parts = [
    first.error.message,
    ...others.map(({ what, error }) => `${what}: ${error.message}`),
  ];
  if (failures.some(({ source, error }) => source !== undefined && isAddressMissing(error)))
    parts.push("set 'optional: true' on a source to start without its queue");
  throw new InvalidConfigError(`${first.what}:`, parts.join("; "), { cause: first.error });
}
