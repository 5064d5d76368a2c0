import { WITHDRAWN_QUEUE } from "../../../ports/call-limits.ts";
import { ENDING, endsInRefusal, isEnding, neverConnected } from "../../../ports/ending-calls.ts";
import type { Settlement, StepCommit } from "../../../ports/step-commit.ts";
import { PAUSED_DUE_AT_MS, putEffect } from "../effects/put-effect.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { EffectRow, EffectStatus } from "../rows.ts";
import { concludeCommand } from "./finish-commands.ts";

type Of<Kind> = Extract<Settlement, { readonly kind: Kind }>;
type Ended = Of<"effect-done"> | Of<"effect-failed" | "effect-dead">;

const STATUS = { "effect-done": "done", "effect-failed": "failed", "effect-dead": "dead" } as const;
/**
 * The statuses of calls that are cancelled when their state is exited. `dead` is included because an operator could
 * otherwise still retry the dead-lettered call.
 */
const CANCELLABLE: ReadonlySet<EffectStatus> = new Set(["pending", "dead"]);

/** Record a call's outcome, but only if the call is still pending and its lease token matches. */
export function endEffect(db: MemoryDatabase, ended: Ended): boolean {
  const row = db.effects.get(ended.effectId);
  if (row?.status !== "pending" || String(row.token) !== ended.token) return false;
  putEffect(db, {
    ...row,
    status: STATUS[ended.kind],
    ...(ended.kind === "effect-done"
      ? { output: JSON.stringify(ended.output) }
      : { errors: ended.errors }),
    leasedBy: undefined,
    leasedUntilMs: undefined,
    alone: false,
  });
  return true;
}

/**
 * Restart a dead-lettered call with the same idempotency key. The operator command that requested the retry waits for
 * the outcome.
 */
export function startEffectAgain(db: MemoryDatabase, again: Of<"effect-again">): boolean {
  const row = db.effects.get(again.effectId);
  if (row?.status !== "dead") return false;
  putEffect(db, {
    ...row,
    status: "pending",
    attempts: 0,
    dueAtMs: db.nowMs(),
    commandId: again.commandId,
    replay: again.replay,
    accepted: undefined,
    leasedBy: undefined,
    leasedUntilMs: undefined,
  });
  return true;
}

/** Reopen a dead-lettered call, which the same commit then ends. */
export function reopenEffect(db: MemoryDatabase, reopening: Of<"effect-reopened">): boolean {
  const { effectId, expectedCommandId, commandId, replay } = reopening;
  const row = db.effects.get(effectId);
  if (row?.status !== "dead" || row.commandId !== expectedCommandId) return false;
  putEffect(db, { ...row, status: "pending", commandId, replay });
  return true;
}

/** Cancel a call for an operator, provided that its status has not changed since it was read. */
export function cutEffect(db: MemoryDatabase, cut: Of<"effect-cut">): boolean {
  const row = db.effects.get(cut.effectId);
  if (row?.status !== cut.status) return false;
  if (cut.token !== undefined && cut.token !== String(row.token)) return false;
  putEffect(db, { ...row, status: "cancelled", leasedBy: undefined, leasedUntilMs: undefined });
  if (row.items?.total !== undefined) dropWaitingItems(db, row);
  return true;
}

/** Park a call until its child saga ends, provided that its lease token matches. */
export function parkChildCall(db: MemoryDatabase, awaited: Of<"child-awaited">): boolean {
  const row = db.effects.get(awaited.effectId);
  if (row?.status !== "pending" || String(row.token) !== awaited.token) return false;
  const staysDue = !awaited.isCancelling && row.queue === WITHDRAWN_QUEUE;
  putEffect(db, {
    ...row,
    progress: JSON.stringify(awaited.progress),
    dueAtMs: staysDue ? db.nowMs() : PAUSED_DUE_AT_MS,
    token: row.token + 1,
    attempts: 0,
    deaths: 0,
    leasedBy: undefined,
    leasedUntilMs: undefined,
    alone: false,
  });
  return true;
}

/** Make the parked call of an ended child due. */
export function wakeChildCall(db: MemoryDatabase, { effectId, isGone }: Of<"child-ended">): void {
  const row = db.effects.get(effectId);
  if (row?.status !== "pending" || row.dueAtMs !== PAUSED_DUE_AT_MS || row.progress === undefined)
    return;
  const progress = isGone
    ? JSON.stringify({ ...JSON.parse(row.progress), isErased: true })
    : row.progress;
  putEffect(db, { ...row, progress, dueAtMs: db.nowMs() });
}

/** Delete the items of a `forEach` group that have not been admitted yet. */
export function dropWaitingItems(db: MemoryDatabase, group: EffectRow): void {
  const nextOf = (row: EffectRow) => db.effects.get(String(row.items?.next));
  for (let row = nextOf(group); row !== undefined; row = nextOf(row)) {
    db.effects.remove(String(row.id));
  }
}

/** Apply the commit's `effect-withdrawn` and `effect-revived` settlements. Must run after the commit's new calls are written. */
export function withdrawEffects(db: MemoryDatabase, commit: StepCommit): void {
  for (const settlement of commit.settlements) {
    if (settlement.kind !== "effect-withdrawn" && settlement.kind !== "effect-revived") continue;
    for (const row of db.openEffects.rows()) {
      const isOwn = row.machineId === commit.machineId && row.subject === commit.subject;
      if (!isOwn || row.kind !== "invoke" || row.ref !== settlement.ref) continue;
      if (settlement.kind === "effect-withdrawn") withdrawEffect(db, row);
      else if (!settlement.onlyIfRefused || endsInRefusal(row) || neverConnected(row))
        reviveEffect(db, row);
    }
  }
}

/**
 * Move a pending call to the withdrawn queue. A dead-lettered call stays in its own queue, so that it can be replayed.
 */
export function withdrawEffect(db: MemoryDatabase, row: EffectRow): void {
  if (row.status !== "pending") return;
  putEffect(db, { ...row, queue: WITHDRAWN_QUEUE, dueAtMs: Math.min(row.dueAtMs, db.nowMs()) });
}

/** Make a dead-lettered call pending, so that a worker ends it; see {@link ENDING}. */
export function reviveEffect(db: MemoryDatabase, row: EffectRow): void {
  if (row.status !== "dead" || isEnding(row)) return;
  putEffect(db, {
    ...row,
    status: "pending",
    queue: WITHDRAWN_QUEUE,
    dueAtMs: db.nowMs(),
    accepted: undefined,
    attempts: Math.max(0, row.attempts - 1),
    commandId: undefined,
    replay: ENDING,
  });
}

/**
 * Cancel the open calls of exited states. The result of a call that is already in flight is recorded as a late result.
 */
export function cancelEffects(
  db: MemoryDatabase,
  lane: { readonly machineId: string; readonly subject: string },
  refs: readonly string[],
): void {
  if (refs.length === 0) return;
  for (const row of db.openEffects.rows()) {
    const isMeant =
      row.machineId === lane.machineId &&
      row.subject === lane.subject &&
      row.kind === "invoke" &&
      refs.includes(row.ref) &&
      CANCELLABLE.has(row.status);
    if (!isMeant) continue;
    putEffect(db, { ...row, status: "cancelled" });
    const { leasedUntilMs } = row;
    const wasAttempted = leasedUntilMs !== undefined || row.deaths + row.errors.length > 0;
    if (wasAttempted && db.abandonedCalls.get(String(row.id)) === undefined) {
      const ending = leasedUntilMs === undefined ? "stopped" : "running";
      const times = { sinceMs: db.nowMs(), dueAtMs: leasedUntilMs ?? db.nowMs() };
      db.abandonedCalls.put(String(row.id), { ending, ...times });
    }
    // A replay command that retried this call is concluded too.
    if (row.commandId !== undefined) {
      concludeCommand(db, { commandId: row.commandId, outcome: "cancelled" });
    }
  }
}
