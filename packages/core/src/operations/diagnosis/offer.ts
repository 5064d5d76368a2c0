// Advice is offered only if its dry run would allow it. The checks here are the dry run's own functions.

import { whyTooLate } from "../../instances/cancel-saga.ts";
import type { SagaLedger } from "../../ledger/entries/saga-ledger.ts";
import type { Answer } from "../../ports/ledger-entry.ts";
import { seenOf, targetsOf } from "../commands/seen-facts.ts";
import { allows } from "../findings.ts";
import { abandonFindings } from "../instances/plan-abandon-pivot.ts";
import { checkSkipAnswer } from "../instances/skip-answer.ts";
import { isRecordable } from "../ledger/record-findings.ts";
import { letterEntryOf } from "../letters/letter-entry.ts";
import { letterAnswerFindings } from "../letters/plan-resolution.ts";
import { undoFindings } from "../letters/undo-findings.ts";
import { onInstance, type SuggestedAction, type SuggestedRequest, withAnswer } from "./advice.ts";
import type { RemainingEffect } from "./in-effect.ts";
import { reachesExpiredKey } from "./key-advice.ts";
import { isAt } from "./place.ts";
import { allowsRestart } from "./restart-advice.ts";
import type { InstanceFacts, SubjectFacts } from "./subject-facts.ts";

/** What a request acts on. Of a descendant that is not diagnosed itself, only the `reading` is known. */
interface Target {
  readonly instance?: InstanceFacts | undefined;
  readonly reading?: SagaLedger | undefined;
}

/** The actions and answers that are allowed, each bound to the facts on which it is offered. */
export function offer(
  facts: SubjectFacts,
  actions: readonly SuggestedAction[],
): readonly SuggestedAction[] {
  return actions.flatMap((action) => {
    const { request } = action;
    if (repeatsOvertakenAction(facts, request)) return [];
    const target = targetOf(facts, request);
    if (target === undefined) return action;
    const isAllowed = (answer?: Answer): boolean =>
      passes(facts, target, answer ? withAnswer(action, answer) : request);
    const answers = action.answers?.filter(isAllowed);
    if (answers ? answers.length === 0 : !isAllowed()) return [];
    return { ...action, ...(answers && { answers }), request: bound(target, request) };
  });
}

/** A step that is or may still be in effect, with the action that the diagnosis offers for it. */
export interface DiagnosedEffect extends RemainingEffect {
  /** The action for an operator who has undone the step by hand; absent if its dry run would refuse that. */
  readonly record?: SuggestedAction | undefined;
}

/** An effect with the action that records it as undone by hand, if that is allowed. */
export function withRecordAction(facts: SubjectFacts, effect: RemainingEffect): DiagnosedEffect {
  const { step, key: entry = step, standing } = effect;
  // Offer nothing for an effect in doubt if its saga's records were not loaded, as for a child saga without open work.
  if (!facts.instances.find(isAt(effect))?.reading && standing === "in-doubt") return effect;
  const action = onInstance("record", effect, { kind: "record", entry, answer: "undone" });
  const [record] = offer(facts, [action]);
  return record ? { ...effect, record } : effect;
}

function repeatsOvertakenAction({ letters }: SubjectFacts, request: SuggestedRequest): boolean {
  const letterId =
    request.kind === "instance"
      ? request.action.kind === "resume" && request.action.letterId
      : request.kind === "replay" && request.target.letterId;
  return letters.some(({ id, isOvertaken }) => isOvertaken && id === letterId);
}

function targetOf(facts: SubjectFacts, request: SuggestedRequest): Target | undefined {
  const instance = instanceOf(facts, request);
  if (instance !== undefined) return { instance, reading: instance.reading };
  if (request.kind === "instance") return undefined;
  const reading = facts.letterOwners?.get(request.target.letterId);
  return reading && { reading };
}

function instanceOf(
  { instances }: SubjectFacts,
  request: SuggestedRequest,
): InstanceFacts | undefined {
  if (request.kind === "instance") return instances.find(isAt(request.target));
  const { letterId } = request.target;
  return instances.find(({ reading }) =>
    reading?.records.letters.some(({ id }) => id === letterId),
  );
}

function passes(
  facts: SubjectFacts,
  { instance, reading }: Target,
  request: SuggestedRequest,
): boolean {
  if (instance && request.kind === "instance" && request.action.kind === "restart")
    return allowsRestart(facts, instance, request.action.repeat ?? []);
  const kind = request.kind === "instance" ? request.action.kind : request.kind;
  const isRetry = ["resume", "replay"].includes(kind);
  if (instance && isRetry && reachesExpiredKey(facts, instance, repairOf(request))) return false;
  if (reading === undefined) return true;
  const targets = targetsOf(reading, repairOf(request));
  if (facts.isPartial && targets.some(({ isChildMissing }) => isChildMissing)) return false;
  if (request.kind !== "instance") {
    if (request.kind === "lookup") return true;
    const found = letterEntryOf(reading, request.target.letterId);
    if (request.kind === "replay") return allows(undoFindings(found));
    return !found || !request.answer || allows(letterAnswerFindings(found, request.answer));
  }
  const { action } = request;
  if (action.kind === "skip" && action.answer && action.call)
    return allows(checkSkipAnswer(reading, action.call, action.answer).findings);
  if (action.kind === "record") return isRecordable(reading, action.entry);
  if (action.kind !== "compensate") return true;
  return action.abandonPivot
    ? allows(abandonFindings(reading, action.answer))
    : whyTooLate(reading.saga, reading.instance.snapshot) === undefined;
}

function bound({ instance, reading }: Target, request: SuggestedRequest): SuggestedRequest {
  const seen = reading && seenOf(reading, repairOf(request));
  if (request.kind !== "instance")
    return seen ? { ...request, target: { ...request.target, seen } } : request;
  const { target, action } = request;
  if (seen !== undefined) return { ...request, target: { ...target, seen } };
  // A second event or result would complete the next step that waits for one.
  const isRepeatable = action.kind !== "send" && action.kind !== "skip";
  return isRepeatable
    ? request
    : { ...request, action: { ...action, ifRevision: instance?.revision } };
}

function repairOf(request: SuggestedRequest): Parameters<typeof seenOf>[1] {
  return request.kind === "instance" ? request.action : request.target.letterId;
}
