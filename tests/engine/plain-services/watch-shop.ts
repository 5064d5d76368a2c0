// Runs the incident rule over a generated shop. Each verdict uses only what was known at its time.

import { findCulprit } from "../../../packages/core/src/operations/diagnosis/culprit.ts";
import {
  hasOpeningHours,
  isDue,
  isExpectedToGoOn,
  summarizeStep,
  type UsualStep,
} from "../../../packages/core/src/operations/diagnosis/usual-step.ts";
import {
  type AwaitingStep,
  findStalls,
  type Stall,
} from "../../../packages/core/src/operations/incidents/find-stalls.ts";
import type { ReceiverState } from "../../../packages/core/src/receivers/receiver-state.ts";
import {
  CONSUMERS,
  DAY,
  HOUR,
  MINUTE,
  type Shop,
  type ShopStep,
  type ShopVisit,
  sampleAt,
} from "./shops.ts";

/** A change in the level of a service's stall. */
export interface Change {
  readonly service: string;
  readonly level: Stall["level"] | "closed";
  readonly at: number;
}

interface Period {
  readonly from: number;
  readonly to: number;
  readonly tickMs: number;
  /** Default: all. */
  readonly service?: string;
  /** Whether a stuck queue has a consumer and a growing backlog, instead of no consumer. */
  readonly isGrowing?: boolean;
}

export function watchShop(world: Shop, period: Period): Change[] {
  const steps = world.steps.filter(
    ({ type }) => CONSUMERS[type] && (period.service ?? CONSUMERS[type]) === CONSUMERS[type],
  );
  const summaries = new Map<ShopStep, { usual: UsualStep | undefined; untilMs: number }>();
  const usualAt = (step: ShopStep, now: number): UsualStep | undefined => {
    const known = summaries.get(step);
    if (known && known.untilMs > now) return known.usual;
    const ageMs = now - (step.visits[0]?.at ?? now);
    const usual = summarizeStep(sampleAt(step, now), now);
    const untilMs = now + Math.min(6 * HOUR, Math.max(5 * MINUTE, ageMs / 10));
    summaries.set(step, { usual, untilMs });
    return usual;
  };
  const changes: Change[] = [];
  let stalls: readonly Stall[] = [];
  for (let now = period.from; now < period.to; now += period.tickMs) {
    const seen = steps.flatMap((step) =>
      stepAt(step, usualAt(step, now), receiverAt(world, step, period, now), now),
    );
    const before = stalls;
    stalls = findStalls(seen, before, now);
    for (const service of new Set([...before, ...stalls].map((one) => one.receiver?.name ?? ""))) {
      const [was, level] = [before, stalls].map(
        (all) => all.find((one) => one.receiver?.name === service)?.level,
      );
      if (was !== level) changes.push({ service, level: level ?? "closed", at: now });
    }
  }
  return changes;
}

function receiverAt(world: Shop, { type }: ShopStep, period: Period, now: number): ReceiverState {
  const name = CONSUMERS[type] ?? "";
  const { stuckMs, seenMs: watchedMs, stuckShare } = world.queueAt(name, now);
  const reading = {
    ...{ atMs: now, stuckMs, emptyAtMs: now - stuckMs, backlog: stuckMs > 0 ? 1 : 0 },
    hasConsumers: stuckMs === 0 || period.isGrowing === true,
    ...(stuckMs > 0 && { [period.isGrowing ? "growingMs" : "noConsumerMs"]: stuckMs }),
  };
  const names = { project: "shop", topic: "bus", name, address: name, types: [type] };
  return { ...names, reading, watchedMs, stuckShare };
}

/** As the store lists it: a step from which no order has gone on counts as an end after a week. */
function stepAt(
  step: ShopStep,
  usual: UsualStep | undefined,
  receiver: ReceiverState,
  now: number,
): AwaitingStep[] {
  const gone = step.visits.slice(0, 100).find(({ leftAt }) => leftAt <= now);
  if (gone === undefined && now - (step.visits[0]?.at ?? now) > 7 * DAY) return [];
  const end = countWhile(
    step.visits,
    ({ at }) => at < now - MINUTE && (!usual || isDue(usual, at, now)),
  );
  const newest = step.visits
    .slice(Math.max(0, end - 40), end)
    .filter(({ at }) => at > (usual?.sinceMs ?? 0))
    .reverse()
    .map(({ at, leftAt }) => ({ atMs: at, storedAtMs: at, isWaiting: leftAt > now }));
  const eventOf = (event: string) => ({ event, topic: "bus", service: undefined });
  const arrived = countWhile(step.visits, ({ at }) => at <= now);
  let passed = arrived - 1;
  while (passed >= 0 && (step.visits[passed]?.leftAt ?? 0) > now) passed--;
  const facts = {
    ...{ due: { newest }, trigger: eventOf(step.type), passedAtMs: step.visits[passed]?.at },
    summary: { usual, firstMs: step.visits[0]?.at ?? now, isEnd: false },
    firstWaiting: step.visits
      .slice(passed + 1, Math.min(arrived, passed + 41))
      .map(({ at }) => ({ atMs: at, storedAtMs: at })),
    types: step.path.split(" ").map(eventOf),
    next: gone?.next ? [eventOf(gone.next)] : [],
  };
  const quiet: number[] = [];
  for (let no = Math.max(0, end - 200); isExpectedToGoOn(usual) && no < end; no++)
    if ((step.visits[no]?.leftAt ?? 0) > now) quiet.push(no);
  return [
    {
      ...{ ...facts, id: step.kind + step.path, culprit: findCulprit(facts, [receiver]) },
      ...{ share: usual?.share, sinceMs: usual?.sinceMs, after: eventOf(step.type) },
      hasOpeningHours: usual !== undefined && hasOpeningHours(usual, now),
      quietGaps: quiet.map((no, at) => ({
        atMs: step.visits[no]?.at ?? 0,
        gap: no - (quiet[at - 1] ?? no),
      })),
    },
  ];
}

function countWhile(visits: readonly ShopVisit[], holds: (visit: ShopVisit) => boolean): number {
  let [low, high] = [0, visits.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (holds(visits[middle] as ShopVisit)) low = middle + 1;
    else high = middle;
  }
  return low;
}
