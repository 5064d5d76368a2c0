import { type ItemSettlement, itemSettlementsOf } from "../../../ports/item-groups.ts";
import type { StepCommit } from "../../../ports/step-commit.ts";
import { PAUSED_DUE_AT } from "../../paused-due-at.ts";
import { putEffect } from "../effects/put-effect.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { EffectRow } from "../rows.ts";
import { requireAll } from "./require-all.ts";
import { dropWaitingItems, reviveEffect, withdrawEffect } from "./settle-effects.ts";

type Of<Kind> = Extract<ItemSettlement, { readonly kind: Kind }>;

/** Apply the commit's settlements of `forEach` items. Must run after the commit's new calls are written. */
export function settleItems(db: MemoryDatabase, { settlements }: StepCommit): void {
  for (const settlement of itemSettlementsOf(settlements)) {
    if (settlement.kind === "items-started")
      requireAll("service call", [settlement], (started) => startItems(db, started));
    else if (settlement.kind === "item-ended") endItem(db, settlement);
    else if (settlement.kind === "items-stopped") stopItems(db, settlement);
    else if (settlement.kind === "items-revived") reviveItems(db, settlement);
    else supplyResult(db, settlement);
  }
}

function startItems(db: MemoryDatabase, started: Of<"items-started">): boolean {
  const group = db.effects.get(started.groupId);
  if (group?.status !== "pending" || String(group.token) !== started.token) return false;
  const byRef = new Map(openItemsOf(db, group).map((row) => [row.ref, row]));
  const waiting = started.waiting.flatMap((ref) => byRef.get(ref) ?? []);
  for (const [at, row] of waiting.entries()) {
    putEffect(db, { ...row, status: "waiting", items: { next: waiting[at + 1]?.id } });
  }
  putEffect(db, {
    ...group,
    items: { ...group.items, ...started.progress, next: waiting[0]?.id },
    dueAtMs: Date.parse(PAUSED_DUE_AT),
    token: group.token + 1,
    attempts: 0,
    deaths: 0,
    leasedBy: undefined,
    leasedUntilMs: undefined,
    alone: false,
  });
  if (group.items?.isStopped) for (const row of openItemsOf(db, group)) withdrawEffect(db, row);
  return true;
}

function endItem(db: MemoryDatabase, { groupId, outcome }: Of<"item-ended">): void {
  const group = db.effects.get(groupId);
  if (group?.status !== "pending") return;
  const { open = 0, succeeded = 0, failed = 0, isStopped } = group.items ?? {};
  const admitted = isStopped ? undefined : db.effects.get(String(group.items?.next));
  const items = {
    ...group.items,
    succeeded: succeeded + Number(outcome === "succeeded"),
    failed: failed + Number(outcome === "failed"),
    ...(admitted === undefined ? { open: open - 1 } : { open, next: admitted.items?.next }),
  };
  if (admitted !== undefined)
    putEffect(db, { ...admitted, status: "pending", dueAtMs: db.nowMs() });
  putEffect(db, { ...group, items, dueAtMs: items.open === 0 ? db.nowMs() : group.dueAtMs });
  if (items.open === 0) dropWaitingItems(db, group);
}

function findOpenGroup(
  db: MemoryDatabase,
  { machineId, subject, ref }: Of<"items-stopped" | "items-revived">,
): EffectRow | undefined {
  return db.openEffects
    .rows()
    .find((row) => row.machineId === machineId && row.subject === subject && row.ref === ref);
}

function reviveItems(db: MemoryDatabase, revived: Of<"items-revived">): void {
  const group = findOpenGroup(db, revived);
  if (group?.items?.isStopped) for (const row of openItemsOf(db, group)) reviveEffect(db, row);
}

function stopItems(db: MemoryDatabase, stopped: Of<"items-stopped">): void {
  const group = findOpenGroup(db, stopped);
  if (group === undefined || (group.items?.failed ?? 0) < (stopped.failedMin ?? 0)) return;
  putEffect(db, { ...group, items: { ...group.items, isStopped: true } });
  for (const row of openItemsOf(db, group)) withdrawEffect(db, row);
}

function supplyResult(db: MemoryDatabase, { effectId, output, answer }: Of<"item-supplied">): void {
  const row = db.effects.get(effectId);
  if (row === undefined) return;
  const items = { ...row.items, isSupplied: true as const, ...(answer && { answer }) };
  putEffect(db, { ...row, items, status: "done", output: JSON.stringify(output) });
}

function openItemsOf(db: MemoryDatabase, group: EffectRow): readonly EffectRow[] {
  return db.openEffects
    .rows()
    .filter(
      ({ machineId, subject, revision, ref }) =>
        machineId === group.machineId &&
        subject === group.subject &&
        revision === group.revision &&
        ref.startsWith(`${group.ref}[`),
    );
}
