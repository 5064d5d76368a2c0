import { defaultEventName, isCancelOrUndo } from "../../envelope/event-names.ts";
import { refusalOf } from "../../ledger/entries/stored-refusal.ts";
import { leavesOf } from "../../ledger/ledger-standing.ts";
import { callIdOf } from "../../ports/item-groups.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import { runOf } from "../../ports/saga-snapshot.ts";
import { sagaModelOf } from "../../sagas/saga-model.ts";
import type { Consumer } from "../commands/repair-facts.ts";
import { effectFindings } from "../failures/effect-findings.ts";
import { consumersOf, keyOfConsumer, parentFinding } from "../failures/restart-consumers.ts";
import { allows } from "../findings.ts";
import { answerLetter, onInstance, type SuggestedAction } from "./advice.ts";
import type { Explanation } from "./explanation.ts";
import { type RemainingEffect, remainingEffectsOf } from "./in-effect.ts";
import { isAt } from "./place.ts";
import { childrenOf } from "./situation.ts";
import type { InstanceFacts, SubjectFacts } from "./subject-facts.ts";

/** The errors whose name alone shows a definite refusal, also for a request or in a descendant that was not read. */
const REFUSALS: readonly unknown[] = ["NonRetryableError", "Rejected", "LookupRefusedError"];

/** The answers that a restart of a failed saga lacks, and the restart. */
export function restartActions(instance: InstanceFacts): readonly SuggestedAction[] {
  return [...lackingAnswers(instance), onInstance("restart", instance, { kind: "restart" })];
}

/**
 * The cause for a machine in a dead-letter state, whose sagas have nothing open. If the failure of a saga led there, a
 * resume restarts that saga, which needs its answers first.
 */
export function stoppedByChild<Cause extends Explanation>(
  facts: SubjectFacts,
  machine: InstanceFacts,
  cause: Cause,
): Cause & { readonly actions?: readonly SuggestedAction[] | undefined } {
  const letter = facts.letters.find(({ id }) => id === cause.problem.letterId);
  const child = childrenOf(facts, machine)
    .map(({ instance }) => instance)
    .toSorted((one, other) => one.startedAt.getTime() - other.startedAt.getTime())
    .findLast(({ phase }) => phase === "compensated" || phase === "cancelled");
  if (letter?.errorName !== "ChildSagaError" || child?.reading === undefined) return cause;
  const actions = lackingAnswers(child);
  const { saga, ledger } = child.reading;
  const isBarred = actions.length === 0 && !allows(effectFindings(saga, ledger, []));
  const isRetryRefused = isBarred || isRefusedAgain(facts, child);
  return { ...cause, problem: { ...cause.problem, isRetryRefused }, actions };
}

/** Whether a saga has been restarted, and a service has definitely refused a step of the new run. */
export function isRefusedAgain(facts: SubjectFacts, { reading }: InstanceFacts): boolean {
  if (!reading || !runOf(reading.instance.snapshot)?.isRestarted) return false;
  return leavesOf(reading.ledger).some(
    ({ entry, path }) =>
      [...path, entry].every(({ isSuperseded }) => !isSuperseded) &&
      wasRefused(entry, facts.instances.find(isAt(path.at(-1)?.child ?? reading.instance))),
  );
}

/** An entry loses the state `refused` once it is compensated, and then only its errors show the refusal. */
function wasRefused(
  { state, error, step, key }: LedgerEntry,
  owner: InstanceFacts | undefined,
): boolean {
  if (state === "refused" || REFUSALS.includes(error?.name)) return true;
  if (error === undefined) return false;
  const last = owner?.reading?.records.calls
    .findLast(({ ref, idempotencyKey }) => idempotencyKey === key && callIdOf(ref) === step)
    ?.errors.at(-1);
  return last !== undefined && refusalOf(last) === "definite";
}

function lackingAnswers(instance: InstanceFacts): readonly SuggestedAction[] {
  return remainingEffectsOf(instance, instance.ledger ?? [])
    .filter(lacksAnswer)
    .map(({ letterId }) => answerLetter(letterId));
}

/** Whether a restart needs an answer to the effect's dead letter, although that is resolved. */
export function lacksAnswer(
  effect: RemainingEffect,
): effect is RemainingEffect & { readonly letterId: string } {
  const { declared, answer, letterId, standing } = effect;
  // An entry that is in effect has a dead letter only if its service has contradicted the answer.
  const isLacking = declared === "resolved" || (standing === "in-effect" && !declared);
  return isLacking && !answer && letterId !== undefined;
}

/** Whether the dry run of a restart would find no effect, cancellation or other machine in its way. */
export function allowsRestart(
  facts: SubjectFacts,
  instance: InstanceFacts,
  repeat: readonly string[],
): boolean {
  const { subject, chart, ledger = [] } = instance;
  const saga = sagaModelOf(chart);
  const isCancelled = facts.events.some(
    (event) => event.subject === subject && isCancelOrUndo(defaultEventName(event.type)),
  );
  if (saga === undefined || isCancelled || ledger.some(({ isPending }) => isPending)) return false;
  const known = [...facts.instances, ...(facts.consumers ?? [])];
  const ofConsumers = consumersIn(facts, instance).map((one) => {
    const key = keyOfConsumer(one);
    return parentFinding(one, key && known.find(isAt(key)));
  });
  return allows([...effectFindings(saga, ledger, repeat), ...ofConsumers]);
}

/** The consumers that a restart of the saga depends on. */
export function consumersIn(
  { machines, routes }: Pick<SubjectFacts, "machines" | "routes">,
  saga: InstanceFacts,
): readonly Consumer[] {
  const topic = machines.find(({ machineId }) => machineId === saga.machineId)?.topic;
  return consumersOf({ ...saga, snapshot: saga.reading?.instance.snapshot }, topic, routes);
}
