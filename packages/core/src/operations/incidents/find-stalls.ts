import { groupBy } from "../../kernel/group-by.ts";
import type { ReceiverState } from "../../receivers/receiver-state.ts";
import type { TopicEvent } from "../diagnosis/usually.ts";
import {
  hasNoConsumer,
  hasTooManyWaiting,
  isAttended,
  isConfirmedBy,
  isPage,
  type JudgedStep,
  LASTING_MS,
  mayHoldUp,
  stuckSinceOf,
} from "./stall-rule.ts";

/** A step of the observed orders, with the receivers that it waits for. */
export interface AwaitingStep extends JudgedStep {
  readonly id: string;
  readonly types: readonly TopicEvent[];
  readonly after: TopicEvent;
  readonly next: readonly TopicEvent[];
  readonly usualMs?: number | undefined;
  readonly hasOpeningHours: boolean;
  /** The number of its quiet orders. */
  readonly quiet: number;
  readonly receivers: readonly ReceiverState[];
}

/** A receiver or step at which observed orders have stalled. It is stored as JSON. */
export interface Stall {
  readonly key: string;
  /** `new`: it may be a restart, so it is listed but not sent. */
  readonly level: "new" | "warning" | "page";
  /** The receiver that is stuck, or the only one that the orders wait for. */
  readonly receiver?: ReceiverState | undefined;
  /** Whether that receiver is stuck, so that the orders wait in its queue. */
  readonly isInQueue: boolean;
  readonly count: number;
  readonly sinceMs: number;
  /** These describe its largest step. */
  readonly after: TopicEvent;
  readonly next?: TopicEvent | undefined;
  readonly usualMs?: number | undefined;
  readonly hasOpeningHours: boolean;
  /** Its steps by id. `hasTooMany`: the step's own orders raise the warning, and not only the broker. */
  readonly steps: Readonly<Record<string, { warnedAtMs: number; hasTooMany: boolean }>>;
}

interface Warning extends Pick<Stall, "key" | "receiver" | "isInQueue" | "count" | "sinceMs"> {
  readonly step: AwaitingStep;
  readonly state: Stall["steps"][string];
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
    .sort((one, other) => +other.isInQueue - +one.isInQueue || other.count - one.count);
  return [...groupBy(warnings, ({ key }) => key)].flatMap(([key, all]): Stall[] => {
    if (all[0] === undefined) return [];
    const { receiver, isInQueue, step } = all[0];
    const earlier = before.find((one) => one.key === key);
    const sinceMs = Math.min(earlier?.sinceMs ?? nowMs, ...all.map((one) => one.sinceMs));
    const hasLasted = nowMs - sinceMs >= LASTING_MS;
    const { after, next, usualMs, hasOpeningHours } = step;
    return [
      {
        ...{ key, receiver, isInQueue, sinceMs, after, next: next[0], usualMs, hasOpeningHours },
        level: all.some(({ pages }) => pages) ? "page" : hasLasted ? "warning" : "new",
        count: all.reduce((total, { count }) => total + count, 0),
        steps: Object.fromEntries(all.map((one) => [one.step.id, one.state])),
      },
    ];
  });
}

function warningOf(
  step: AwaitingStep,
  before: Warning["state"] | undefined,
  nowMs: number,
): Warning | undefined {
  const hasTooMany = hasTooManyWaiting(step, before?.hasTooMany ?? false);
  const stuck = step.receivers
    .filter((one) => !isBystander(one, step))
    .filter((one) => (hasTooMany ? mayHoldUp(one, step) : isConfirmedBy(one, step)))
    // A queue that is often or long stuck is the less likely cause.
    .sort(
      (one, other) =>
        +isAttended(other) - +isAttended(one) ||
        (stuckSinceOf(other) ?? 0) - (stuckSinceOf(one) ?? 0),
    );
  const [cause] = stuck;
  if (!hasTooMany && cause === undefined) return undefined;
  const receiver = cause ?? (step.receivers.length === 1 ? step.receivers[0] : undefined);
  const warnedAtMs = before?.warnedAtMs ?? nowMs;
  const { newest } = step.due;
  const goneOnAt = newest.findIndex(({ isWaiting }) => !isWaiting);
  const firstOfRun = newest[(goneOnAt === -1 ? newest.length : goneOnAt) - 1];
  return {
    ...{ step, receiver, isInQueue: cause !== undefined, state: { warnedAtMs, hasTooMany } },
    key: receiver ? receiverKeyOf(receiver) : stepKeyOf(step),
    count: Math.max(step.quiet, newest.filter(({ isWaiting }) => isWaiting).length),
    sinceMs: (cause && stuckSinceOf(cause)) ?? firstOfRun?.atMs ?? nowMs,
    // A few orders page only if nothing can consume them, and never for a batch or what may be the last step.
    pages: stuck.some(
      (one) =>
        (hasTooMany || (step.next.length > 0 && hasNoConsumer(one) && isAttended(one))) &&
        isPage(one, step, warnedAtMs, nowMs),
    ),
  };
}

/** A receiver of all of an order's events, such as an audit log, is no reason to expect one where none has ever followed. */
function isBystander(receiver: ReceiverState, { types, next }: AwaitingStep): boolean {
  const receivesAll = types.every(({ event }) => receiver.types.includes(event));
  return next.length === 0 && types.length > 1 && receivesAll;
}

export function receiverKeyOf({ project, name }: ReceiverState): string {
  return JSON.stringify(["receiver", project, name]);
}

/** The kinds of order that stall after the same event share a stall. */
function stepKeyOf({ after }: AwaitingStep): string {
  return JSON.stringify(["step", after.topic, after.service, after.event]);
}
