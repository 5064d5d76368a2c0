import { newId } from "../../../kernel/ids.ts";
import type { JsonObject } from "../../../kernel/json.ts";
import {
  type CommandRequest,
  checkedRequest,
  requestedAudit,
} from "../../../operations/commands/command-request.ts";
import type { CommandTarget } from "../../../ports/records.ts";
import { appendAudit } from "../audit/append-audit.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import { shardOf } from "../shard-of.ts";

/**
 * Store an operator command, with its audit entry unless it is a dry run, and wake the workers.
 *
 * @returns the command's id
 * @throws {ReplayRefusedError} if a real request on a dead letter has no reason
 * @throws {OperationRefusedError} if a request on an instance lacks a required reason, or is malformed
 */
export function requestCommand(db: MemoryDatabase, request: CommandRequest): string {
  const checked = checkedRequest(request);
  const id = newId();
  const { project, kind, target, parameters, dryRun, force, reason, actor } = checked;
  const letter =
    "letterId" in target ? db.letters.rows().find((row) => row.id === target.letterId) : undefined;
  db.transaction(() => {
    db.commands.put(id, {
      id,
      project,
      kind,
      target,
      parameters: JSON.parse(JSON.stringify(parameters)) as JsonObject,
      dryRun,
      force,
      ...(reason === undefined ? {} : { reason }),
      actor,
      shard: shardFor(db, target),
      status: "waiting",
      requestedAtMs: db.nowMs(),
      knownOccurrences: letter?.occurrences,
      claimedUntilMs: undefined,
      result: undefined,
    });
    appendAudit(db, requestedAudit(id, checked));
    db.wake(project);
  });
  return id;
}

/** The shard of the command's lane; undefined if the dead letter does not exist. */
function shardFor(db: MemoryDatabase, { letterId, subject }: CommandTarget): number | undefined {
  const found = subject ?? db.letters.rows().find(({ id }) => id === letterId)?.subject;
  return found === undefined ? undefined : shardOf(found);
}
