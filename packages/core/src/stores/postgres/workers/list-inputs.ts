import {
  type DeclaredSource,
  type InputStatus,
  inputStatusesOf,
  LOSS_LISTED_MS,
  type WorkerInputs,
} from "../../../dead-letters/input-status.ts";
import type { Sql } from "../sql.ts";
import { workerIsAlive } from "./worker-is-alive.ts";

/**
 * How many stopped workers per project are read, because their reports still supply the last success and error. Those
 * that have recently found a loss are read too, so that a deploy does not hide it.
 */
const STOPPED_MAX = 3;
/**
 * How long a live worker's input report stays valid. After that the worker no longer counts as reading any input, even
 * if its heartbeats arrive.
 */
const REPORT_VALID_MS = 60_000;

const SOURCES = `SELECT project, name, read_at AS "readAt" FROM sagascope.letter_source`;

const WORKERS = `
  SELECT project, alive AS "isAlive", coalesce(inputs_at, heartbeat_at) AS at, statement_timestamp() AS now,
         CASE WHEN NOT alive OR inputs_at > statement_timestamp() - ${REPORT_VALID_MS} * interval '1 ms' THEN inputs END AS inputs
  FROM (
    SELECT *, row_number() OVER (PARTITION BY project, alive ORDER BY heartbeat_at DESC) AS no
    FROM (
      SELECT project, inputs, inputs_at, heartbeat_at, ${workerIsAlive("statement_timestamp()")} AS alive
      FROM sagascope.worker w) w
  ) ranked
  WHERE alive OR no <= ${STOPPED_MAX}
    OR (inputs_at > statement_timestamp() - ${LOSS_LISTED_MS} * interval '1 ms' AND strpos(inputs::text, '"expiredAgoMs"') > 0)
  ORDER BY at DESC`;

/**
 * The status of every dead-letter source and intake, sorted by project, kind and name.
 *
 * @param options.declaredOnly - only the sources in `letter_source`, for a role that sees a part of that table
 */
export async function listInputs(
  sql: Sql,
  { declaredOnly = false }: { readonly declaredOnly?: boolean } = {},
): Promise<readonly InputStatus[]> {
  const sources = await sql.query<DeclaredSource>("list declared sources", SOURCES);
  const workers = await sql.query<WorkerInputs>("list input reports", WORKERS);
  const isDeclared = ({ project, kind, name }: InputStatus) =>
    kind === "source" && sources.some((one) => one.project === project && one.name === name);
  return inputStatusesOf(sources, workers).filter((input) => !declaredOnly || isDeclared(input));
}
