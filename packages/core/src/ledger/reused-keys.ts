import type { LedgerEntry } from "../ports/ledger-entry.ts";
import type { InstanceRecord } from "../ports/records.ts";
import { type ReusedKeys, reusedKeysOf, runOf } from "../ports/saga-snapshot.ts";
import type { SagaModel } from "../sagas/saga-model.ts";
import { standingOf } from "./ledger-standing.ts";

/**
 * The keys that a restart repeats: those that may be in effect, so that a wrong guess cannot apply a step twice. A
 * cleared key is replaced, because a service would answer it with the refunded charge, the same refusal or a stale
 * reading. The key of a child saga is its subject: the parent's call restarts that child, by the same rule.
 */
export function keysToReuse(
  saga: SagaModel,
  instance: InstanceRecord,
  ledger: readonly LedgerEntry[],
): ReusedKeys {
  const uncleared = ledger.filter(isReusable);
  const byStep = saga.steps.flatMap(({ name, kind }) => {
    const own = uncleared.filter(
      ({ step, item }) => step === name && (item !== undefined) === (kind === "forEach"),
    );
    // A step with a key per attempt can repeat only one: the latest that is more than an assumption, if there is one.
    const likeliest = own.findLast(({ state }) => state !== "assumed") ?? own.at(-1);
    const keys = (kind === "forEach" ? own : [likeliest]).flatMap((entry) => entry?.key ?? []);
    // Only the snapshot records a request of an earlier run that the failed run did not reach.
    const unreached = kind === "request" ? reusedKeysOf(runOf(instance.snapshot), name) : undefined;
    const reused = unreached?.filter((id) => own.some(({ key }) => key === id)) ?? keys;
    return reused.length === 0 ? [] : [[name, reused] as const];
  });
  return Object.fromEntries(byStep);
}

/**
 * The refused `continueOn` steps that a restart does not send again, because a later step keeps its key. That step may be
 * their fallback: if the first card worked now, the order would be paid by both.
 */
export function refusalsToRepeat(
  { steps }: SagaModel,
  ledger: readonly LedgerEntry[],
): readonly { readonly step: string; readonly key: string; readonly keptStep: string }[] {
  const keepsKey = (step: string): boolean =>
    ledger.some((entry) => entry.step === step && isReusable(entry));
  return steps.flatMap(({ name: step, continueOn }, at) => {
    if (continueOn !== "refusal" || keepsKey(step)) return [];
    const { state, key } = ledger.findLast((entry) => entry.step === step) ?? {};
    const keptStep = steps.slice(at + 1).find(({ name }) => keepsKey(name))?.name;
    return state === "refused" && key && keptStep ? { step, key, keptStep } : [];
  });
}

/** A missed event is not delivered again, so no run uses its key. */
function isReusable(entry: LedgerEntry): boolean {
  return standingOf(entry) !== "cleared" && !entry.isMissed;
}
