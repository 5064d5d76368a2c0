import { groupBy } from "../../kernel/group-by.ts";
import { type ReceiverState, receiverKeyOf, stuckSinceOf } from "../../receivers/receiver-state.ts";
import type { Culprit } from "../diagnosis/culprit.ts";
import type { TimeRange } from "../diagnosis/usual-step.ts";
import type { TopicEvent } from "../diagnosis/usually.ts";
import {
  findQuietRun,
  hasTooManyWaiting,
  isAttended,
  isPage,
  isStalledBy,
  isStopped,
  type JudgedStep,
  LASTING_MS,
} from "./stall-rule.ts";

/** A step of the observed orders, with the receivers that it waits for. */
export interface AwaitingStep extends JudgedStep {
  readonly id: string;
  readonly after: TopicEvent;
  readonly usualMs?: number | undefined;
  readonly hasOpeningHours: boolean;
  readonly culprit: Culprit;
}

/** A receiver or step at which observed orders have stalled. It is stored as JSON. */
export interface Stall {
  readonly key: string;
  /** `new`: it may be a restart, so it is listed but not sent. */
  readonly level: "new" | "warning" | "page";
  /** The culprit, if the facts show one. */
  readonly receiver?: ReceiverState | undefined;
  /** The possible culprits, if the evidence does not identify one. */
  readonly candidates?: readonly ReceiverState[] | undefined;
  /** Whether the culprit, or every candidate, is stuck, so that the orders wait in its queue. */
  readonly isInQueue: boolean;
  /** Whether later orders advance again, while the stall's orders still wait. */
  readonly isOvertaken?: boolean | undefined;
  readonly sinceMs: number;
  /** These describe its largest step. */
  readonly after: TopicEvent;
  readonly next?: TopicEvent | undefined;
  readonly usualMs?: number | undefined;
  readonly hasOpeningHours: boolean;
  readonly steps: Readonly<Record<string, StalledStep>>;
}

interface StalledStep {
  readonly warnedAtMs: number;
  /** Whether the number of waiting orders alone raises the warning, regardless of the broker's readings. */
  readonly hasTooMany: boolean;
  /** The time range in which the stalled orders reached the step. */
  readonly range: TimeRange;
  /** The key of the receiver in whose queue the step's orders were found. That receiver remains the culprit after it recovers. */
  readonly blamedKey?: string | undefined;
}

interface Warning extends Pick<Stall, "key" | "isInQueue" | "isOvertaken" | "sinceMs"> {
  readonly step: AwaitingStep;
  readonly state: StalledStep;
  readonly waiting: number;
  readonly pages: boolean;
}

/** The current stalls, one for each receiver or step. `before` is the previous result. */
export function findStalls(
  steps: readonly AwaitingStep[],
  before: readonly Stall[],
  nowMs: number,
): Stall[] {
  const states = new Map(before.flatMap((stall) => Object.entries(stall.steps)));
  const warnings = steps
    .flatMap((step) => warningOf(step, states.get(step.id), nowMs) ?? [])
    .sort((one, other) => +other.isInQueue - +one.isInQueue || other.waiting - one.waiting);
  return [...groupBy(warnings, ({ key }) => key)].flatMap(([key, all]): Stall[] => {
    if (all[0] === undefined) return [];
    const { isInQueue, step } = all[0];
    const { receivers } = step.culprit;
    const earlier = before.find((one) => one.key === key);
    const sinceMs = Math.min(earlier?.sinceMs ?? nowMs, ...all.map((one) => one.sinceMs));
    const hasLasted = nowMs - sinceMs >= LASTING_MS;
    const { after, next, usualMs, hasOpeningHours } = step;
    return [
      {
        ...{ key, isInQueue, sinceMs, after, next: next[0], usualMs, hasOpeningHours },
        ...(receivers.length > 1 ? { candidates: receivers } : { receiver: receivers[0] }),
        isOvertaken: all.every(({ isOvertaken }) => isOvertaken),
        level: all.some(({ pages }) => pages) ? "page" : hasLasted ? "warning" : "new",
        steps: Object.fromEntries(all.map((one) => [one.step.id, one.state])),
      },
    ];
  });
}

function warningOf(
  step: AwaitingStep,
  before: StalledStep | undefined,
  nowMs: number,
): Warning | undefined {
  const { culprit, due, firstWaiting, passedAtMs = 0 } = step;
  const hasTooMany = hasTooManyWaiting(step, before?.hasTooMany ?? false);
  const waiting = due.newest.filter(({ isWaiting }) => isWaiting);
  const isFlowing = culprit.stuck.length === 0 && !due.newest[0]?.isWaiting;
  const confirmed = culprit.confirmed.filter((one) => isStalledBy(one, step));
  const causes = hasTooMany ? culprit.stuck : confirmed;
  const found = findQuietRun(step);
  // A run that ended before the newest due orders arrived is separate from any of those that wait.
  const isPast = found !== undefined && found[1] < (due.newest.at(-1)?.atMs ?? 0);
  const run = isPast && (hasTooMany || causes.length > 0) ? undefined : found;
  const isOvertaken = (isFlowing || isPast) && run !== undefined && run[1] < passedAtMs;
  if (!hasTooMany && run === undefined && causes.length === 0) return undefined;

  const isInQueue = causes.length > 0 && culprit.stuck.length === culprit.receivers.length;
  const [only] = culprit.receivers.length === 1 ? culprit.receivers : [];
  const key = only ? receiverKeyOf(only) : stepKeyOf(step);
  const warnedAtMs = before?.warnedAtMs ?? nowMs;
  // Where orders are often abandoned, those from before the stall are not part of it.
  const firstMs = ((due.newest[0]?.isWaiting && firstWaiting[0]) || waiting.at(-1))?.atMs ?? nowMs;
  const lastMs = waiting[0]?.atMs ?? nowMs;
  const range: TimeRange = isOvertaken
    ? run
    : [run?.[0] ?? Math.min(firstMs, lastMs) - 1, lastMs + 1];
  const blamedKey = only && isInQueue && confirmed.length > 0 ? key : before?.blamedKey;
  return {
    ...{ key, step, isInQueue, isOvertaken, waiting: waiting.length },
    state: { warnedAtMs, hasTooMany, range, blamedKey },
    sinceMs: (causes[0] && stuckSinceOf(causes[0])) ?? (run ? run[0] : firstMs),
    // A few orders page only if nothing can consume them, and never for a batch or what may be the last step.
    pages: causes.some(
      (one) =>
        (hasTooMany || (step.next.length > 0 && isStopped(one) && isAttended(one))) &&
        isPage(one, step, warnedAtMs, nowMs),
    ),
  };
}

/** The kinds of order that stall after the same event share a stall. */
function stepKeyOf({ after }: AwaitingStep): string {
  return JSON.stringify(["step", after.topic, after.service, after.event]);
}
