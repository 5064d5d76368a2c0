import { ownSubject } from "../kernel/share.ts";
import type { MachineRuntime } from "../planner/machines/machine-runtime.ts";
import type { PlanEnvironment } from "../planner/plan-environment.ts";
import { findChild } from "../planner/saga/child-links.ts";
import { keyPolicyOf } from "../planner/saga/key-policy.ts";
import type { LaneStore } from "../ports/engine-store.ts";
import type { ItemRecord } from "../ports/item-groups.ts";
import { reliesOnOperator, runOf } from "../ports/saga-snapshot.ts";

/** How many child sagas are held in memory at a time. */
const BATCH_SIZE = 100;

/** A `forEach` whose items have ended. `src` is the service of one item. */
interface Group {
  readonly runtime: MachineRuntime;
  readonly ref: string;
  readonly src: string;
  readonly items: readonly ItemRecord[];
}

/** Whether the result of an item rests on an operator's statement that its provider may still contradict. */
export async function groupReliesOnOperator(
  { env, lanes }: { readonly env: PlanEnvironment; readonly lanes: Pick<LaneStore, "load"> },
  { runtime, ref, src, items }: Group,
): Promise<boolean> {
  const machineId = findChild(runtime, src)?.machineId;
  if (machineId === undefined)
    return items.some((one) => one.isSupplied) && keyPolicyOf(runtime, ref)?.pending !== undefined;
  for (let from = 0; from < items.length; from += BATCH_SIZE) {
    const keys = items
      .slice(from, from + BATCH_SIZE)
      .map(({ idempotencyKey }) => ({ machineId, subject: ownSubject(env.share, idempotencyKey) }));
    const loaded = await lanes.load(keys, []);
    if (keys.some((key) => reliesOnOperator(runOf(loaded.instance(key)?.snapshot)))) return true;
  }
  return false;
}
