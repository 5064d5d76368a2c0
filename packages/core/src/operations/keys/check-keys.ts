import { groupBy } from "../../kernel/group-by.ts";
import { keyFactsOfCall } from "../../ledger/key-facts.ts";
import { keyHistoryOf } from "../../ledger/key-history.ts";
import { callIdOf } from "../../ports/item-groups.ts";
import type { CommandRecord } from "../../ports/records.ts";
import type { ReplayOrigin } from "../../ports/step-commit.ts";
import { keyFactsByCallOf } from "../../projects/declared-keys.ts";
import { callLabel } from "../../sagas/call-labels.ts";
import { callsOf, type Member, type RepairFacts } from "../commands/repair-facts.ts";
import type { Finding } from "../findings.ts";
import { keyFindings, type Repeat, type RepeatedKey } from "./key-findings.ts";
import type { KeysOfInstance } from "./repeated-keys.ts";

/** Check the age of the keys that a repair sends again. */
export function checkKeys(
  facts: RepairFacts,
  repeated: readonly KeysOfInstance[],
  repeat: Repeat,
): readonly Finding[] {
  return keyFindings(
    repeated.flatMap((one) => repeatedKeysOf(facts.member(one), one.keys)),
    repeat,
  );
}

function repeatedKeysOf(
  member: Member | undefined,
  keys: readonly string[],
): readonly RepeatedKey[] {
  if (member?.instance === undefined || member.lookup.kind === "missing") return [];
  const { runtime } = member.lookup;
  const byKey = groupBy(callsOf(member), (call) => call.idempotencyKey);
  const answers = { letters: member.past?.letters, snapshot: member.instance.snapshot };
  return [...new Set(keys)].flatMap((key) => {
    const own = byKey.get(key) ?? [];
    const [first] = own;
    const history = keyHistoryOf(own, answers);
    if (first === undefined || history === undefined) return [];
    const { ref, src } = first;
    if (runtime.saga?.calls.get(callIdOf(ref))?.isReadOnly) return [];
    const call = member.actions?.includes(first) ? { src } : first;
    const policy = keyFactsOfCall(keyFactsByCallOf(runtime.definition), runtime.saga, call);
    return { name: callLabel(runtime.saga ? callIdOf(ref) : src), history, policy };
  });
}

/** Whether a resume or replay has the answer that its call had no effect. */
export function isChecked({ parameters }: CommandRecord): boolean {
  return parameters.answer === "no-effect";
}

/** How a resume or replay repeats its keys. */
export function repeatByCall(command: CommandRecord): Repeat {
  const isOfJob = command.parameters.jobId !== undefined;
  return { by: "call", isChecked: isChecked(command), isOfJob };
}

/** What a repeated call stores of that answer. */
export function checkedFieldOf(
  command: CommandRecord,
  now: Date,
): Pick<ReplayOrigin, "checkedAt"> | undefined {
  return isChecked(command) ? { checkedAt: now.toISOString() } : undefined;
}
