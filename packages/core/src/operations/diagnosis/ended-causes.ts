import { LATE_COMPENSATION } from "../../dead-letters/saga-errors.ts";
import { keyOfChild } from "../../kernel/share.ts";
import { isConfirmed, remainsInEffect } from "../../ledger/ledger-standing.ts";
import { findStep, sagaModelOf } from "../../sagas/saga-model.ts";
import { hasFailedToCompensate } from "../../sagas/saga-state.ts";
import { successorOf } from "../ledger/answer-findings.ts";
import type { FoundCause } from "./diagnosis.ts";
import type { Situation } from "./explanation.ts";
import { letterCause, type OwnCause } from "./letter-causes.ts";
import { heldCause, type Inquiry, locate, throughChild } from "./own-causes.ts";
import { isAt, type Position } from "./place.ts";
import { restartActions } from "./restart-advice.ts";
import { childrenOf } from "./situation.ts";
import type { InstanceFacts, LetterFacts, SubjectFacts } from "./subject-facts.ts";

/**
 * What an instance that has ended has left open, in itself and in its descendants, or else how it ended. A step whose
 * child has something open is no cause of its own, even if an earlier release wrote a dead letter for it.
 */
export function endedCauses(
  facts: Inquiry,
  at: Situation,
  instance: InstanceFacts,
): readonly FoundCause[] {
  const below = openInChildren(facts, at, instance);
  const step = instance.failure?.failedCompensation?.step;
  const isOwn =
    hasFailedToCompensate(instance) &&
    step !== undefined &&
    !below.some(({ links: [link] }) => link?.kind === "child" && link.step === step);
  const open = [
    ...(isOwn ? [locate(at, failedCompensation(facts, instance, step))] : []),
    ...unknownOutcomes(facts, at, instance, below),
    ...(instance.heldBecause === undefined
      ? followedKeys(instance).map((cause) => locate(at, cause))
      : [heldCause(at, instance, instance.heldBecause)]),
  ];
  // A replay can be refused until the saga's own compensations have run.
  const rank = ({ problem }: FoundCause): number => Number(problem.kind !== "compensation-failed");
  return open.length > 0
    ? open.sort((one, other) => rank(one) - rank(other))
    : [locate(at, ending(at, instance))];
}

/** What the children that an active instance no longer waits for have left open, and its own unknown outcomes. */
export function leftOpen(
  facts: Inquiry,
  at: Situation,
  instance: InstanceFacts,
): readonly FoundCause[] {
  return unknownOutcomes(facts, at, instance, openInChildren(facts, at, instance));
}

function openInChildren(
  facts: Inquiry,
  at: Situation,
  parent: InstanceFacts,
): readonly FoundCause[] {
  return childrenOf(facts, parent)
    .filter(({ instance }) => !parent.calls.some(({ child }) => child && isAt(instance)(child)))
    .flatMap(({ instance, ...place }) =>
      facts
        .causesOfChild(instance)
        .filter(({ status }) => status !== "finished")
        .map((cause) => throughChild(at, place, asDuplicate(parent, instance, cause))),
    );
}

/** The effects of a child that another child has replaced are duplicates. */
function asDuplicate(
  { ledger = [] }: InstanceFacts,
  child: Position,
  cause: FoundCause,
): FoundCause {
  const entry = ledger.find(({ key }) => key === keyOfChild(child.subject));
  const { problem } = cause;
  return problem.kind === "unknown-outcome" && entry && successorOf(ledger, entry)
    ? { ...cause, problem: { ...problem, isDuplicate: true } }
    : cause;
}

/** The causes `below`, followed by the instance's unknown outcomes that they do not explain. */
function unknownOutcomes(
  facts: SubjectFacts,
  at: Situation,
  instance: InstanceFacts,
  below: readonly FoundCause[],
): FoundCause[] {
  const openChildren = new Set(below.map((cause) => (cause.links[1] ?? cause).at.subject));
  const own = facts.letters
    .filter(isAt(instance))
    .filter(({ reason }) => reason === "unknown_outcome")
    .map((letter) => locate(at, unknownOutcome(instance, letter)))
    .filter(({ problem: { key } }) => key === undefined || !openChildren.has(key))
    .sort((one, other) => (one.problem.item ?? 0) - (other.problem.item ?? 0));
  return [...below, ...own];
}

/** An unknown outcome needs no operator while a replay is compensating it. */
function unknownOutcome(instance: InstanceFacts, letter: LetterFacts): OwnCause {
  const cause = letterCause(letter, instance);
  const entry = instance.ledger?.find(({ deadLetterId }) => deadLetterId === letter.id);
  if (!entry?.isPending || entry.compensation === undefined) return cause;
  const { step, item, key, compensation } = entry;
  const error = compensation.error?.message;
  return {
    status: error === undefined ? "running" : "retrying",
    root: cause.root,
    problem: {
      kind: "call",
      src: step,
      step,
      item,
      isCompensation: true,
      key,
      error,
      letterId: letter.id,
    },
  };
}

/** The keys that a provider has accepted and not decided, although their calls have ended. */
function followedKeys({ ledger = [], lastLookups }: InstanceFacts): readonly OwnCause[] {
  return ledger.flatMap(({ step, item, key = "", pending, followed }): readonly OwnCause[] => {
    if (!pending || !followed) return [];
    const lastLookup = lastLookups?.get(key);
    const place = {
      step,
      item,
      ...(followed === "compensation" && { isCompensation: true as const }),
    };
    return [
      {
        status: lastLookup?.isFailing ? "retrying" : "waiting",
        root: `follow-up ${key}`,
        problem: { kind: "pending", src: step, ...place, ...pending, lastLookup, isFollowed: true },
      },
    ];
  });
}

function failedCompensation(facts: SubjectFacts, instance: InstanceFacts, step: string): OwnCause {
  const { machineId, subject, chart, failure, ledger = [] } = instance;
  const letter = facts.letters.filter(isAt(instance)).findLast(({ source }) => source === "state");
  const saga = sagaModelOf(chart);
  const declared = saga && findStep(saga, step);
  const remaining = ledger.filter(
    (one) => one.step === step && !one.isSuperseded && remainsInEffect(one),
  );
  const only = remaining.length === 1 ? remaining[0] : undefined;
  // A child that the failed compensation of a `forEach` did not reach can still be undone.
  const isStuck = remaining.some(
    ({ compensation, child }) =>
      compensation?.error && (child?.ledger.some(remainsInEffect) ?? true),
  );
  // Only a child whose result an operator supplied is compensated although it has failed.
  const hasFailed = ledger.some(
    (one) =>
      one.step === step &&
      !one.isSuperseded &&
      one.compensation?.error &&
      one.child?.phase === "compensated",
  );
  const isHidden = facts.isPartial && remaining.some(({ isChildMissing }) => isChildMissing);
  const ofChild = isHidden ? "hidden" : isStuck ? "remains" : hasFailed ? "failed" : "settled";
  const child = declared?.child === undefined ? undefined : ofChild;
  return {
    status: "blocked",
    root: letter === undefined ? `compensation ${machineId} ${subject}` : `letter ${letter.id}`,
    problem: {
      kind: "compensation-failed",
      step,
      item: only?.item,
      isCompensation: true,
      key: only?.key,
      error: child === "settled" ? undefined : failure?.failedCompensation?.error,
      letterId: letter?.id,
      isInDoubt: remaining.some((entry) => !isConfirmed(entry) && entry.child === undefined),
      ...(failure?.isRetryRefused && { isRetryRefused: true }),
      ...(only?.compensation?.source === "lookup" &&
        only.compensation.error && { isKeyRefused: true }),
      ...(remaining.some(({ followed }) => followed === "compensation") && { isFollowed: true }),
      confirmation: letter?.errorName === LATE_COMPENSATION ? letter.error : undefined,
      child,
    },
  };
}

function ending(at: Situation, instance: InstanceFacts): OwnCause {
  const root = `instance ${at.machineId}`;
  if (instance.failure === undefined)
    return { status: "finished", root, problem: { kind: "ended" } };
  const { failedAt: [own, ...thrownAt] = [], error } = at.ending ?? {};
  return {
    status: "finished",
    root,
    problem: { kind: "step-failed", step: own?.step, item: own?.item, error, thrownAt },
    actions: instance.isChild ? [] : restartActions(instance),
  };
}
