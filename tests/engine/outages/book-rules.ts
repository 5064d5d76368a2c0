// The rules for money and dead letters.
import { MINUTE, TIMEOUT_MS } from "./faults.ts";
import type { Run, SeenLetter } from "./play.ts";
import { type Request, standingBookingsOf } from "./providers.ts";
import {
  allowedFromMs,
  bearsOn,
  callsOf,
  closuresOf,
  describe,
  faultOf,
  gateOf,
  isInDoubt,
  lengthOf,
  REACTION_MS,
  type Rule,
  secondsOf,
  waits,
  without,
} from "./records.ts";
import type { Order, Span } from "./scenario.ts";
import { ITEMS, SHAPES } from "./shapes.ts";

/** Ten minutes, less the last backoff and timeout, which may not fit into them. */
const RETRY_TIME_MIN_MS = 9 * MINUTE;
/** How long an answer to another order counts against one that fails. */
const ANSWER_COUNTS_MS = 2 * MINUTE;
const BROKEN_ORDER_MS = 13 * MINUTE;

export const BOOK_RULES: readonly Rule[] = [
  noEffectRepeats,
  noExpiredKeyInDoubtIsSent,
  ordersEndAsTheBooksSay,
  deadLettersHaveACause,
  ledgerStatesMatchTheBooks,
  brokenOrdersPause,
  eventsKeepTheirOrder,
];

function* noEffectRepeats(run: Run): Iterable<string> {
  for (const order of run.scenario.orders) {
    const applied = callsOf(run, order).filter(({ isApplied }) => isApplied);
    const bookings = applied.filter(({ path }) => path === "book");
    if (bookings.length > bookingCountOf(order)) yield `${describe(bookings.at(-1) as Request)}`;
    for (const request of applied.filter(({ path }) => path === "undo")) {
      const first = applied.find(
        ({ path, bookings }) => path === "undo" && `${bookings}` === `${request.bookings}`,
      );
      if (first !== request) yield describe(request);
    }
  }
}

/** A key's lifetime starts with its first request that connected, or again with an operator's answer. */
function* noExpiredKeyInDoubtIsSent(run: Run): Iterable<string> {
  for (const [at, request] of run.requests.entries()) {
    const { order, key, atMs, path } = request;
    const { keyLifetimeMs } = SHAPES[order.shape];
    if (keyLifetimeMs === undefined || !["book", "undo"].includes(path)) continue;
    const answerMs = run.actions.findLast(
      (one) => one.order === order && one.kind === "answer" && one.atMs <= atMs,
    )?.atMs;
    const connected = run.requests
      .slice(0, at)
      .filter((one) => one.key === key && faultOf(one)?.reach !== "unsent")
      .filter((one) => one.atMs >= (answerMs ?? 0));
    if (connected.some(isInDoubt) && atMs - Number(connected[0]?.atMs) > keyLifetimeMs)
      yield `${describe(request)}, after ${describe(connected[0] as Request)}`;
  }
}

function* ordersEndAsTheBooksSay(run: Run): Iterable<string> {
  for (const order of run.scenario.orders) {
    const { subject, shape, fate, cancelMs } = order;
    const { isReadOnly, goesOn, keyLifetimeMs } = SHAPES[shape];
    const [calls, status] = [callsOf(run, order), run.statuses.get(subject)];
    const lead = `${subject} (${shape}) is ${status}`;
    const letter = run.letters.find((one) => one.subject === subject && one.isOpen);
    // The operator does not answer for an expired key that took effect.
    if (letter && keyLifetimeMs && calls.some((one) => one.isApplied && one.fault)) continue;
    if (letter) yield `${lead}, and has the open dead letter ${describeLetter(letter)}`;
    else if (status === "active") yield `${lead}, after ${describe(calls.at(-1) as Request)}`;
    if (letter || status === "active") continue;

    const confirm = calls.find(({ path, isApplied }) => path === "confirm" && isApplied);
    if (status === "completed" && !confirm) yield `${lead} without a confirmation`;
    const isWanted = fate === "confirmed" && cancelMs === undefined && SHAPES[shape].waits;
    if (isWanted && status !== "completed") yield `${lead}, although nothing refused it`;
    const kept = status === "completed" ? (confirm?.bookings ?? []) : [];
    const mayGoWithout = goesOn || (fate === "declined" && shape === "optional");
    if (status === "completed" && !mayGoWithout && kept.length !== bookingCountOf(order))
      yield `${lead} with ${kept.length} bookings`;
    const standing = standingBookingsOf(calls);
    if (!isReadOnly && `${standing.toSorted()}` !== `${kept.toSorted()}`)
      yield `${lead} with [${kept}], but the provider has [${standing}]`;
  }
}

function* deadLettersHaveACause(run: Run): Iterable<string> {
  const closures = closuresOf(run);
  for (const letter of run.letters) {
    const order = run.scenario.orders.find(({ subject }) => subject === letter.subject) as Order;
    const calls = callsOf(run, order).filter(({ atMs }) => atMs <= letter.atMs);
    // A worker can die between claiming a call and sending it, which its successor cannot know.
    const metCrash = run.crashesMs.some((ms) => ms >= order.startMs && ms <= letter.atMs);
    const { waits: isPatient, attempts = 0, keyLifetimeMs = Infinity } = SHAPES[order.shape];

    const hasGivenUp =
      !isPatient || order.fate === "declined" || (order.cancelMs ?? Infinity) <= letter.atMs;
    const isUnknown = hasGivenUp && (metCrash || calls.some(isInDoubt));
    const hasRunOut = (last: Request): boolean => {
      const same = calls.filter(({ key }) => key === last.key);
      if (!waits(last)) return metCrash || same.length >= attempts;
      const firstSentMs = same.find((one) => metCrash || faultOf(one)?.reach !== "unsent")?.atMs;
      const nextMs = Math.max(letter.atMs + MINUTE, allowedFromMs(last));
      if (nextMs - Number(firstSentMs) >= keyLifetimeMs) return true;
      const closed = closures.get(gateOf(last)) ?? [];
      const counts =
        faultOf(last)?.kind !== "outage" && !closed.some(({ requests }) => requests.includes(last));
      if (last.path === "book" && attempts > 0 && counts && (metCrash || same.length >= attempts))
        return true;
      return retryTimeOf(run, same, letter.atMs, closed) >= RETRY_TIME_MIN_MS;
    };
    const attempted = calls.filter(({ path, fault }) => path !== "lookup" || fault);
    const lastOfEachKey = [...new Map(attempted.map((one) => [one.key, one])).values()];
    const hasCause =
      letter.consumer !== run.scenario.relay?.name &&
      (letter.reason === "unknown_outcome"
        ? isUnknown
        : lastOfEachKey.some((last) => last.fault && hasRunOut(last)));
    if (!hasCause)
      yield `${order.subject} (${order.shape}) got ${describeLetter(letter)}, after ${describe(calls.at(-1) as Request)}`;
  }
}

/** A booking whose first request succeeded must be `applied` until a compensation reaches the provider, and not after one succeeds. */
function* ledgerStatesMatchTheBooks(run: Run): Iterable<string> {
  for (const { order, key, state, atMs } of run.readings) {
    const calls = callsOf(run, order).filter((one) => one.atMs < atMs);
    const bookings = calls.filter((one) => one.key === key);
    const undos = calls.filter((one) => one.path === "undo" && one.bookings?.includes(`${key}`));
    const stands =
      bookings.length === 1 &&
      bookings.every(({ isApplied, fault }) => isApplied && !fault) &&
      undos.every((one) => faultOf(one)?.reach === "unsent") &&
      !run.crashesMs.some((ms) => ms >= order.startMs && ms <= atMs);
    if (state === "applied" ? undos.some(({ isApplied }) => isApplied) : stands)
      yield `${order.subject} (${order.shape}) has a booking that is ${state} at ${secondsOf(atMs)}`;
  }
}

/**
 * The most time that can count against a failing call. Pauses never count. Outage errors count while other calls are
 * answered, and any other error unless the gate is closed.
 */
function retryTimeOf(
  run: Run,
  attempts: readonly Request[],
  untilMs: number,
  closed: readonly Span[],
): number {
  const first = attempts[0] as Request;
  const otherErrorMs = attempts.find((one) => one.fault && faultOf(one)?.kind !== "outage")?.atMs;
  const counted = [
    ...run.requests
      .filter((one) => bearsOn(one, first) && (faultOf(one)?.kind ?? "other") === "other")
      .map(({ atMs }) => ({ fromMs: atMs - ANSWER_COUNTS_MS, untilMs: atMs + ANSWER_COUNTS_MS })),
    ...without({ fromMs: otherErrorMs ?? untilMs, untilMs }, closed),
  ];
  return lengthOf(
    ...without({ fromMs: first.atMs, untilMs }, [
      ...first.order.provider.pauses,
      ...without({ fromMs: first.atMs, untilMs }, counted),
    ]),
  );
}

/** Only for an order whose provider answers others all the time. Without those, it cannot be told from an outage. */
function* brokenOrdersPause(run: Run): Iterable<string> {
  for (const order of run.scenario.orders.filter((one) => isBrokenAmongHealthy(run, one))) {
    const letter = run.letters.find(({ subject }) => subject === order.subject);
    if ((letter?.atMs ?? Infinity) > order.startMs + BROKEN_ORDER_MS)
      yield `${order.subject} (${order.shape}, ${order.broken?.fault}) started at ${secondsOf(order.startMs)}, and got ${letter ? describeLetter(letter) : "no dead letter"}`;
  }
}

export function isBrokenAmongHealthy({ scenario }: Run, order: Order): boolean {
  const { provider, shape, tenant, broken, startMs, cancelMs } = order;
  const untilMs = startMs + BROKEN_ORDER_MS;
  if (!SHAPES[shape].waits || (broken?.untilMs ?? 0) < untilMs || cancelMs !== undefined)
    return false;
  const traffic = scenario.orders
    .filter((one) => one.provider === provider && one.shape === shape && one.tenant === tenant)
    .filter((one) => one.broken === undefined)
    .map((one) => ({
      fromMs: one.startMs - ANSWER_COUNTS_MS + TIMEOUT_MS / 2,
      untilMs: one.startMs,
    }));
  const isSteady = lengthOf(...without({ fromMs: startMs, untilMs }, traffic)) <= REACTION_MS;
  return isSteady && provider.outages.length + provider.pauses.length === 0;
}

/** A crash may repeat a subject's latest event, but no earlier one. */
function* eventsKeepTheirOrder(run: Run): Iterable<string> {
  for (const order of run.scenario.orders) {
    const published = run.events.flatMap(({ id, subject }) =>
      subject === order.subject ? id : [],
    );
    const received = run.requests
      .flatMap((one) => (one.order === order && one.path === "event" ? one.key : []))
      .filter((id, at, all) => id !== all[at - 1]);
    const accepted = run.requests.filter(
      (one) => one.order === order && one.path === "event" && one.isApplied,
    );
    if (`${received}` !== `${published}` || accepted.length !== published.length)
      yield `${order.subject} published [${published}]; the relay sent [${received}], of which ${accepted.length} were accepted`;
  }
}

function bookingCountOf({ shape }: Order): number {
  return SHAPES[shape].kind === "forEach" ? ITEMS.length : 1;
}

function describeLetter({ reason, error, atMs }: SeenLetter): string {
  return `'${reason}' (${error}) at ${secondsOf(atMs)}`;
}
