import { CANCEL_EVENT, defaultEventName } from "../../envelope/event-names.ts";
import { sagaModelOf } from "../../sagas/saga-model.ts";
import { effectFindings } from "../failures/effect-findings.ts";
import { consumersOf, parentFinding } from "../failures/restart-consumers.ts";
import { allows } from "../findings.ts";
import { answerLetter, onInstance, type SuggestedAction } from "./advice.ts";
import { remainingEffectsOf } from "./in-effect.ts";
import { isAt } from "./place.ts";
import type { InstanceFacts, SubjectFacts } from "./subject-facts.ts";

/** The answers that a restart of a failed saga lacks, and the restart. */
export function restartActions(instance: InstanceFacts): readonly SuggestedAction[] {
  const answers = remainingEffectsOf(instance, instance.ledger ?? []).flatMap(
    ({ declared, answer, letterId, standing }) => {
      // An entry that is in effect has a dead letter only if its service has contradicted the answer.
      const isLacking = declared === "resolved" || (standing === "in-effect" && !declared);
      return isLacking && !answer && letterId ? answerLetter(letterId) : [];
    },
  );
  return [...answers, onInstance("restart", instance, { kind: "restart" })];
}

/** Whether the dry run of a restart would find no effect, cancellation or other machine in its way. */
export function allowsRestart(
  facts: SubjectFacts,
  instance: InstanceFacts,
  repeat: readonly string[],
): boolean {
  const { machineId, subject, chart, ledger = [] } = instance;
  const saga = sagaModelOf(chart);
  const isCancelled = facts.events.some(
    (event) => event.subject === subject && defaultEventName(event.type) === CANCEL_EVENT,
  );
  if (saga === undefined || isCancelled || ledger.some(({ isPending }) => isPending)) return false;
  const topic = facts.machines.find((one) => one.machineId === machineId)?.topic;
  const routes = facts.routes.filter((one) => one.topic === topic && one.machineId !== machineId);
  const ofConsumers = consumersOf(chart, routes).map((one) =>
    parentFinding(one, facts.instances.find(isAt({ machineId: one.machineId, subject }))),
  );
  return allows([...effectFindings(saga, ledger, repeat), ...ofConsumers]);
}
