import type { MachineVerification } from "../../../verify/report.ts";
import type { Sql } from "../sql.ts";
import { COMMANDS_CHANNEL } from "../workers/channels.ts";
import { workerIsAlive } from "../workers/worker-is-alive.ts";

/**
 * The id of a machine's current verify command. The findings depend on the workers' code, which a chart's hash does not
 * cover, so the id is derived from the running workers: all viewers share one result, and a deploy invalidates it.
 */
const CURRENT = `
  SELECT m.project, 'verify-' || md5(m.machine_id || string_agg(w.id || extract(epoch FROM w.started_at), ',' ORDER BY w.id)) AS id
  FROM sagascope.machine m JOIN sagascope.worker w ON w.project = m.project
  WHERE m.machine_id = $1 AND ${workerIsAlive("now()")}
  GROUP BY m.project, m.machine_id`;

const FIND = `
  SELECT c.status, c.result FROM (${CURRENT}) wanted LEFT JOIN sagascope.operator_command c ON c.id = wanted.id`;

const REQUEST = `
  WITH inserted AS (
    INSERT INTO sagascope.operator_command (id, project, kind, target, dry_run, actor)
    SELECT id, project, 'verify', json_build_object('machineId', $1::text), true, $2 FROM (${CURRENT}) wanted
    ON CONFLICT (id) DO NOTHING RETURNING project)
  SELECT pg_notify('${COMMANDS_CHANNEL}', project) FROM inserted`;

/** The progress of a machine's verification by the running workers. */
export type VerificationStatus =
  | { readonly status: "no_worker" }
  | { readonly status: "not_requested" }
  | { readonly status: "running" }
  | { readonly status: "failed"; readonly problem: string }
  | { readonly status: "done"; readonly result: MachineVerification };

interface Row {
  readonly status: string | null;
  readonly result: {
    readonly verification?: MachineVerification;
    readonly problem?: string;
  } | null;
}

/** The running workers' verification result for a machine. */
export async function findVerification(sql: Sql, machineId: string): Promise<VerificationStatus> {
  const [row] = await sql.query<Row>("find verification", FIND, [machineId]);
  if (row === undefined) return { status: "no_worker" };
  if (row.status === null) return { status: "not_requested" };
  if (row.status === "waiting" || row.status === "running") return { status: "running" };
  const { verification, problem = "the worker's release cannot verify machines" } =
    row.result ?? {};
  return verification ? { status: "done", result: verification } : { status: "failed", problem };
}

/** Ask a worker to verify a machine, unless the running workers were asked already. It changes no instance. */
export async function requestVerification(
  sql: Sql,
  machineId: string,
  actor: string,
): Promise<void> {
  await sql.query("request verification", REQUEST, [machineId, actor]);
}
