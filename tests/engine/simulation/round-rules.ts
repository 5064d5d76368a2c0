// The rules for `rounds`, `continueOn` and `defineSaga`.

import { roundOf } from "../../../packages/core/src/sagas/saga-round.ts";
import { BEHAVIOURS } from "./behaviours.ts";
import type { Case, Rule } from "./case.ts";
import { stepOfLetter } from "./project.ts";
import type { Request } from "./providers.ts";
import { type Step, stepsOf, stepsUpTo, TICK_MS } from "./scenario.ts";

export const ROUND_RULES: readonly Rule[] = [
  onlyRefusalsAreSurvived,
  keysKeepTheirCards,
  timeoutsKeepTheCard,
  oneCardPays,
  cancellationEndsAPause,
];

function callsOf({ requests }: Case, name: string): readonly Request[] {
  return requests.filter(({ step, isCompensation }) => step.name === name && !isCompensation);
}

/** Require that no request with a key has taken effect, if another round or the next step has followed its failure. */
export function* onlyRefusalsAreSurvived(one: Case): Iterable<string> {
  const { continued = [] } = one.context as { readonly continued?: readonly string[] };
  for (const { name, rounds, continueOn } of new Set(stepsUpTo(one.order.saga))) {
    if (rounds === undefined && continueOn !== "refusal") continue;
    const calls = callsOf(one, name);
    const keys = [...new Map(calls.map(({ key, round = 1 }) => [key, round]))];
    const tookEffect = (key: string): boolean =>
      calls.some((call) => call.key === key && BEHAVIOURS[call.behaviour].takesEffect) &&
      one.entries.some(({ id }) => id === key);
    for (const [at, [key, round]] of keys.entries()) {
      if (round > (rounds ?? 1)) yield `${key} is round ${round}`;
      if (keys[at + 1]?.[1] === round + 1 && tookEffect(key))
        yield `round ${round + 1} followed ${key}, which took effect`;
    }
    const [last] = keys.at(-1) ?? [];
    if (continued.includes(name) && (last === undefined || tookEffect(last)))
      yield `it went on without ${name}, which ${last ? "took effect" : "was never sent"}`;
  }
}

/** Require every request with a key, and its compensation, to have the same round and card. */
function* keysKeepTheirCards({ requests }: Case): Iterable<string> {
  for (const { key, stepKey, round, card } of requests.filter(({ step }) => step.rounds)) {
    const first = requests.find((other) => other.key === stepKey);
    if (first && (first.round !== round || first.card !== card))
      yield `${key} has round ${round} and ${card}, after round ${first.round} and ${first.card}`;
  }
}

/** Each first request of a later round, with the last request of the round before it. */
function roundChangesOf(one: Case): readonly (readonly [Request, Request])[] {
  return stepsOf(one.order.saga).flatMap(({ name }) =>
    callsOf(one, name).flatMap((next, at, calls) => {
      const last = calls[at - 1];
      return last && next.round === Number(last.round) + 1 ? [[last, next] as const] : [];
    }),
  );
}

/** Require the next round to have a card once one has come. */
function* timeoutsKeepTheCard(one: Case): Iterable<string> {
  for (const [last, next] of roundChangesOf(one))
    if (last.card && !next.card) yield `${next.key} has lost ${last.card}`;
}

/** Require a round without a new card to begin only after the whole pause or wait. */
export function* roundsWaitForTheirTimer(one: Case): Iterable<string> {
  for (const [last, { step, key, card, tick }] of roundChangesOf(one)) {
    const waitMs = card === last.card ? (step.pauseMs ?? step.cardWaitMs ?? 0) : 0;
    if (tick - last.tick < Math.floor(waitMs / TICK_MS))
      yield `${key} began ${tick - last.tick} ticks after ${last.key}`;
  }
}

/** Require that no round or fallback takes effect beside another that the saga has kept. */
function* oneCardPays({ order, entries, letters }: Case): Iterable<string> {
  if (letters.some(({ reason }) => reason === "unknown_outcome")) return;
  for (const step of stepsOf(order.saga).filter(({ rounds, fallbackOf }) => rounds ?? fallbackOf)) {
    const isCard = ({ name }: Step): boolean => name === step.name || name === step.fallbackOf;
    const paid = entries.filter(
      (entry) =>
        entry.request && isCard(entry.step) && !entry.isUndone && !entry.followsCompensation,
    );
    if (paid.length > 1) yield `${paid.map(({ id }) => id).join(" and ")} are in effect`;
  }
}

/** Require each of the customer's cards to begin one round, or else to have a dead letter. */
export function* cardsAreUsedOrDeadLettered({
  order,
  context,
  letters,
  requests,
  result,
}: Case): Iterable<string> {
  for (const { name, cardWaitMs, goesOnWithoutCard } of stepsOf(order.saga)) {
    if (cardWaitMs === undefined) continue;
    const taken = order.messages.filter(
      ({ id, wait }) =>
        wait === name &&
        letters.every(({ source, envelopeId }) => source !== "envelope" || envelopeId !== id),
    );
    const { round } = roundOf(context, name);
    // A timer may have begun a round too. A cancellation may precede the request of the last card.
    const unsent = taken.filter(({ id }) => requests.every(({ card }) => card !== id));
    const isRight = goesOnWithoutCard
      ? taken.length < round && unsent.length <= Number(context.cancellation !== undefined)
      : taken.length === round - 1;
    if (!isRight)
      yield `${taken.length} cards have no dead letter in round ${round}, and the result is '${result}'`;
  }
}

/** Require a cancelled `defineSaga` to need no resume, unless its pivot may have taken effect. */
function* cancellationEndsAPause({ order, context, letters }: Case): Iterable<string> {
  if (!order.saga.isDefined || context.cancellation === undefined) return;
  const pivot = stepsOf(order.saga).find(({ isPivot }) => isPivot)?.name;
  for (const step of letters.filter(({ reason }) => reason === "paused").map(stepOfLetter))
    if (step !== pivot) yield `it is still paused at ${step}`;
}

export function* onlyNamedResultsArePublished({ order, events }: Case): Iterable<string> {
  if (!order.saga.isDefined) return;
  for (const { type, envelope } of events.filter(({ type }) => type.startsWith("xsm.")))
    if (envelope.includes(`"id":"${order.saga.name}/`)) yield `${type} carries a result`;
}

/** The situations that a test of these sagas must meet. Otherwise the rules could pass vacuously. */
export const ROUND_SITUATIONS = [
  "second card",
  "third round",
  "round after a pause",
  "card kept by a timeout",
  "cancelled before a timed round",
  "reminder",
  "refund of a later round",
  "round of a pivot",
  "continued after refusal",
  "continued after any-error",
  "fallback paid",
  "decline after an effect",
  "pause ended by a cancellation",
];

export function roundSituationsOf(one: Case): readonly string[] {
  const { order, requests, entries, passedOver } = one;
  const later = entries.filter(({ step, request }) => step.rounds && Number(request?.round) > 1);
  const last = callsOf(one, one.context.cancellation?.step ?? "").at(-1);
  const cancel = order.messages.find(({ kind }) => kind === "cancel");
  const seen = {
    "pause ended by a cancellation":
      order.saga.isDefined &&
      last?.answer?.error &&
      last.attempt === last.step.attempts &&
      last.tick < Number(cancel?.tick),
    "second card": later.some(({ request }) => request?.card),
    "third round": requests.some(({ round }) => round === 3),
    "round after a pause": later.some(({ step }) => step.pauseMs),
    "card kept by a timeout": roundChangesOf(one).some(
      ([last, next]) => next.card && next.card === last.card,
    ),
    "cancelled before a timed round": stepsOf(order.saga).some(
      ({ name, pauseMs, goesOnWithoutCard }) =>
        (pauseMs ?? goesOnWithoutCard) && one.context.cancellation?.step === `${name}_wait`,
    ),
    reminder: requests.some(({ step }) => step.name === "boss_notify"),
    "refund of a later round": later.some(({ isUndone }) => isUndone),
    "round of a pivot": later.some(({ step }) => step.isPivot),
    "fallback paid": entries.some(({ step }) => step.fallbackOf),
    "decline after an effect": requests.some(
      ({ step, key, behaviour }) =>
        step.rounds && behaviour === "declines" && entries.some(({ id }) => id === key),
    ),
  };
  return [
    ...Object.entries(seen).flatMap(([situation, hasOccurred]) => (hasOccurred ? situation : [])),
    ...stepsOf(order.saga).flatMap(({ name, continueOn }) =>
      passedOver.get(name) === "continued" ? `continued after ${continueOn}` : [],
    ),
  ];
}
