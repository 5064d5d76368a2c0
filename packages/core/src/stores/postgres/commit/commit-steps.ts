import { gather } from "../../../kernel/gather.ts";
import { CommitConflictError } from "../../../ports/errors.ts";
import type { EffectRecord } from "../../../ports/records.ts";
import type { StepCommit } from "../../../ports/step-commit.ts";
import { batchWithAudit } from "../audit/append-audit.ts";
import { conflictOf } from "../checked.ts";
import { deliveredProjects, fedTopics, WRITE_EVENTS } from "../outbox/write-step-events.ts";
import { sqlStateOf } from "../pg-errors.ts";
import type { SqlPool } from "../sql.ts";
import type { Statement, TextRow } from "../statement.ts";
import { hasConditions } from "./check-conditions.ts";
import { type Committer, planStatements } from "./plan-statements.ts";
import { requestedEffects, WRITE_EFFECTS, writtenEffects } from "./write-effects.ts";

export interface WrittenSteps {
  /** The service calls created, leased to this worker. */
  readonly effects: readonly EffectRecord[];
  /** Projects with new deliveries. */
  readonly projects: readonly string[];
  /** Topics that have new events and are read by a feed. */
  readonly topics: readonly string[];
}

const DEADLOCK_SQLSTATE = "40P01";

type Results = readonly (readonly TextRow[])[];

/**
 * Write the commits of different lanes in one transaction. On a conflict, nothing is written.
 *
 * @throws {CommitConflictError} if part of a commit conflicts with the stored state
 */
export async function commitSteps(
  pool: SqlPool,
  committer: Committer,
  commits: readonly StepCommit[],
): Promise<WrittenSteps> {
  try {
    return await send(pool, committer, commits, false);
  } catch (error) {
    // Conditions lock rows of other lanes, so PostgreSQL may have to end one of two commits that wait for each other.
    if (sqlStateOf(error) === DEADLOCK_SQLSTATE && hasConditions(commits))
      throw new CommitConflictError("family member", 1, 0);
    const conflict = conflictOf(error);
    if (conflict === undefined) throw error;
    // The conflict may only be an expired receipt, which the retry replaces.
    return retryReplacingExpired(pool, committer, commits);
  }
}

async function retryReplacingExpired(
  pool: SqlPool,
  committer: Committer,
  commits: readonly StepCommit[],
): Promise<WrittenSteps> {
  try {
    return await send(pool, committer, commits, true);
  } catch (error) {
    throw conflictOf(error) ?? error;
  }
}

async function send(
  pool: SqlPool,
  committer: Committer,
  commits: readonly StepCommit[],
  replaceExpired: boolean,
): Promise<WrittenSteps> {
  const statements = planStatements(committer, commits, replaceExpired);
  const results = await run(pool, statements, commits);
  const resultOf = (operation: string) =>
    results.filter((_, at) => statements[at]?.operation === operation).flat();
  return {
    effects: writtenEffects(requestedEffects(commits), resultOf(WRITE_EFFECTS)),
    projects: deliveredProjects(resultOf(WRITE_EVENTS)),
    topics: fedTopics(resultOf(WRITE_EVENTS)),
  };
}

/**
 * Run a commit's statements. This takes one round trip, unless there are audit entries, which first need the previous
 * entry's hash.
 */
function run(
  pool: SqlPool,
  statements: readonly Statement[],
  commits: readonly StepCommit[],
): Promise<Results> {
  const audit = gather(commits, (commit) => commit.audit);
  if (audit.length === 0) return pool.batch("commit steps", statements);
  return pool.transaction("commit steps", (sql) =>
    batchWithAudit(sql, "commit steps", statements, audit),
  );
}
