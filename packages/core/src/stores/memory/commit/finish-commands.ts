import type { JsonObject } from "../../../kernel/json.ts";
import type { Settlement } from "../../../ports/step-commit.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { CommandRow } from "../rows.ts";
import { shardOf } from "../shard-of.ts";

type Of<Kind> = Extract<Settlement, { readonly kind: Kind }>;

/**
 * Finish a command only if it is running, so that a replay takes effect once. Also deletes the `edit` parameter, which
 * may contain secrets.
 */
export function finishCommand(db: MemoryDatabase, finished: Of<"command-finished">): boolean {
  const result = jsonCopy(finished.result);
  const { edit: _notKept, ...parameters } = db.commands.get(finished.commandId)?.parameters ?? {};
  return update(db, finished.commandId, { status: finished.status, result, parameters });
}

/**
 * Record a command's progress while the service call that it replays is in flight. The command stays open, and needs no
 * lease because the call has one.
 */
export function noteCommandProgress(
  db: MemoryDatabase,
  { commandId, progress }: Of<"effect-again" | "command-waits">,
): boolean {
  return update(db, commandId, { result: jsonCopy(progress) });
}

/** Finish a command once the call that it retried has ended. */
export function concludeCommand(
  db: MemoryDatabase,
  concluded: Omit<Of<"command-concluded">, "kind">,
): void {
  const before = db.commands.get(concluded.commandId)?.result ?? {};
  const { outcome, error } = concluded;
  const result = { ...before, outcome, ...(error && { error }) };
  update(db, concluded.commandId, { status: "done", result });
}

/** Store a follow-up command. */
export function requestResume(
  db: MemoryDatabase,
  project: string,
  { kind: _kind, commandId: id, ...request }: Of<"resume-requested">,
): void {
  db.commands.put(id, {
    ...request,
    id,
    project,
    kind: "resume",
    dryRun: false,
    force: false,
    shard: shardOf(request.target.subject),
    status: "waiting",
    requestedAtMs: db.nowMs(),
    claimedUntilMs: undefined,
    result: undefined,
  });
  db.wake(project);
}

function update(db: MemoryDatabase, id: string, changes: Partial<CommandRow>): boolean {
  const row = db.commands.get(id);
  if (row?.status !== "running") return false;
  db.commands.put(id, { ...row, ...changes, claimedUntilMs: undefined });
  return true;
}

function jsonCopy(value: object): JsonObject {
  return JSON.parse(JSON.stringify(value)) as JsonObject;
}
