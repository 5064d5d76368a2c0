import { deferralsOf, isDeferred } from "../../charts/deferrals.ts";
import { hasTransitionOn, reachabilityOf, statesTaking } from "../../charts/reachability.ts";
import { indexStates } from "../../charts/state-index.ts";
import { type LetterStanding, reasonTextsOf } from "../../dead-letters/advise.ts";
import { CANCEL_EVENT } from "../../envelope/event-names.ts";
import { replyTypesOf, requestsOf } from "../../sagas/chart-requests.ts";
import { sagaModelOf } from "../../sagas/saga-model.ts";
import type { InstanceFacts, LetterFacts } from "./subject-facts.ts";

export type StandingLetter = Pick<
  LetterFacts,
  "source" | "reason" | "eventType" | "effectId" | "revision"
>;
export type StandingInstance = Pick<
  InstanceFacts,
  "chart" | "status" | "phase" | "states" | "revision"
> & {
  readonly calls: readonly { readonly id: string }[];
};

/**
 * Whether an instance can use a dead letter's work. Guards are assumed to pass.
 *
 * @param event - the chart's name for the dead letter's event
 */
export function standingOf(
  letter: StandingLetter,
  instance: StandingInstance | undefined,
  event: string,
): LetterStanding {
  if (instance === undefined) return { kind: "missing" };
  const { source, reason = "", eventType, effectId } = letter;
  const { chart, phase, states, revision, calls } = instance;
  const hasEnded = instance.status !== "active";
  const isSaga = sagaModelOf(chart) !== undefined;
  const pastIf = (isPast: boolean): LetterStanding => ({
    kind: isPast ? "past" : "ready",
    ...(hasEnded && { hasEnded }),
  });
  if (source === "state") {
    const hasLeft = reason === "dead_letter_state" && letter.revision !== revision;
    // A late reply changes the revision of a failed saga, which still needs its resume.
    if (isSaga) return pastIf(hasLeft && phase !== "failed");
    return pastIf(hasLeft || (hasEnded && phase !== "failed"));
  }
  if (source === "effect" && eventType.startsWith("invoke.") && reason !== "unknown_outcome")
    return pastIf(
      isSaga
        ? hasEnded && phase !== "failed"
        : hasEnded || !calls.some(({ id }) => id === effectId),
    );
  if (source !== "envelope" || reason === "foreign_subject") return pastIf(false);
  if (reason === "start_conflict") return pastIf(true);
  // Without a pivot, an instance that an operator has resumed can be cancelled again.
  if (reason === "too_late") return pastIf(hasEnded || sagaModelOf(chart)?.pivot !== undefined);
  const { isMistimed = false } = reasonTextsOf(reason);
  const isConflict = reason === "idempotency_mismatch";
  // A saga acts on a reply, and a child on its parent's cancellation, even after its end.
  const wasRefused = hasEnded && (reason === "instance_done" || reason === "unused_event");
  if (replyTypesOf(requestsOf(chart)).includes(eventType)) return pastIf(isConflict || wasRefused);
  if (isSaga && event === CANCEL_EVENT) return pastIf(hasEnded && (isConflict || wasRefused));
  // If its chart does not know the event that failed, a fix may add the transition.
  const isOpenToFix = !isMistimed && !isConflict && (isSaga || !hasTransitionOn(chart, event));
  if (!hasEnded && (isOpenToFix || hasTransitionOn(chart, event, states))) return pastIf(false);
  const all = statesTaking(chart, event);
  const reachable = hasEnded ? [] : reachabilityOf(chart, states).reachable;
  const takenIn = all.filter((state) => reachable.includes(state));
  // The states of a saga have generated names.
  if (takenIn.length === 0) return { ...pastIf(true), takenIn: isSaga ? [] : all };
  const isKept = isDeferred(deferralsOf(indexStates(chart)), states, event);
  return isMistimed && !isKept ? { kind: "later", takenIn } : pastIf(false);
}
