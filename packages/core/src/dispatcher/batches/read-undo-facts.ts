import { childKeysIn } from "../../ledger/ledger-standing.ts";
import type { PlanEnvironment } from "../../planner/plan-environment.ts";
import { type UndoFacts, undoMemberOf } from "../../planner/saga/decide-undo.ts";
import type { LaneStore } from "../../ports/engine-store.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import type { FamilyMember, InstanceRecord } from "../../ports/records.ts";

interface UndoReaders {
  readonly env: Pick<PlanEnvironment, "machines">;
  readonly store: Pick<LaneStore, "load">;
  readonly prepareCharts: (chartIds: readonly number[]) => Promise<void>;
}

/**
 * Load the remaining facts that `decideUndo` needs for a `client.undo` event: the child sagas and their code.
 *
 * @param line - the instance and its ancestors, from the root down
 * @throws {StoreUnavailableError} if the store cannot be reached
 */
export async function readUndoFacts(
  { env, store, prepareCharts }: UndoReaders,
  instance: InstanceRecord,
  line: readonly FamilyMember[],
  ledger: readonly LedgerEntry[] = [],
): Promise<UndoFacts> {
  const keys = childKeysIn(ledger);
  const loaded = keys.length === 0 ? undefined : await store.load(keys, []);
  await prepareCharts([...new Set(keys.flatMap((key) => loaded?.instance(key)?.chartId ?? []))]);
  return {
    ...undoMemberOf(env.machines, instance),
    ledger,
    calls: line.at(-1)?.past?.calls ?? [],
    finishedMsAgo: line.at(-1)?.finishedMsAgo ?? 0,
    root: line.length > 1 ? line[0] : undefined,
    descendant(key) {
      const child = loaded?.instance(key);
      return child && undoMemberOf(env.machines, child);
    },
  };
}
