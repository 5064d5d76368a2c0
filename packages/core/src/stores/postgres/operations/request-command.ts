import { newId } from "../../../kernel/ids.ts";
import {
  type CommandRequest,
  checkedRequest,
  requestedAudit,
} from "../../../operations/commands/command-request.ts";
import { suppliedMasks } from "../../../operations/instances/mask-findings.ts";
import { appendAudit } from "../audit/append-audit.ts";
import type { SqlPool } from "../sql.ts";
import { COMMANDS_CHANNEL } from "../workers/channels.ts";
import { requireNoOlderWorkers } from "../workers/exclude-older-workers.ts";
import { refuseCopiedMask } from "./find-copied-mask.ts";

/**
 * Inserts a command with its shard, which routes it to the worker that owns its lane. The shard is null if the target
 * dead letter does not exist.
 */
const INSERT_COMMAND = `
  INSERT INTO sagascope.operator_command (id, project, kind, target, parameters, dry_run, force, reason, actor, shard)
  VALUES ($1, $2, $3, $4::json, $5::json, $6, $7, $8, $9,
    sagascope.shard_of(coalesce($10::text, (SELECT subject FROM sagascope.dead_letter WHERE id = $11::text))))`;

const WAKE = `SELECT pg_notify('${COMMANDS_CHANNEL}', $1), pg_notify('sagascope_change', $2)`;

/**
 * Store an operator's command, with its audit entry unless it is a dry run, and notify the workers, which alone run user code.
 *
 * @returns the command's id
 * @throws {ReplayRefusedError} if a command on a dead letter has no reason and is not a dry run
 * @throws {OperationRefusedError} likewise for a command on an instance, or if that is malformed or holds a mask
 */
export async function requestCommand(sql: SqlPool, request: CommandRequest): Promise<string> {
  const checked = checkedRequest(request);
  const { project, kind, target, parameters, dryRun, force, reason, actor } = checked;
  if ("subject" in target)
    await refuseCopiedMask(sql, { masks: suppliedMasks(parameters), subjects: [target.subject] });
  if (kind === "undo") await requireNoOlderWorkers(sql, "misread an undo");
  const id = newId();
  await sql.transaction("request command", async (tx) => {
    await tx.query("write command", INSERT_COMMAND, [
      id,
      project,
      kind,
      JSON.stringify(target),
      JSON.stringify(parameters),
      dryRun,
      force,
      reason ?? null,
      actor,
      "subject" in target ? target.subject : null,
      "letterId" in target ? target.letterId : null,
    ]);
    await appendAudit(tx, requestedAudit(id, checked));
    await tx.query("wake workers", WAKE, [project, JSON.stringify({ c: [id], a: 1 })]);
  });
  return id;
}
