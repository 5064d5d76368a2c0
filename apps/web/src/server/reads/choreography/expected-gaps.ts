import { defaultEventName } from "@sagascope/core";
import type { Chart } from "@sagascope/core/charts";
import { machineOfTopic, requestsOf, START_EVENT } from "@sagascope/core/internal";
import { sagaModelOf } from "@sagascope/core/internal/sagas";

type TopicType = { readonly topic: string; readonly type: string };
type Route = TopicType & { readonly machine: string; readonly event?: string };

/** The inputs needed to decide whether a missing producer or consumer is expected. */
interface GapFacts {
  readonly machines: readonly {
    readonly machineId: string;
    readonly project: string;
    readonly chart: Chart;
    readonly startEvent?: string | undefined;
  }[];
  readonly schedules?: readonly (TopicType | { readonly machine: string })[];
  readonly seen: readonly TopicType[];
}

/**
 * Whether `sagaBuilder` publishes this type only to report the saga's progress or outcome. Such events need no
 * consumer, unlike the command of a request step.
 */
export function isSagaProgress(
  { machines }: GapFacts,
  { machine, type }: { readonly machine: string; readonly type: string },
): boolean {
  const chart = machines.find(({ machineId }) => machineId === machine)?.chart;
  return (
    chart !== undefined &&
    sagaModelOf(chart) !== undefined &&
    requestsOf(chart).every((one) => one.command !== type)
  );
}

/**
 * Whether a route needs no producer, because it is a default route that the project did not declare, or because a
 * schedule or client supplies its event.
 */
export function needsNoProducer(facts: GapFacts, route: Route): boolean {
  const { machine, topic, type, event = defaultEventName(type) } = route;
  const own = facts.machines.find(({ machineId }) => machineId === machine);
  const isDefault = topic === `${own?.project}.commands` && type === `xsm.${machine}.${event}`;
  const isStart = event === START_EVENT || event === own?.startEvent;
  const isScheduled = (facts.schedules ?? []).some((target) =>
    "machine" in target
      ? isStart && target.machine === machine
      : target.topic === topic && target.type === type,
  );
  const isSentDirectly = facts.seen.some(
    (seen) =>
      machineOfTopic(seen.topic) === machine &&
      (seen.type === event || (isStart && seen.type === START_EVENT)),
  );
  return isDefault || isScheduled || isSentDirectly;
}
