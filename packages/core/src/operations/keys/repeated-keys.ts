// Which idempotency keys a repair sends again.

import { standingOf } from "../../ledger/ledger-standing.ts";
import { groupRefOf } from "../../ports/item-groups.ts";
import type { ChildLedger } from "../../ports/ledger-entry.ts";
import type { PastCall } from "../../ports/records.ts";
import { serviceOfGroup } from "../../sagas/saga-names.ts";

/** Keys of one instance. */
export interface KeysOfInstance {
  readonly machineId: string;
  readonly subject: string;
  readonly keys: readonly string[];
}

/** The keys that making a call again sends: its own, or for a `forEach`, those of its items that have not succeeded. */
export function keysOfCall(
  calls: readonly PastCall[],
  { ref, src, idempotencyKey }: Pick<PastCall, "ref" | "src" | "idempotencyKey">,
): readonly string[] {
  const own = calls.filter((call) => call.idempotencyKey === idempotencyKey);
  if (serviceOfGroup(src) !== ref) return own.some(({ child }) => child) ? [] : [idempotencyKey];
  const revisions = new Set(own.map(({ revision }) => revision));
  const items = calls.filter(
    (call) => call.ref !== ref && groupRefOf(call.ref) === ref && revisions.has(call.revision),
  );
  return [...new Map(items.map((item) => [item.ref, item])).values()]
    .filter(({ status, child }) => status !== "done" && child === undefined)
    .map((item) => item.idempotencyKey);
}

/** The keys that a restart of this saga carries over, in it and in the children that run again. */
export function keysOfRestart({
  machineId,
  subject,
  ledger,
}: Omit<ChildLedger, "phase">): readonly KeysOfInstance[] {
  const uncleared = ledger.filter((entry) => standingOf(entry) !== "cleared");
  const keys = uncleared.flatMap(({ key, child, isChildMissing }) =>
    key === undefined || child || isChildMissing ? [] : key,
  );
  const below = uncleared.flatMap(({ child }) =>
    child && child.phase !== "completed" ? keysOfRestart(child) : [],
  );
  return [{ machineId, subject, keys }, ...below];
}
