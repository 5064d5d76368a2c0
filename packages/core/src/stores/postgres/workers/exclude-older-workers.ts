import { FORMAT_RELEASE, isReleaseBefore } from "../../../kernel/release.ts";
import { OperationRefusedError } from "../../../operations/errors.ts";
import type { Sql } from "../sql.ts";

const READ_RELEASE = "SELECT release FROM sagascope.oldest_release";

/**
 * @param harm - what a worker of an earlier release would do, such as `ignore a pause`
 * @throws {OperationRefusedError} if the database still allows such workers
 */
export async function requireNoOlderWorkers(sql: Sql, harm: string): Promise<void> {
  const [row] = await sql.query<{ release: string }>("read oldest release", READ_RELEASE);
  if (row !== undefined && !isReleaseBefore(row.release, FORMAT_RELEASE)) return;
  throw new OperationRefusedError(
    `this database still allows workers that would ${harm}; once all are upgraded, run 'sagascope migrate --require ${FORMAT_RELEASE}'`,
  );
}
