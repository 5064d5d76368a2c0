import { groupBy } from "../../kernel/group-by.ts";
import { keyHistoryOf } from "../../planner/saga/key-history.ts";
import { keyPolicyOf } from "../../planner/saga/key-policy.ts";
import { callIdOf } from "../../ports/item-groups.ts";
import type { CommandRecord } from "../../ports/records.ts";
import type { ReplayOrigin } from "../../ports/step-commit.ts";
import { keyFactsOf } from "../../projects/declared-keys.ts";
import { callLabel } from "../../sagas/call-labels.ts";
import type { Finding } from "../findings.ts";
import type { OperationDependencies } from "../operation-dependencies.ts";
import { keyFindings, type Repeat, type RepeatedKey } from "./key-findings.ts";
import { isKeptKey, type KeysOfInstance } from "./repeated-keys.ts";

/**
 * Check the age of the keys that a repair sends again.
 *
 * @throws {StoreUnavailableError} if the store cannot be reached
 */
export async function checkKeys(
  deps: OperationDependencies,
  repeated: readonly KeysOfInstance[],
  repeat: Repeat,
): Promise<readonly Finding[]> {
  const keys: RepeatedKey[] = [];
  for (const one of repeated) if (one.keys.length > 0) keys.push(...(await loadKeys(deps, one)));
  return keyFindings(keys, repeat);
}

async function loadKeys(
  { lanes, env, prepareCharts }: OperationDependencies,
  at: KeysOfInstance,
): Promise<readonly RepeatedKey[]> {
  const calls = (await lanes.findKeyCalls?.(at, at.keys)) ?? [];
  const histories = [...groupBy(calls, (call) => call.idempotencyKey).values()].flatMap((own) => {
    const history = keyHistoryOf(own);
    return history?.mayHaveTakenEffect
      ? { history, own, ref: own[0]?.ref ?? "", src: own[0]?.src ?? "" }
      : [];
  });
  const instance = histories.length > 0 ? (await lanes.load([at], [])).instance(at) : undefined;
  if (instance === undefined) return [];
  await prepareCharts([instance.chartId]);
  const lookup = env.machines.version(at.machineId, instance.chartId);
  if (lookup.kind === "missing") return [];
  const { runtime } = lookup;
  const letters = (await lanes.findPastLetters?.(at)) ?? [];
  return histories
    .filter(({ ref }) => !runtime.saga?.calls.get(callIdOf(ref))?.isReadOnly)
    .map(({ history, own, ref, src }) => ({
      name: callLabel(runtime.saga ? callIdOf(ref) : src),
      history,
      isKept: isKeptKey(own, letters),
      policy: keyFactsOf(keyPolicyOf(runtime, ref)),
    }));
}

/** Whether a resume or replay has the answer that its call had no effect. */
export function isChecked({ parameters }: CommandRecord): boolean {
  return parameters.answer === "no-effect";
}

/** What a repeated call stores of that answer. */
export function checkedFieldOf(
  command: CommandRecord,
  now: Date,
): Pick<ReplayOrigin, "checkedAt"> | undefined {
  return isChecked(command) ? { checkedAt: now.toISOString() } : undefined;
}
