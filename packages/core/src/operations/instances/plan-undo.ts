import { UNDO_EVENT } from "../../envelope/event-names.ts";
import type { JsonObject } from "../../kernel/json.ts";
import { decideUndo, NOT_A_SAGA, UNDO_NEEDS_UPGRADE } from "../../planner/saga/decide-undo.ts";
import type { InstanceRecord } from "../../ports/records.ts";
import {
  hasAcceptedCancellation,
  hasAcceptedUndo,
  hasFailedToCompensate,
} from "../../sagas/saga-state.ts";
import { type RepairFacts, undoFactsOf } from "../commands/repair-facts.ts";
import { type Finding, finding } from "../findings.ts";
import {
  type ActionContext,
  commonFindings,
  type InstancePlan,
  versionFinding,
} from "./action-context.ts";
import type { UndoAction } from "./instance-action.ts";
import { compensationFindings } from "./plan-compensate.ts";
import { planCheckedEvent } from "./plan-send.ts";

const CHECK_OF_CAUSE = {
  child: "Parent",
  terminated: "Instance",
  code: "Version",
  pivot: "Pivot",
  step: "Not compensated",
  window: "Undo window",
} as const;

/** Undo a saga as `client.undo` does. */
export function planUndo(situation: ActionContext<UndoAction>, facts: RepairFacts): InstancePlan {
  const { reason } = situation.command;
  const payload: JsonObject = reason === undefined ? {} : { reason };
  const findings = [...commonFindings(situation), ...undoFindings(situation, facts)];
  return planCheckedEvent(situation, { type: UNDO_EVENT, payload }, findings);
}

function undoFindings(situation: ActionContext, facts: RepairFacts): readonly Finding[] {
  const { env, instance, lookup, read } = situation;
  const ofUndo = undoFactsOf(env.machines, facts, instance);
  if (!read || !ofUndo) return [finding("Saga", "refusal", NOT_A_SAGA)];
  if (env.canKeepEvents?.() !== true) return [finding("Store", "refusal", UNDO_NEEDS_UPGRADE)];
  const decision = decideUndo(ofUndo);
  if (decision.kind === "unneeded") return [finding("Saga", "refusal", whyUnneeded(instance))];
  const weight =
    decision.kind === "refused" && decision.cause === "window" ? "forcible" : "refusal";
  const refusals =
    decision.kind === "refused"
      ? [finding(CHECK_OF_CAUSE[decision.cause], weight, decision.why)]
      : [];
  if (lookup.kind === "missing" || refusals[0]?.weight === "refusal") return refusals;
  return [
    versionFinding(lookup),
    ...refusals,
    ...compensationFindings(situation, lookup.runtime, read.saga),
  ];
}

function whyUnneeded(instance: InstanceRecord): string {
  if (hasFailedToCompensate(instance))
    return "a compensation of the saga has failed: resume the saga to retry it";
  const { status, snapshot } = instance;
  const tense = status === "active" ? "is already being" : "was already";
  if (hasAcceptedUndo(snapshot)) return `the saga ${tense} undone`;
  if (hasAcceptedCancellation(snapshot)) return `the saga ${tense} cancelled`;
  return `the saga has failed, and ${tense} compensated`;
}
