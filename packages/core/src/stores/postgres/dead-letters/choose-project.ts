import { OperationRefusedError } from "../../../operations/errors.ts";
import type { Sql } from "../sql.ts";
import { hasCause } from "./cause-sql.ts";

/**
 * Lists the projects that have matching dead letters. It reads the tallies, because scanning every dead letter for its
 * project would take longer than freezing the selection.
 */
const LIST_PROJECTS = `
  SELECT project FROM (
    SELECT project, letters FROM sagascope.letter_tally
    WHERE ($1::text IS NULL OR consumer = $1) AND ${hasCause("$2")}
    UNION ALL
    SELECT project, letters FROM sagascope.letter_tally_change
    WHERE ($1::text IS NULL OR consumer = $1) AND ${hasCause("$2")}
  ) tally GROUP BY project HAVING sum(letters) > 0 ORDER BY project LIMIT 100`;

const LIST_PROJECTS_OF_IDS =
  "SELECT DISTINCT project FROM sagascope.dead_letter WHERE id = ANY ($1) ORDER BY project";

const FIND_DRY_RUN = `
  SELECT project FROM sagascope.replay_job WHERE id = $1 AND kind = 'replay' AND dry_run AND state = 'done'`;

/**
 * Choose the project for a bulk operation: the named project, or else the project of the dry run `succeededIn`, or else
 * the only project with matching dead letters.
 *
 * @throws {OperationRefusedError} if several projects match and none is named, or if `succeededIn` is not a finished
 *   dry run
 */
export async function chooseLetterProject(
  sql: Sql,
  named?: string,
  like: {
    readonly consumer?: string;
    readonly cause?: string;
    readonly succeededIn?: string;
    readonly ids?: readonly string[];
  } = {},
): Promise<string> {
  const { succeededIn } = like;
  if (succeededIn !== undefined) {
    const [job] = await sql.query<{ project: string }>("find dry run", FIND_DRY_RUN, [succeededIn]);
    if (job !== undefined) return named ?? job.project;
    throw new OperationRefusedError(`job '${succeededIn}' is not a finished dry run of a replay`);
  }
  const known = named ?? (like.ids && (await findProjectOfIds(sql, like.ids)));
  if (known !== undefined) return known;
  const values = [like.consumer ?? null, like.cause ?? null];
  const rows = await sql.query<{ project: string }>(
    "list projects with dead letters",
    LIST_PROJECTS,
    values,
  );
  const [only, ...others] = rows.map(({ project }) => project);
  if (others.length === 0) return only ?? "";
  throw new OperationRefusedError(
    `several projects have dead letters: name one of ${[only, ...others].join(", ")}`,
  );
}

/** @throws {OperationRefusedError} if the dead letters belong to several projects */
async function findProjectOfIds(sql: Sql, ids: readonly string[]): Promise<string | undefined> {
  const rows = await sql.query<{ project: string }>(
    "list projects of dead letters",
    LIST_PROJECTS_OF_IDS,
    [ids],
  );
  if (rows.length <= 1) return rows[0]?.project;
  const projects = rows.map(({ project }) => project).join(", ");
  throw new OperationRefusedError(
    `the dead letters belong to several projects: select those of one of ${projects}`,
  );
}
