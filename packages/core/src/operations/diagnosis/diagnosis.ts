import { actionsOf, onLetter, type SuggestedAction } from "./advice.ts";
import { contradictionActions } from "./contradiction-advice.ts";
import { hiddenText, summaryOf } from "./diagnosis-text.ts";
import type { Explanation, LateEvent, Situation } from "./explanation.ts";
import { withKeyAdvice } from "./key-advice.ts";
import { leadOf } from "./lead-text.ts";
import { type DiagnosedEffect, offer } from "./offer.ts";
import { isAt, type PathLevel } from "./place.ts";
import { recordedStepsText } from "./recorded-steps.ts";
import { type Reversal, reversalOf } from "./reversal.ts";
import { packageIn } from "./short-types.ts";
import type { SubjectFacts } from "./subject-facts.ts";

/**
 * The possible statuses of a diagnosed instance or subject. `blocked`: it needs an operator. `retrying`: work failed
 * and will be retried. `running`: work is in flight. `waiting`: it waits for an external event, a timer or a service's
 * limit. `unknown`: the stored data does not show why it is not advancing.
 */
export const DIAGNOSIS_STATUSES = [
  "blocked",
  "retrying",
  "unknown",
  "running",
  "waiting",
  "finished",
] as const;

/** See {@link DIAGNOSIS_STATUSES}, which lists the most urgent first. */
export type DiagnosisStatus = (typeof DIAGNOSIS_STATUSES)[number];

/** An explanation, before it is ranked and worded. */
export interface FoundCause extends Explanation {
  readonly status: DiagnosisStatus;
  /** Identifies the root cause: equal for chains that end at the same fact, however they reached it. */
  readonly root: string;
  /** The machine at the end of the chain; absent for a dead letter without a machine. */
  readonly machineId?: string | undefined;
  /** Actions that precede those of the problem itself. */
  readonly actions?: readonly SuggestedAction[] | undefined;
}

/** One explanation: a chain from the waiting instance to the root cause. */
export interface DiagnosedCause extends FoundCause {
  /** The explanation in whole sentences, with secrets masked. */
  readonly text: string;
  /** The machine at the end of the chain; absent for a dead letter without a machine. */
  readonly machineId?: string;
  readonly subject: string;
  /** The dead letter to dry-run and replay. */
  readonly letterId?: string;
  /** Set if the diagnosed machine is a saga that failed. If the saga has compensated, the status is still `finished`. */
  readonly isFailedSaga?: true;
  /** Set if the instance has a next attempt that an operator can bring forward. */
  readonly canRetryNow?: true;
  /** From the top of the family that has the problem, down to the step that threw its error. */
  readonly path: readonly PathLevel[];
  /** What an operator can do, best first. Unless the status is `blocked`, none of it is necessary, and it ends with the repairs of `otherFailures`. */
  readonly actions: readonly SuggestedAction[];
}

/** Why an instance or subject is in its current state. */
export interface Diagnosis {
  readonly status: DiagnosisStatus;
  /** The first cause in one short sentence. Absent if there is none. */
  readonly lead?: string;
  /** The whole diagnosis as text. */
  readonly summary: string;
  /** Whether there are several independent failures, any of which may be the cause. */
  readonly isAmbiguous: boolean;
  /** At least one cause, in the order in which to deal with them; several only if `isAmbiguous` is set. */
  readonly causes: readonly DiagnosedCause[];
  /** Set if `causes` are only dead letters that hold nothing up: the causes that `lead` and `summary` describe. */
  readonly causesWithoutLateEvents?: readonly DiagnosedCause[];
  /** For a saga that has failed, was cancelled or has a dead letter: the steps of its family that are or may be in effect. */
  readonly inEffect: readonly DiagnosedEffect[];
  /** How many such steps there are, because a long `inEffect` is cut. */
  readonly inEffectCount: number;
  /** The machines of the family's child sagas that the reader's role excludes. Their steps are not in `inEffect`. */
  readonly hiddenMachines?: readonly string[];
  /** Set if the first cause is a saga that has completed. */
  readonly reversal?: Reversal;
}

/** What a diagnosis says about the steps of a family. */
export interface FamilyEffects
  extends Pick<Diagnosis, "inEffect" | "inEffectCount" | "hiddenMachines"> {
  /** Whether no child needs attention, so that the summary need not mention hidden ones. */
  readonly areChildrenIdle: boolean;
}

/** Keep the most urgent causes, one per root. Failed sagas take precedence, then causes earlier in the list. */
export function mostUrgent(found: readonly FoundCause[]): readonly FoundCause[] {
  const status = DIAGNOSIS_STATUSES.find((each) => found.some((cause) => cause.status === each));
  const distinct = found
    .filter((cause) => cause.status === status)
    .sort((one, other) => Number(isFailedSaga(other)) - Number(isFailedSaga(one)))
    .filter((cause, at, all) => all.findIndex(({ root }) => root === cause.root) === at);
  return status === "blocked" || status === "retrying" ? distinct : distinct.slice(0, 1);
}

/** Rank and word the causes that were found, of which there is at least one. */
export function toDiagnosis(
  facts: SubjectFacts,
  found: readonly FoundCause[],
  { areChildrenIdle, ...effects }: FamilyEffects,
  lateEvents: readonly LateEvent[],
  leftWaiting: readonly Situation[] = [],
): Diagnosis {
  const notes = {
    ...(lateEvents.length > 0 && { lateEvents }),
    ...(leftWaiting.length > 0 && { leftWaiting }),
  };
  const causes = withTypePackage(facts, mostUrgent(found)).map((cause, at, all) =>
    at === all.length - 1 ? { ...withWaitingCalls(facts, cause), ...notes } : cause,
  );
  const [first] = causes;
  const hidden = areChildrenIdle ? undefined : effects.hiddenMachines;
  const isOver = first?.status === "finished" && first.links.length === 0;
  const instance = first && facts.instances.find(isAt(first.at));
  const reversal = isOver && reversalOf(facts, instance);
  const additions = [recordedStepsText(instance), hidden && hiddenText(hidden)].filter(Boolean);
  return {
    status: first?.status ?? "unknown",
    ...(first && { lead: leadOf(first, { now: facts.readAt }) }),
    summary: [summaryOf(causes, { now: facts.readAt }), ...additions].join(" "),
    isAmbiguous: causes.length > 1,
    causes: causes.map((cause) => toCause(facts, cause)),
    ...effects,
    ...(reversal && { reversal }),
  };
}

function withTypePackage(
  facts: SubjectFacts,
  causes: readonly FoundCause[],
): readonly FoundCause[] {
  if (facts.instances.length > 0) return causes;
  const known = facts.observers
    .filter(({ topic }) => facts.events.some((event) => event.topic === topic))
    .flatMap(({ types = [] }) => types);
  const typePackage = packageIn(causes, [...known, ...facts.events.map(({ type }) => type)]);
  return typePackage ? causes.map((cause) => ({ ...cause, typePackage })) : causes;
}

/** A dead letter that blocks nothing does not say why its instance is not advancing. */
function withWaitingCalls(facts: SubjectFacts, cause: FoundCause): FoundCause {
  const instance = cause.isAside && facts.instances.find(isAt(cause.links[0]?.at ?? cause.at));
  const waitingCalls = instance?.retries?.filter(({ waitingFor }) => waitingFor) ?? [];
  return waitingCalls.length > 0 ? { ...cause, waitingCalls } : cause;
}

function toCause(facts: SubjectFacts, found: FoundCause): DiagnosedCause {
  const { machineId, actions: first = [], ...cause } = found;
  const { letterId } = cause.problem;
  const usual = [...first, ...withKeyAdvice(facts, cause, actionsOf(cause))];
  const actions = offer(facts, contradictionActions(facts, cause, usual) ?? usual);
  // While a cause blocks the subject, a program must not take another service's repair for that of the cause.
  const others = (cause.status === "blocked" ? [] : (cause.otherFailures ?? [])).flatMap((one) => [
    ...(one.endedBy ? [] : [onLetter("replay", one.letterId)]),
    onLetter("resolve", one.letterId),
  ]);
  return {
    ...cause,
    text: summaryOf([found], { now: facts.readAt }),
    ...(machineId !== undefined && { machineId }),
    subject: cause.at.subject,
    ...(letterId !== undefined && { letterId }),
    ...(isFailedSaga(cause) && { isFailedSaga: true }),
    ...(actions.some(({ kind }) => kind === "retry") && { canRetryNow: true }),
    path: pathOf(cause),
    actions: [...actions, ...others],
  };
}

function isFailedSaga({ links, at }: Explanation): boolean {
  const { ending } = links[0]?.at ?? at;
  return ending?.kind === "failed" || ending?.failedCompensation !== undefined;
}

function pathOf({ links, at, problem }: Explanation): readonly PathLevel[] {
  const top = links.findLastIndex(({ kind }) => kind !== "child") + 1;
  const parents = links.slice(top).filter((link) => link.kind === "child");
  return [
    ...[...parents, { ...problem, at }].map(({ at: owner, step, item, isCompensation }) => ({
      machineId: owner.machineId,
      subject: owner.subject,
      step,
      item,
      isCompensation,
    })),
    ...(problem.thrownAt ?? []),
  ];
}
