// The rules for when a provider receives its requests.
import { LATE_ANSWER_MS, MINUTE, SECOND, TIMEOUT_MS } from "./faults.ts";
import type { Run } from "./play.ts";
import type { Request } from "./providers.ts";
import {
  allowedFromMs,
  bearsOn,
  cached,
  callsOf,
  closuresOf,
  describe,
  faultOf,
  gateOf,
  isNearCrash,
  lengthOf,
  REACTION_MS,
  type Rule,
  requestsOf,
  secondsOf,
  waits,
  without,
} from "./records.ts";
import type { Provider, Span } from "./scenario.ts";
import { OWN_BACKOFF_MS, SHAPES } from "./shapes.ts";

const RECOVERY_MS = 90 * SECOND;
const PROBE_INTERVAL_MAX_MS = MINUTE;
/** The longest backoff of a default step. */
const BACKOFF_MAX_MS = 30 * SECOND;
/** How long the gradual release of one provider's calls may take after a pause. */
const RELEASE_MS = 15 * SECOND;
const FIRST_SECONDS_MS = 5 * SECOND;
const FIRST_CALLS_MAX = 12;

export const TRAFFIC_RULES: readonly Rule[] = [
  retryAfterIsObeyed,
  pausesHoldEveryCall,
  waitingUsesNoAttempts,
  closedGatesOnlyProbe,
  gatesOpenGradually,
  noCallStaysParked,
  hastyCallsNeverWait,
  healthyCallsNeverWait,
  cancellationEndsTheWait,
];

/** An operator's command overrides the delay, and a worker that crashes may lose it. */
function* retryAfterIsObeyed(run: Run): Iterable<string> {
  for (const [request, previous] of withPrevious(run)) {
    if (!previous || !faultOf(previous)?.retryAfterMs || request.atMs >= allowedFromMs(previous))
      continue;
    if (!isNearCrash(run, previous.endMs) && !isCommanded(run, request, previous.atMs))
      yield `${describe(request)}, after ${describe(previous)}`;
  }
}

/** An attempt that is in flight may still make its other requests. */
function* pausesHoldEveryCall({ requests }: Run): Iterable<string> {
  for (const request of attemptsAmong(requests)) {
    const { provider, atMs } = request;
    const pause = provider?.pauses.find(
      (one) => atMs >= one.fromMs + REACTION_MS && atMs < one.untilMs,
    );
    if (pause) yield `${describe(request)}, in the pause from ${secondsOf(pause.fromMs)}`;
  }
}

/** Only a crash can use up an attempt without a request. */
function* waitingUsesNoAttempts(run: Run): Iterable<string> {
  const counts = new Map<string, number>();
  for (const request of run.requests) {
    const { key, attempt = 1, atMs } = request;
    counts.set(key, (counts.get(key) ?? 0) + 1);
    if (attempt > Number(counts.get(key)) + run.crashesMs.filter((ms) => ms <= atMs).length)
      yield `${describe(request)} is attempt ${attempt}, but request ${counts.get(key)}`;
  }
}

/** Each interval, a fifth of the outage's age, allows one probe and one new call. Four calls thus span an interval. */
function* closedGatesOnlyProbe(run: Run): Iterable<string> {
  for (const [gate, closures] of closuresOf(run))
    for (const { fromMs, requests } of closures) {
      const sent = attemptsAmong(requests).filter(
        (one) => !isNearCrash(run, one.atMs) && !isCommanded(run, one, one.atMs - REACTION_MS),
      );
      for (const [at, { atMs }] of sent.entries()) {
        const intervalMs = Math.min(Math.max((atMs - fromMs) / 5, SECOND), PROBE_INTERVAL_MAX_MS);
        const fourth = sent[at + 3];
        if (fourth && fourth.atMs - atMs < intervalMs - SECOND)
          yield `${gate} is closed since ${secondsOf(fromMs)}, and sent four calls from ${secondsOf(atMs)} to ${describe(fourth)}`;
      }
    }
}

function* gatesOpenGradually(run: Run): Iterable<string> {
  for (const { gate, atMs, count } of openingsOf(run))
    if (count > FIRST_CALLS_MAX)
      yield `${gate} started ${count} waiting calls in the five seconds from ${secondsOf(atMs)}`;
}

/** For each time that a gate opened: how many calls had been waiting, and how many of them started in the first seconds. */
export function openingsOf(run: Run) {
  const ready = readyTimesOf(run);
  return [...closuresOf(run)].flatMap(([gate, closures]) =>
    closures.map(({ untilMs: atMs }) => {
      const waiting = attemptsAmong(
        run.requests.filter((one) => waits(one) && gateOf(one) === gate),
      )
        .filter((one) => one.atMs >= atMs)
        .filter((one) => Number(ready.get(one)) + BACKOFF_MAX_MS < atMs);
      const count = waiting.filter((one) => one.atMs < atMs + FIRST_SECONDS_MS).length;
      return { gate, atMs, count, waitingCount: waiting.length };
    }),
  );
}

/** A probe that hangs delays the next one, and each broken order may take a turn as the probe. */
function* noCallStaysParked(run: Run): Iterable<string> {
  for (const [request, readyMs] of readyTimesOf(run)) {
    if (!waits(request) && request.path !== "event") continue;
    const { outages, pauses } = request.provider as Provider;
    const own = outages.filter(
      ({ tenant }) => (tenant ?? request.order.tenant) === request.order.tenant,
    );
    for (const span of without({ fromMs: readyMs, untilMs: request.atMs }, [...own, ...pauses])) {
      if (lengthOf(span) <= RECOVERY_MS) continue;
      const failures = run.requests.filter(
        (one) =>
          one.fault && bearsOn(one, request) && one.endMs > span.fromMs && one.atMs < span.untilMs,
      );
      const brokenCalls = new Set(
        failures.flatMap((one) => (one.atMs < span.fromMs ? [] : one.key)),
      );
      const hangMs = failures.some(({ atMs, endMs }) => endMs > atMs) ? TIMEOUT_MS : 0;
      const limitMs = RECOVERY_MS + hangMs + brokenCalls.size * (PROBE_INTERVAL_MAX_MS + hangMs);
      if (lengthOf(span) > limitMs)
        yield `${describe(request)} could have been sent from ${secondsOf(span.fromMs)}`;
    }
  }
}

/** A call with a fallback or its own policy keeps its backoff, and stops retrying on time. Only a pause holds it. */
function* hastyCallsNeverWait(run: Run): Iterable<string> {
  const previousOf = new Map(withPrevious(run));
  for (const [request, readyMs] of readyTimesOf(run)) {
    const { order, path, atMs, key } = request;
    if (path !== "book" || waits(request)) continue;
    const held = heldTimesOf(order.provider);
    const backoffMs = SHAPES[order.shape].attempts ? OWN_BACKOFF_MS : BACKOFF_MAX_MS;
    const previous = previousOf.get(request);
    const waitMs = lengthOf(...without({ fromMs: readyMs, untilMs: atMs }, held));
    if (waitMs > (previous ? backoffMs : 0) + REACTION_MS)
      yield `${describe(request)} was ready at ${secondsOf(readyMs)}`;
    const firstMs = Number(requestsOf(run, order).find((one) => one.key === key)?.endMs);
    if (previous === undefined || isCommanded(run, request, firstMs)) continue;
    const retriedMs = lengthOf(...without({ fromMs: firstMs, untilMs: previous.atMs }, held));
    if (retriedMs > 11 * MINUTE && !isNearCrash(run, previous.endMs))
      yield `${describe(request)} is still retried since ${secondsOf(firstMs)}`;
  }
}

/** No gate holds a call unless one of its own calls has failed: not that of another service, tenant or compensation. */
function* healthyCallsNeverWait(run: Run): Iterable<string> {
  for (const [request, readyMs] of readyTimesOf(run)) {
    const { provider, atMs } = request;
    if (provider === undefined) continue;
    const waitMs = lengthOf(...without({ fromMs: readyMs, untilMs: atMs }, heldTimesOf(provider)));
    const hasFailed = (one: Request) => one.fault && one.atMs <= atMs && bearsOn(one, request);
    if (waitMs > 2 * REACTION_MS && !run.requests.some(hasFailed))
      yield `${describe(request)} was ready at ${secondsOf(readyMs)}`;
  }
}

/** A cancelled order sends no further booking, and waits only for those in flight before it compensates. */
function* cancellationEndsTheWait(run: Run): Iterable<string> {
  for (const order of run.scenario.orders) {
    const { cancelMs, subject, shape } = order;
    if (cancelMs === undefined) continue;
    const calls = callsOf(run, order);
    const bookings = calls.filter(({ path }) => path === "book");
    for (const request of bookings.filter(({ atMs }) => atMs > cancelMs + REACTION_MS))
      if (!isNearCrash(run, request.atMs))
        yield `${describe(request)}, after the cancellation at ${secondsOf(cancelMs)}`;
    // A compensation at the provider comes first, and may wait. So may a lookup.
    if (calls.some(({ path }) => path === "undo" || path === "lookup")) continue;
    const releaseMs = calls.find(({ path }) => path === "release")?.atMs ?? Infinity;
    const dueMs = Math.max(cancelMs, ...bookings.map(({ endMs }) => endMs));
    if (run.statuses.get(subject) !== "completed" && releaseMs > dueMs + 2 * REACTION_MS)
      yield `${subject} (${shape}) was cancelled at ${secondsOf(cancelMs)}, and compensated at ${secondsOf(releaseMs)}`;
  }
}

function heldTimesOf({ pauses }: Provider): readonly Span[] {
  return pauses.map(({ fromMs, untilMs }) => ({ fromMs, untilMs: untilMs + RELEASE_MS }));
}

/** Each request with the previous one that had its key. */
function withPrevious({ requests }: Run): readonly (readonly [Request, Request | undefined])[] {
  const latest = new Map<string, Request>();
  return requests.map((request) => {
    const previous = latest.get(request.key);
    latest.set(request.key, request);
    return [request, previous];
  });
}

/** The first request of each attempt. An attempt with a lookup makes several, each when the last has ended. */
function attemptsAmong(requests: readonly Request[]): readonly Request[] {
  return requests.filter(
    (request, at) =>
      !SHAPES[request.order.shape].hasLookup ||
      !["book", "lookup"].includes(request.path) ||
      !requests
        .slice(0, at)
        .some(({ key, endMs }) => key === request.key && Math.abs(endMs - request.atMs) < SECOND),
  );
}

/** For each request, the latest time until which something other than a backoff, a gate or a pause can have held it. */
const readyTimesOf = cached((run: Run): ReadonlyMap<Request, number> => {
  const entries = withPrevious(run).map(([request, previous]): [Request, number] => {
    const { order, path, atMs } = request;
    const all = path === "event" ? requestsOf(run, order) : callsOf(run, order);
    const before = all.slice(0, all.indexOf(request));
    const times = [
      order.startMs,
      ...(previous ? [allowedFromMs(previous)] : before.map(({ endMs }) => endMs)),
      // A late answer can end a step, or call for its compensation.
      ...before.flatMap((one) => (one.fault === "answersLate" ? one.atMs + LATE_ANSWER_MS : [])),
      ...(path === "book" ? [] : [order.cancelMs ?? 0]),
      ...run.actions.flatMap((one) =>
        one.order === order && one.kind !== "retry" ? one.atMs : [],
      ),
    ];
    const passed = times.filter((ms) => ms <= atMs);
    return [request, previous && allowedFromMs(previous) > atMs ? atMs : Math.max(...passed)];
  });
  return new Map(entries);
});

/** Whether an operator has asked for an order's call to be sent since this time. */
function isCommanded({ actions }: Run, { order, atMs, path }: Request, sinceMs: number): boolean {
  return (
    path !== "event" &&
    actions.some((one) => one.order === order && one.atMs >= sinceMs && one.atMs <= atMs)
  );
}
