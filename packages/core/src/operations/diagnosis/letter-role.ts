// The one rule for a diagnosis's lead: a dead letter leads only if the order cannot go on without it, or if money is in doubt.

import type { LetterStanding } from "../../dead-letters/advise.ts";
import { defaultEventName } from "../../envelope/event-names.ts";
import { servicePolicyId } from "../../sagas/key-lifetime.ts";
import { sagaModelOf } from "../../sagas/saga-model.ts";
import { isNamesake } from "../story/story-members.ts";
import { standingOf } from "./letter-standing.ts";
import { linkedMachines } from "./machine-links.ts";
import { isAt, type Position } from "./place.ts";
import type { InstanceFacts, LetterFacts, RouteFacts, SubjectFacts } from "./subject-facts.ts";

/**
 * `lead`: it may be a cause. The others are only notes. `spent`: a replay would change nothing. `optional`: a replay may
 * still do its work, but the order does not wait for that.
 */
export type LetterRole = "lead" | "spent" | "optional";

type Facts = Omit<SubjectFacts, "isPartial">;

export function roleOf(facts: Facts, letter: LetterFacts): LetterRole {
  const instance = facts.instances.find((one) => isAt(one)(letter));
  if (instance === undefined) return isStray(facts, letter) ? "optional" : "lead";
  if (letter.isRetrying || isMoneyInDoubt(facts, letter, instance)) return "lead";
  // A saga or a failed machine still needs its repair after it has left a dead-letter state.
  const isFailed =
    letter.source === "state" && (instance.phase === "failed" || sagaModelOf(instance.chart));
  if (!isFailed && standingIn(facts.routes, letter, instance).kind === "past") return "spent";
  // No instance waits for an action.
  return letter.source === "effect" && letter.eventType.startsWith("action.") ? "optional" : "lead";
}

function isMoneyInDoubt(facts: Facts, letter: LetterFacts, instance: InstanceFacts): boolean {
  if (letter.source !== "effect")
    return findUnpaidWait(letter, instance, facts.routes) !== undefined;
  const { keys } = facts.machines.find(({ machineId }) => machineId === instance.machineId) ?? {};
  const service = servicePolicyId(letter.eventType.replace(/^(invoke|action)\./, ""));
  const { isReadOnly } = (keys?.previous[instance.version] ?? keys?.current)?.[service] ?? {};
  return letter.reason === "unknown_outcome" || (letter.isInDoubt === true && !isReadOnly);
}

/**
 * The wait of an ended saga that would have compensated a dead letter's event, such as a payment, but has not taken it.
 * A wait that has already taken an event is returned only if this event's data differs and the saga did not complete.
 */
export function findUnpaidWait(
  letter: LetterFacts,
  { chart, status, phase, ledger = [] }: InstanceFacts,
  routes: readonly RouteFacts[],
): string | undefined {
  if (letter.source !== "envelope" || status === "active") return undefined;
  const event = chartEventOf(letter, routes);
  const isSecond = letter.earlierEvents === "different" && phase !== "completed";
  return sagaModelOf(chart)?.steps.find(
    (step) =>
      step.kind === "wait" &&
      step.compensation !== undefined &&
      step.events.includes(event) &&
      (isSecond || !ledger.some((entry) => entry.step === step.name && !entry.isSuperseded)),
  )?.name;
}

/** {@link standingOf}, with the chart's name for the event looked up in `routes`. */
export function standingIn(
  routes: readonly RouteFacts[],
  letter: LetterFacts,
  instance: InstanceFacts | undefined,
): LetterStanding {
  const { earlierEvents } = letter;
  const standing = standingOf(letter, instance, chartEventOf(letter, routes));
  return { ...standing, ...(earlierEvents && { earlierEvents }) };
}

/** The chart's name for a dead letter's event. */
export function chartEventOf(
  { machineId, eventType }: LetterFacts,
  routes: readonly RouteFacts[],
): string {
  const route = routes.find((one) => one.machineId === machineId && one.type === eventType);
  return route?.event ?? defaultEventName(eventType);
}

/**
 * Whether an event has reached no instance, and the order has no part that could still need it. If the subject has no
 * instance at all, such a dead letter is all that is known.
 */
function isStray(facts: Facts, { source, reason, machineId }: LetterFacts): boolean {
  const { story, instances, letters, deliveries } = facts;
  const isOwn = (one: Position): boolean =>
    story === undefined || !(isNamesake(story, one) || story.shared.some(isAt(one)));
  const own = instances.filter(isOwn);
  if (source !== "envelope" || !own.some(({ subject }) => subject === facts.subject)) return false;
  const unfinished = [
    ...[...own.filter(({ status }) => status === "active"), ...deliveries.filter(isOwn)],
    // A start that has failed is still to be replayed.
    ...letters.filter(
      (one) => one.reason !== "no_instance" && !instances.some((each) => isAt(each)(one)),
    ),
  ].flatMap((one) => one.machineId ?? []);
  // An event without a route may be a misspelling of any that is awaited.
  if (machineId === undefined) return reason === "unknown_event" && unfinished.length === 0;
  if (reason !== "no_instance") return false;
  // A machine whose instance has ended passes nothing on.
  const canAct = ({ machineId: id }: Pick<Position, "machineId">): boolean =>
    unfinished.includes(id) || !own.some((one) => one.machineId === id);
  const acting = { machines: facts.machines.filter(canAct), routes: facts.routes.filter(canAct) };
  const linked = linkedMachines(acting, machineId, "either");
  return !unfinished.some((one) => linked.has(one));
}
