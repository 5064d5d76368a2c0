import type { ModelStep } from "@sagascope/core/internal/sagas";
import { type CallRecord, isIn, type RunRecords, reachesService } from "./run-records.ts";
import type { Span, StepTiming } from "./saga-run.ts";

type Interval = readonly [fromMs: number, toMs: number];

/** Gaps below this share of the run are not drawn, which bounds the spans of a `forEach` of any size. */
const GAP_SHARE_MIN = 1 / 400;

/**
 * Where a step's time went: the history says how long the saga stayed, and the calls how much of that a service ran.
 *
 * @param betweenRounds - the steps whose time counts as this step's waiting
 */
export function timingOf(
  step: ModelStep,
  calls: readonly CallRecord[],
  {
    history,
    startedAt,
    until,
    exhausted,
  }: Pick<RunRecords, "history" | "startedAt" | "until" | "exhausted">,
  betweenRounds: readonly (ModelStep | undefined)[] = [],
): StepTiming {
  const runMs = Math.max(0, until.getTime() - startedAt.getTime());
  const offset = (at: Date): number =>
    Math.min(runMs, Math.max(0, at.getTime() - startedAt.getTime()));
  const between = (from: Date, to: Date): Interval => [
    offset(from),
    Math.max(offset(from), offset(to)),
  ];
  const staysIn = (path: string | undefined): Interval[] =>
    history.flatMap(({ at, states }, index) =>
      isIn(states, path) ? [between(at, history[index + 1]?.at ?? until)] : [],
    );
  const lifeOf = (call: CallRecord): Interval => between(call.createdAt, call.finishedAt ?? until);
  const retriesOf = (call: CallRecord): Interval =>
    between(call.createdAt, call.acceptedAt ?? call.finishedAt ?? until);
  const pendingTimeOf = (call: CallRecord): Interval[] => {
    const end = call.pending ? until : (endOfLastAttempt(call) ?? until);
    return call.acceptedAt ? [between(call.acceptedAt, end)] : [];
  };
  const lastAttemptOf = (call: CallRecord): Interval[] => {
    if (call.acceptedAt) return []; // a lookup is no attempt
    const end = call.isInFlight ? until : endOfLastAttempt(call);
    return call.startedAt && end ? [between(call.startedAt, end)] : [];
  };

  const own = calls.filter((call) => !call.isCompensation && reachesService(step, call));
  const isSound = ({ status, isInFlight }: CallRecord): boolean => status === "done" || isInFlight;
  const backoff = staysIn(step.retryState);
  // A step's last failure starts a backoff too, although no attempt follows it.
  const isAwaitingAttempt =
    isIn(history.at(-1)?.states ?? [], step.retryState) && !exhausted.includes(step.name);
  const attemptStarts = (own.length > 0 ? own.map(lifeOf) : staysIn(step.state)).map(
    ([fromMs]) => fromMs,
  );
  const leadsToAttempt = ([fromMs]: Interval): boolean =>
    isAwaitingAttempt || attemptStarts.some((startMs) => startMs > fromMs);
  const parts: Record<Span["kind"], readonly Interval[]> = {
    waiting: [
      ...staysIn(step.state),
      ...backoff,
      ...betweenRounds.flatMap((one) => staysIn(one?.state)),
      ...own.map(lifeOf),
    ],
    retrying: [...backoff.filter(leadsToAttempt), ...own.filter(isRetried).map(retriesOf)],
    pending: own.flatMap(pendingTimeOf),
    running: own.filter(isSound).flatMap(lastAttemptOf),
    failed: own.filter((call) => !isSound(call)).flatMap(lastAttemptOf),
    compensating: [
      ...staysIn(step.compensation?.state),
      ...calls.filter((call) => call.isCompensation && call.createdAt <= until).map(lifeOf),
    ],
  };
  return {
    spans: (Object.keys(parts) as Span["kind"][]).flatMap((kind) =>
      merge(parts[kind], runMs * GAP_SHARE_MIN).map(([fromMs, toMs]) => ({ kind, fromMs, toMs })),
    ),
    durationMs: parts.waiting.length === 0 ? undefined : lengthOf(parts.waiting),
    runningMs: lengthOf([...parts.running, ...parts.failed]),
    compensationMs: lengthOf(parts.compensating),
  };
}

function isRetried({ status, attempts, errors }: CallRecord): boolean {
  return errors.length > 0 && (attempts > 1 || status === "pending");
}

/** A call can end long after its last attempt failed, for example when an operator skips it. */
function endOfLastAttempt({ errors, startedAt, finishedAt }: CallRecord): Date | null {
  const failedAt = new Date(errors.at(-1)?.at ?? 0);
  return startedAt && failedAt >= startedAt ? failedAt : finishedAt;
}

function merge(intervals: readonly Interval[], gapMs: number): readonly Interval[] {
  const merged: [number, number][] = [];
  for (const [from, to] of intervals.toSorted(([one], [other]) => one - other)) {
    const last = merged.at(-1);
    if (last && from <= last[1] + gapMs) last[1] = Math.max(last[1], to);
    else merged.push([from, to]);
  }
  return merged;
}

function lengthOf(intervals: readonly Interval[]): number {
  return merge(intervals, 0).reduce((sum, [from, to]) => sum + to - from, 0);
}
