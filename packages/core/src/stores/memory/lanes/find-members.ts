import type { FamilyMember } from "../../../ports/records.ts";
import type { MemberKey } from "../../../ports/step-commit.ts";
import { LOOKUP_PREFIX, stepOfCompensation } from "../../../sagas/saga-names.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import { findWork } from "../operations/find-work.ts";
import type { EffectRow } from "../rows.ts";
import { keyOf } from "../table.ts";
import { loadWork } from "./load-work.ts";
import { findOwnPast, toPastCall } from "./read-ledger.ts";

/** See `LaneStore.findMembers`. */
export function findMember(db: MemoryDatabase, project: string, key: MemberKey): FamilyMember {
  const instance = loadWork(db, [key], []).instance(key);
  const work = findWork(db, project, key);
  const finishedAtMs = db.instances.get(keyOf(key.machineId, key.subject))?.finishedAtMs;
  const finishedMsAgo = finishedAtMs === undefined ? undefined : db.nowMs() - finishedAtMs;
  const member = { ...key, instance, work, finishedMsAgo, version: versionOf(db, key) };
  if (key.callKey !== undefined) {
    const calls = work.calls.filter(({ idempotencyKey }) => idempotencyKey === key.callKey);
    return { ...member, work: { calls, timers: [], letters: [] }, past: undefined, actions: [] };
  }
  const actions = callsOf(db, key)
    .filter(({ kind, ref }) => kind === "action" && stepOfCompensation(ref) === undefined)
    .filter(({ ref }) => !ref.startsWith(LOOKUP_PREFIX))
    .map((row) => toPastCall(db, row));
  return { ...member, past: findOwnPast(db, key), actions };
}

/** See `FamilyMember.version`. */
export function versionOf(db: MemoryDatabase, key: MemberKey): string {
  const calls = callsOf(db, key).flatMap(({ id, status, commandId, late, found, notes, items }) => {
    const facts = [commandId, late, found, notes, items?.isSupplied, items?.answer];
    const isTroubled = status === "dead" || facts.some((fact) => fact !== undefined);
    return isTroubled ? JSON.stringify([id, status, facts]) : [];
  });
  const letters = db.letters
    .rows()
    .filter(({ consumer, subject }) => consumer === key.machineId && subject === key.subject)
    .filter(({ source }) => source === "effect" || source === "state")
    .map((row) => JSON.stringify([row.id, row.occurrences, row.resolution, row.sentOccurrence]));
  const { undoneByHand } = db.instances.get(keyOf(key.machineId, key.subject)) ?? {};
  return [...calls, ...letters, JSON.stringify(undoneByHand) ?? ""].sort().join("");
}

function callsOf(db: MemoryDatabase, { machineId, subject, callKey }: MemberKey): EffectRow[] {
  return db.effects
    .rows()
    .filter((row) => row.subject === subject && row.machineId === machineId)
    .filter(({ idempotencyKey }) => (callKey ?? idempotencyKey) === idempotencyKey);
}
